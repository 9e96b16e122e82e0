package io.ringsim.streaming.files;

import akka.util.ByteString;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The entries of a set, sorted by name. The bytes of all files are numbered consecutively in this order, and a session
 * requests ranges of these numbers as its token ranges.
 */
record FileListing(List<FileSet.Entry> files) {
    /** The name under which the encoded listing is streamed, in a session of its own. */
    static final String NAME = "listing";

    FileListing {
        var byName = new TreeMap<String, FileSet.Entry>();
        for (var file : files) {
            if (byName.put(file.name(), file) != null) {
                throw new IllegalArgumentException("'" + file.name() + "' is listed twice");
            }
        }
        files = List.copyOf(byName.values());
    }

    /** Parses a listing, and validates each name as {@link FileSet.Entry} does. */
    static FileListing decode(ByteString encoded) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(encoded.toArray()));
        var files = new ArrayList<FileSet.Entry>();
        try {
            for (int left = in.readInt(); left > 0; left--) {
                files.add(new FileSet.Entry(in.readUTF(), in.readLong(), in.readUTF()));
            }
            return new FileListing(files);
        } catch (IllegalArgumentException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    ByteString encode() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeInt(files.size());
            for (var file : files) {
                out.writeUTF(file.name());
                out.writeLong(file.size());
                out.writeUTF(file.version());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return ByteString.fromArrayUnsafe(bytes.toByteArray());
    }

    /** Returns a hash of all names, sizes and versions. */
    String digest() {
        return UUID.nameUUIDFromBytes(encode().toArray()).toString();
    }

    /** Returns the ranges that are still missing, sorted and merged, given the bytes written per file name. */
    List<TokenRange> missingRanges(Map<String, Long> written) {
        var ranges = new ArrayDeque<TokenRange>();
        long end = 0;
        for (var file : files) {
            var from = new LongToken(end + written.getOrDefault(file.name(), 0L));
            end += file.size();
            if (from.value() < end) {
                boolean isAdjacent =
                        !ranges.isEmpty() && ranges.getLast().right().equals(from);
                var left = isAdjacent ? ranges.removeLast().left() : from;
                ranges.add(new TokenRange(left, new LongToken(end)));
            }
        }
        return List.copyOf(ranges);
    }

    /**
     * Returns the tail of each file whose last byte lies in one of the ranges. The index of a tail in the result is its
     * sequence number in the session.
     *
     * @param ranges a result of {@link #missingRanges}
     */
    List<FileTail> tails(List<TokenRange> ranges) {
        var tails = new ArrayList<FileTail>();
        long end = 0;
        for (var file : files) {
            long start = end;
            end += file.size();
            if (file.size() == 0) {
                continue;
            }
            for (var range : ranges) {
                if (range.left() instanceof LongToken left && range.contains(new LongToken(end))) {
                    tails.add(new FileTail(file, Math.max(0, left.value() - start)));
                }
            }
        }
        return tails;
    }
}
