package io.ringsim.storage.sized;

import io.ringsim.ring.TokenRange;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.TokenPosition;
import java.util.List;
import java.util.stream.Stream;

/**
 * The levels of an LCS table on one node, beyond level 0. Immutable.
 *
 * <p>A size-only SSTable has no level number, so SSTables count as one level if they have about the same bytes per token.
 * An SSTable spans the gaps between its ranges, so it overlaps what a node with several tokens receives there.
 * The data of a node with one token counts as contiguous, even if it wraps around.
 */
final class Levels {
    /** The ratio of densities that lies midway between two levels. */
    private static final double DENSITY_RATIO_MAX = Math.sqrt(Compaction.LEVEL_FAN_OUT);

    /** A node with one token has this many ranges while one of them is yet to arrive, and another wraps around. */
    private static final int RANGES_OF_ONE_TOKEN = 3;

    /** The positions of an SSTable's first and last tokens, and its bytes per token. */
    private record Span(double first, double last, double density) {
        static Span of(TokenRange first, TokenRange last, double density) {
            return new Span(
                    TokenPosition.of(first.left()).doubleValue(),
                    TokenPosition.ofRightEnd(last.right()).doubleValue(),
                    density);
        }

        boolean overlapsInLevel(Span other) {
            boolean isSameLevel = Math.max(density / other.density, other.density / density) < DENSITY_RATIO_MAX;
            return first < other.last && other.first < last && isSameLevel;
        }
    }

    private final boolean spansGaps;
    private final List<Span> spans;

    /** Creates the levels of the live SSTables, to which the received ones are about to be added. */
    Levels(List<SizedData> live, List<SizedData> received) {
        var ranges = Stream.concat(live.stream(), received.stream())
                .flatMap(data -> data.coverage().ranges().stream())
                .toList();
        this.spansGaps = Coverage.of(ranges).ranges().size() > RANGES_OF_ONE_TOKEN;
        this.spans = live.stream().flatMap(this::spansOf).toList();
    }

    /** Returns whether a streamed SSTable overlaps nothing in its level, as {@code LeveledGenerations#addAll} requires. */
    boolean hasRoomFor(SizedData data) {
        return spansOf(data).noneMatch(span -> spans.stream().anyMatch(span::overlapsInLevel));
    }

    private Stream<Span> spansOf(SizedData data) {
        var ranges = data.coverage().ranges();
        double density = data.bytes() / data.coverage().width().doubleValue();
        return spansGaps
                ? Stream.of(Span.of(ranges.getFirst(), ranges.getLast(), density))
                : ranges.stream().map(range -> Span.of(range, range, density));
    }
}
