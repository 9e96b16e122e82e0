package io.ringsim.host.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The file {@code identity-ID} of a directory. It has one line, with the fields {@code host owner stamp description}.
 *
 * @param id the random id under which the {@link DirectoryCatalog} lists the identity
 * @param content the content when the file was read; empty if the file is malformed or has not been written yet
 */
record IdentityFile(String id, IdentityDirectory directory, Optional<Content> content) {
    static final String PREFIX = "identity-";

    private static final Pattern LINE =
            Pattern.compile("(?<host>\\w+) (?<owner>\\S+) (?<stamp>\\d{1,18}) (?<description>.*)");

    /**
     * The fields of an identity file.
     *
     * @param stamp when the host last used the directory, in milliseconds since the epoch
     * @param description the names of the owner and its cluster, for error messages
     */
    record Content(String hostId, String owner, long stamp, String description) {
        private static Optional<Content> parse(String line) {
            var fields = LINE.matcher(line);
            if (!fields.matches()) {
                return Optional.empty();
            }
            long stamp = Long.parseLong(fields.group("stamp"));
            return Optional.of(
                    new Content(fields.group("host"), fields.group("owner"), stamp, fields.group("description")));
        }

        List<String> toLines() {
            return List.of(hostId + " " + owner + " " + stamp + " " + description, "");
        }
    }

    /** Reads all identity files in the directories, except the temporary files of unfinished writes. */
    static List<IdentityFile> readAll(List<IdentityDirectory> directories) throws IOException {
        var identities = new ArrayList<IdentityFile>();
        for (var directory : directories) {
            for (var name : directory.listFileNames()) {
                if (name.startsWith(PREFIX) && !name.endsWith(".tmp")) {
                    var firstLine = directory.file(name).read().stream().findFirst();
                    identities.add(new IdentityFile(
                            name.substring(PREFIX.length()), directory, firstLine.flatMap(Content::parse)));
                }
            }
        }
        return identities;
    }

    String fileName() {
        return PREFIX + id;
    }
}
