package io.ringsim.host.disk;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Compares the identity files of a host with its catalog, and describes the mismatches for the operator.
 *
 * @param toleratesLoss whether old and missing directories are allowed. Malformed and foreign identities never are
 */
record IdentityValidator(DirectorySettings settings, DirectoryCatalog catalog, boolean toleratesLoss) {
    static final String MISSING = "missing, empty or not mounted";

    /** Returns why the host must not use the directory of an identity file, or empty if it may. */
    Optional<String> findProblem(IdentityFile identity) {
        var directory = identity.directory();
        if (identity.content().isEmpty()) {
            return Optional.of(directory.path().resolve(identity.fileName()) + " is malformed; restore or delete it");
        }
        var content = identity.content().orElseThrow();
        if (catalog.head().isEmpty()) {
            return Optional.of(settings.directory() + " is empty or has no valid file " + DirectoryCatalog.FILE_NAME
                    + ", but " + directory.path() + " has been used by " + content.description());
        }
        var head = catalog.head().orElseThrow();
        boolean isForeign =
                !content.hostId().equals(head.hostId()) || !content.owner().equals(directory.owner());
        if (isForeign) {
            return Optional.of(directory.path()
                    + " belongs to another host or node, or to an earlier data directory, and cannot be accepted: it has been used by "
                    + content.description());
        }
        return toleratesLoss ? Optional.empty() : findOlderCopy(identity, content.stamp(), head.newestStamp());
    }

    /** Describes whichever is an older copy: the directory with the catalog, or the directory of the identity. */
    private Optional<String> findOlderCopy(IdentityFile identity, long stamp, long newestStamp) {
        var path = identity.directory().path();
        if (stamp > newestStamp) {
            return Optional.of(describeOlderCopy(settings.directory(), newestStamp, path, stamp));
        }
        var entry = catalog.entriesById().get(identity.id());
        if (entry == null || stamp < entry.oldestStamp()) {
            return Optional.of(describeOlderCopy(path, stamp, settings.directory(), newestStamp));
        }
        return Optional.empty();
    }

    private static String describeOlderCopy(Path older, long olderStamp, Path newer, long newerStamp) {
        return older + " is an older copy: it was last used at " + Instant.ofEpochMilli(olderStamp) + ", but " + newer
                + " at " + Instant.ofEpochMilli(newerStamp);
    }

    /** Describes the loss of an entry's identity file. Returns empty if the file is not required to exist. */
    Optional<String> findLoss(DirectoryCatalog.Entry missing, List<IdentityDirectory> directories) {
        if (toleratesLoss || !missing.isStamped()) {
            return Optional.empty();
        }
        boolean isConfigured = directories.stream()
                .anyMatch(directory -> directory.path().toString().equals(missing.path()));
        return Optional.of("the host has files in " + missing.path() + ", which is "
                + (isConfigured ? MISSING : "no longer configured"));
    }
}
