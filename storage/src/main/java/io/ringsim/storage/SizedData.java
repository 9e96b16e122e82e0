package io.ringsim.storage;

import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Data of a size-only table, as a set of tokens and write times. Immutable.
 *
 * <p>SSTables, streams and hints all consist of such data, and have its size. A compaction is a union, a cleanup or a
 * stream is an intersection, and the writes that a replica has missed are a difference.
 */
public final class SizedData {
    public static final SizedData NONE = new SizedData(List.of());

    /**
     * The writes to some ranges at some times.
     *
     * @param density the bytes on disk for each token and time. Replicas with different stated loads differ in it.
     */
    public record Piece(Coverage ranges, WriteTimes times, double density) {
        public double bytes() {
            return density * widthOf(ranges) * times.length();
        }

        private boolean isEmpty() {
            return ranges.isEmpty() || times.isEmpty();
        }

        private Piece with(Coverage otherRanges) {
            return new Piece(otherRanges, times, density);
        }

        private Piece with(WriteTimes otherTimes) {
            return new Piece(ranges, otherTimes, density);
        }

        private boolean overlaps(Piece other) {
            return times.oldest() <= other.times.newest()
                    && other.times.oldest() <= times.newest()
                    && !ranges.intersect(other.ranges).isEmpty()
                    && !times.intersect(other.times).isEmpty();
        }
    }

    /** A piece in the header of a streamed file. */
    public record EncodedPiece(List<TokenRange> ranges, List<Long> times, long densityBits) {}

    private final List<Piece> pieces;
    private final long bytes;

    private SizedData(List<Piece> disjoint) {
        double sum = 0;
        for (var piece : disjoint) {
            sum += piece.bytes();
        }
        this.pieces = List.copyOf(disjoint);
        this.bytes = Math.round(sum);
    }

    /** Returns data of the given size, which is spread evenly over the ranges and the times. */
    public static SizedData of(Coverage ranges, WriteTimes times, long bytes) {
        var piece = new Piece(ranges, times, (double) bytes / times.length() / widthOf(ranges));
        return bytes == 0 || piece.isEmpty() ? NONE : new SizedData(List.of(piece));
    }

    /** Close tokens of an order-preserving partitioner can all have the same {@link TokenPosition}. */
    private static double widthOf(Coverage ranges) {
        return Math.max(1, ranges.width().doubleValue());
    }

    /** Returns the union. Of two copies of a write, it has the larger. */
    public static SizedData union(List<SizedData> parts) {
        var byDensity = new ArrayList<Piece>();
        parts.forEach(part -> byDensity.addAll(part.pieces));
        byDensity.sort(Comparator.comparingDouble(Piece::density).reversed());
        var disjoint = new ArrayList<Piece>();
        for (var piece : merged(byDensity)) {
            disjoint.addAll(subtract(List.of(piece), disjoint));
        }
        return new SizedData(merged(disjoint));
    }

    public SizedData plus(SizedData other) {
        return other.isEmpty() ? this : union(List.of(this, other));
    }

    public SizedData minus(SizedData other) {
        var rest = subtract(pieces, other.pieces);
        return rest.equals(pieces) ? this : new SizedData(merged(rest));
    }

    private static List<Piece> subtract(List<Piece> pieces, List<Piece> removed) {
        var rest = new ArrayList<>(pieces);
        for (var hole : removed) {
            for (int i = rest.size() - 1; i >= 0; i--) {
                if (rest.get(i).overlaps(hole)) {
                    var piece = rest.remove(i);
                    rest.add(piece.with(piece.ranges.minus(hole.ranges)));
                    rest.add(piece.with(piece.ranges.intersect(hole.ranges)).with(piece.times.minus(hole.times)));
                    rest.removeIf(Piece::isEmpty);
                }
            }
        }
        return rest;
    }

    /** Joins the pieces that differ only in their times, and then those that differ only in their ranges. */
    private static List<Piece> merged(List<Piece> pieces) {
        if (pieces.size() < 2) {
            return pieces;
        }
        var timesByRanges = new LinkedHashMap<Piece, WriteTimes>();
        pieces.forEach(piece -> timesByRanges.merge(piece.with(WriteTimes.PAST), piece.times, WriteTimes::union));
        var rangesByTimes = new LinkedHashMap<Piece, List<Piece>>();
        timesByRanges.forEach((piece, times) -> rangesByTimes
                .computeIfAbsent(new Piece(Coverage.NONE, times, piece.density), any -> new ArrayList<>())
                .add(piece));
        var merged = new ArrayList<Piece>();
        rangesByTimes.forEach((key, group) -> merged.add(key.with(coverageOf(group))));
        return merged;
    }

    private static Coverage coverageOf(List<Piece> pieces) {
        if (pieces.size() == 1) {
            return pieces.get(0).ranges;
        }
        var ranges = new ArrayList<TokenRange>();
        pieces.forEach(piece -> ranges.addAll(piece.ranges.ranges()));
        return Coverage.of(ranges);
    }

    public SizedData within(Coverage ranges) {
        return narrowed(piece -> piece.with(piece.ranges.intersect(ranges)));
    }

    public SizedData outside(Coverage ranges) {
        return narrowed(piece -> piece.with(piece.ranges.minus(ranges)));
    }

    public SizedData during(WriteTimes times) {
        return narrowed(piece -> piece.with(piece.times.intersect(times)));
    }

    /** Returns a share of the data, from 0 to 1: the oldest writes of each piece. */
    public SizedData first(double share) {
        return narrowed(piece -> piece.with(piece.times.first(share)));
    }

    private SizedData narrowed(UnaryOperator<Piece> part) {
        var parts = new ArrayList<>(pieces);
        parts.replaceAll(part);
        parts.removeIf(Piece::isEmpty);
        return parts.equals(pieces) ? this : new SizedData(parts);
    }

    /** Returns the pieces, which are disjoint and not empty. */
    public List<Piece> pieces() {
        return pieces;
    }

    /** Returns the size on disk, rounded to whole bytes. */
    public long bytes() {
        return bytes;
    }

    public boolean isEmpty() {
        return pieces.isEmpty();
    }

    /** Returns the ranges that have any of the data. */
    public Coverage coverage() {
        return coverageOf(pieces);
    }

    /** Returns the newest write time, or {@link Long#MIN_VALUE} if there is no data. */
    public long newest() {
        long newest = Long.MIN_VALUE;
        for (var piece : pieces) {
            newest = Math.max(newest, piece.times.newest());
        }
        return newest;
    }

    public List<EncodedPiece> encode() {
        return pieces.stream()
                .map(piece -> new EncodedPiece(
                        piece.ranges.ranges(), piece.times.bounds(), Double.doubleToLongBits(piece.density)))
                .toList();
    }

    public static SizedData decode(List<EncodedPiece> encoded) {
        return new SizedData(encoded.stream()
                .map(piece -> new Piece(
                        Coverage.of(piece.ranges),
                        new WriteTimes(piece.times),
                        Double.longBitsToDouble(piece.densityBits)))
                .toList());
    }

    /** Compares the pieces. Equal sets of writes can consist of different pieces. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SizedData data && pieces.equals(data.pieces);
    }

    @Override
    public int hashCode() {
        return pieces.hashCode();
    }

    @Override
    public String toString() {
        return pieces.toString();
    }
}
