package io.ringsim.streaming;

import static io.ringsim.streaming.StreamRing.AN_HOUR;
import static io.ringsim.streaming.StreamRing.ITEMS;
import static io.ringsim.streaming.StreamRing.ORDERS;
import static io.ringsim.streaming.StreamRing.finished;
import static io.ringsim.streaming.StreamRing.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions that stream real rows between simulated disks, including the cases that are rejected. */
class RowStreamingTest {
    private static final TokenRange ALL = new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum());
    private static final TokenRange HALF = new TokenRange(Partitioner.MURMUR3.minimum(), new LongToken(0));
    private static final StreamingSettings.Chunks SMALL = new StreamingSettings.Chunks(4 << 10, 4 << 10, 16 << 10);
    /** The size of one SSTable chunk plus the network chunk in which it ends. */
    private static final long AT_MOST_AGAIN = (64 << 10) + (4 << 10);

    private RowDisks disks = new RowDisks(
            List.of(ORDERS, ITEMS),
            EngineSettings.simulated().withStreamEntireSSTables(false).withStreamsSurviveSchemaChanges(false),
            600,
            1_000);

    private StreamRing ring(StreamingSettings settings) {
        var ring = new StreamRing(1, settings, NetworkSettings.defaults(), (any, node) -> disks.store(node));
        ring.restart(node(1));
        ring.restart(node(2));
        ring.settle();
        return ring;
    }

    private static StreamingSettings settings(StreamProtocol protocol) {
        var settings = ProtocolDefaults.of(protocol);
        return settings.withChunks(SMALL);
    }

    /** Makes n2 fetch a range from n1. */
    private static SessionResult fetch(StreamRing ring, TokenRange range) {
        var events = ring.stream(node(2), "p", new Transfer("shop", range, node(1), node(2)));
        assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();
        return finished(events).sessions().get(0);
    }

    private void hasNothingOf(NodeId source, NodeId at, TableId... tables) {
        for (var table : tables) {
            assertThat(disks.rows(source, at, table, Coverage.of(List.of(ALL))).found())
                    .isZero();
            assertThat(disks.leftovers(at, table)).isEmpty();
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aCorruptFileIsResumedAfterItsLastValidChunk(int damages) {
        try (var ring = ring(settings(StreamProtocol.V2_1).withResumeRetries(true))) {
            long from = 100_000;
            ring.noise = chunk -> chunk.table().equals(ORDERS)
                            && chunk.sequence() == 0
                            && ring.count(Retry.class) < damages
                            && chunk.offset() / from == 1 + ring.count(Retry.class) / 2
                    ? chunk.corrupted()
                    : chunk;

            var result = fetch(ring, ALL);

            assertThat(result.completed()).as(result.failure()).isTrue();
            assertThat(result.retries()).isEqualTo(damages);
            long again = ring.wire.stream()
                    .filter(Retry.class::isInstance)
                    .mapToLong(retry -> sent(ring, 0) - ((Retry) retry).offset())
                    .sum();
            assertThat(ring.wire)
                    .filteredOn(Retry.class::isInstance)
                    .allSatisfy(retry -> assertThat(((Retry) retry).offset()).isGreaterThan(from - AT_MOST_AGAIN));
            assertThat(bytes(ring, ORDERS.table(), 0) - sent(ring, 0)).isEqualTo(again);
            for (var table : List.of(ORDERS, ITEMS)) {
                var rows = disks.rows(node(1), node(2), table, Coverage.of(List.of(ALL)));
                assertThat(rows.found()).isEqualTo(rows.expected());
            }
            ring.assertNothingOpen();
        }
    }

    /** No checksum fails, because the receiver waits for the rest of a frame that is longer than the file. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileWithACorruptFrameLengthIsRetried(boolean resumes) {
        try (var ring = ring(settings(StreamProtocol.V2_1).withResumeRetries(resumes))) {
            var isFirst = new AtomicBoolean(true);
            ring.noise = chunk -> isFirst.getAndSet(false) ? StreamRing.flipped(chunk, 1, 3) : chunk;

            var result = fetch(ring, ALL);

            assertThat(result.completed()).as(result.failure()).isTrue();
            assertThat(result.retries()).isEqualTo(1);
            ring.assertNothingOpen();
        }
    }

    /** The size of the file in bytes. */
    private static long sent(StreamRing ring, int sequence) {
        return ring.wire.stream()
                .filter(StreamMessage.File.class::isInstance)
                .map(StreamMessage.File.class::cast)
                .filter(file -> file.table().equals(ORDERS) && file.sequence() == sequence)
                .findFirst()
                .orElseThrow()
                .header()
                .bytes();
    }

    /** The bytes of the file that were sent over the network. */
    private static long bytes(StreamRing ring, String table, int sequence) {
        return ring.wire.stream()
                .filter(Chunk.class::isInstance)
                .map(Chunk.class::cast)
                .filter(chunk -> chunk.table().table().equals(table) && chunk.sequence() == sequence)
                .mapToLong(Chunk::length)
                .sum();
    }

    @ParameterizedTest
    @EnumSource
    void aTableUnknownToTheReceiverFailsTheSessionAndLeavesNoFiles(StreamProtocol protocol) {
        disks.schema.put(node(2), List.of(ORDERS));
        try (var ring = ring(settings(protocol))) {
            var result = fetch(ring, ALL);

            assertThat(result.completed()).isFalse();
            assertThat(result.failure())
                    .isEqualTo("cannot write: table shop.items does not exist on this node, but exists on n1; "
                            + "wait for schema agreement");
            ring.assertNothingOpen();
            assertThat(ring.resultsAt(node(1)).get(0).failure()).isEqualTo("n2 reported: " + result.failure());
            assertThat(disks.leftovers(node(2), ORDERS)).isEmpty();
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aFileCorruptOnTheSenderFailsTheSessionDespiteRetries(StreamProtocol protocol) throws IOException {
        try (var ring = ring(settings(protocol).withThroughput(50_000, 0))) {
            var path = disks.firstData(node(1), ORDERS);
            var events = ring.stream(node(2), "p", new Transfer("shop", HALF, node(1), node(2)));
            ring.simulation.runFor(Duration.ofSeconds(1));
            for (long at = 1_000; at < 200_000; at += 1_000) {
                disks.disk(node(1)).flip(path, at, 0);
            }

            assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();

            var result = finished(events).sessions().get(0);
            assertThat(result.completed()).isFalse();
            assertThat(result.failure()).contains(" of shop.orders is corrupt");
            ring.assertNothingOpen();
            hasNothingOf(node(1), node(2), ORDERS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRequestForUnownedRangesIsRejected(StreamProtocol protocol) {
        try (var ring = ring(settings(protocol))) {
            ring.owned = (node, ranges) ->
                    !node.equals(node(1)) || ranges.ranges().stream().allMatch(range -> range.equals(HALF));

            var result = fetch(ring, ALL);

            assertThat(result.failure())
                    .startsWith(
                            "n1 reported: n1 received a stream request from n2 for ranges outside its owned ranges: ");
            ring.assertNothingOpen();
            hasNothingOf(node(1), node(2), ORDERS, ITEMS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFileForUnownedRangesIsRejected(StreamProtocol protocol) {
        try (var ring = ring(settings(protocol))) {
            ring.owned = (node, ranges) -> !node.equals(node(2));
            var events = ring.stream(node(1), "p", new Transfer("shop", HALF, node(1), node(2)));

            assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();

            assertThat(finished(events).sessions().get(0).failure())
                    .startsWith("n2 reported: n2 received a file of shop.")
                    .contains(" from n1 for ranges outside its owned ranges: ");
            ring.assertNothingOpen();
            hasNothingOf(node(1), node(2), ORDERS, ITEMS);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"V2_1,1", "V2_1,2", "V4_1,1", "V4_1,2"})
    void droppingAStreamingTableFailsTheSessionAndDeletesItsFiles(StreamProtocol protocol, int dropping)
            throws IOException {
        try (var ring = ring(settings(protocol).withThroughput(50_000, 0))) {
            var at = node(dropping);
            var events = ring.stream(node(2), "p", new Transfer("shop", ALL, node(1), node(2)));
            ring.simulation.runUntil(() -> ring.count(Chunk.class) > 20, AN_HOUR);

            var dropped = ring.drop(at, ITEMS);

            assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();
            assertThat(dropped).singleElement().isInstanceOf(LocalStore.Applied.class);
            var result = finished(events).sessions().get(0);
            assertThat(result.completed()).isFalse();
            assertThat(result.failure())
                    .contains(
                            dropping == 1
                                    ? "table shop.items was dropped"
                                    : "table shop.items does not exist on this node");
            ring.assertNothingOpen();
            assertThat(disks.disk(at).list(TableDirectories.pathOf(ITEMS))).isSubsetOf("manifest");
            assertThat(disks.leftovers(node(2), ORDERS)).isEmpty();
            if (dropping == 1) {
                hasNothingOf(node(1), node(2), ITEMS);
            }
        }
    }

    @Test
    void aSessionSurvivesATruncationAndDeliversNoneOfTheOldRows() throws IOException {
        try (var ring = ring(settings(StreamProtocol.V4_1).withThroughput(50_000, 0))) {
            var events = ring.stream(node(2), "p", new Transfer("shop", ALL, node(1), node(2)));
            ring.simulation.runUntil(() -> ring.count(Chunk.class) > 20, AN_HOUR);
            var truncated = ITEMS.withIncarnation(new TableId.Incarnation(0, 1));

            ring.define(node(1), ITEMS, List.of(TableMetadata.standard(truncated)));
            ring.define(node(2), ITEMS, List.of(TableMetadata.standard(truncated)));

            assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();
            assertThat(finished(events).sessions().get(0).failure()).isEmpty();
            ring.assertNothingOpen();
            assertThat(disks.disk(node(2)).list(TableDirectories.pathOf(truncated)))
                    .containsExactly("manifest");
            assertThat(disks.disk(node(2)).list(TableDirectories.pathOf(ITEMS))).isSubsetOf("manifest");
        }
    }

    @Test
    void aReceiverWaitsForTheSchemaOfATableThatTheSenderHasCreated() {
        var created = ITEMS.withIncarnation(new TableId.Incarnation(1, 0));
        disks = new RowDisks(List.of(ORDERS, created), EngineSettings.simulated(), 100, 1_000);
        disks.schema.put(node(2), List.of(ORDERS));
        try (var ring = ring(settings(StreamProtocol.V2_1))) {
            var events = ring.stream(node(2), "p", new Transfer("shop", ALL, node(1), node(2)));
            ring.simulation.runFor(Duration.ofSeconds(30));

            ring.define(node(2), ITEMS, List.of(TableMetadata.standard(created)));

            assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();
            assertThat(finished(events).sessions().get(0).failure()).isEmpty();
            var rows = disks.rows(node(1), node(2), created, Coverage.of(List.of(ALL)));
            assertThat(rows.found()).isPositive().isEqualTo(rows.expected());
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aTableThatWasDroppedIsNotSentAndTheOthersAre(StreamProtocol protocol) {
        try (var ring = ring(settings(protocol))) {
            ring.drop(node(1), ITEMS);

            var result = fetch(ring, ALL);

            assertThat(result.completed()).as(result.failure()).isTrue();
            var rows = disks.rows(node(1), node(2), ORDERS, Coverage.of(List.of(ALL)));
            assertThat(rows.found()).isEqualTo(rows.expected());
            hasNothingOf(node(1), node(2), ITEMS);
            ring.assertNothingOpen();
        }
    }
}
