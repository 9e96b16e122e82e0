package io.ringsim.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.UUID;

/**
 * A hash of everything that decides the bytes of a streamed file, except its source. Two files of one source that have the same
 * identity are interchangeable.
 */
public record FileIdentity(long high, long low) {
    /** The size on the wire. */
    public static final int BYTES = 2 * Long.BYTES;

    /** The {@link #sum} of no files. */
    public static final FileIdentity ZERO = new FileIdentity(0, 0);

    static FileIdentity of(String description) {
        var hash = UUID.nameUUIDFromBytes(description.getBytes(UTF_8));
        return new FileIdentity(hash.getMostSignificantBits(), hash.getLeastSignificantBits());
    }

    /** Returns the identity of a set of files, which does not depend on their order. */
    public static FileIdentity sum(Collection<StreamableFile> files) {
        return files.stream()
                .map(StreamableFile::identity)
                .reduce(ZERO, (sum, next) -> new FileIdentity(sum.high + next.high, sum.low + next.low));
    }
}
