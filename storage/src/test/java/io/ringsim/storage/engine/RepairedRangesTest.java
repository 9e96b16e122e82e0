package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.metadata.Founding;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRange;
import io.ringsim.schema.Schema;
import io.ringsim.storage.table.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a table with two replicas, whose lower and upper half of the ring are repaired separately. */
class RepairedRangesTest extends TableWorld {
    private static final Duration GC_GRACE = Duration.ofSeconds(60);
    private static final TokenRange UPPER_HALF = new TokenRange(LOWER_HALF.right(), MINIMUM);
    private static final int LOWER = keyIn(LOWER_HALF);
    private static final int UPPER = keyIn(UPPER_HALF);

    private static int keyIn(TokenRange range) {
        return IntStream.iterate(0, i -> i + 1)
                .filter(i -> range.contains(key(i).token()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    boolean compactsAutomatically() {
        return true;
    }

    @BeforeEach
    void joinRing() {
        var rack = new Location("dc1", "r1");
        var nodes = Stream.of("n1", "n2").map(NodeId::new).toList();
        var founders = nodes.stream()
                .map(node -> new Founding.Founder(node, rack, node.value()))
                .toList();
        var members = nodes.stream()
                .map(node -> new Endpoint(node, rack, 1, 1, Status.NORMAL, List.of(), List.of(), "", 0))
                .toList();
        var schema = Schema.configured("", List.of(new Keyspace("shop", new SimpleStrategy(2))), List.of());
        engine.tables()
                .setReplication(SavedMetadata.ofFounder(new Founding("ring", founders), schema, members)
                        .committed()
                        .orElseThrow());
        orders.alter(ORDERS.options().withGcGrace(GC_GRACE));
    }

    private long now() {
        return world.instant().getEpochSecond();
    }

    private void delete(int number) {
        write(ORDERS.id(), Partition.deleted(key(number), new Deletion(1, now())));
    }

    private void repair(TokenRange range) throws IOException {
        orders.purgeBounds().recordRepair(List.of(range), now());
    }

    private void passGcGrace() {
        world.pass(GC_GRACE.plusSeconds(1));
    }

    private boolean keepsTombstone(int number) throws IOException {
        flush();
        settled(orders::compactAll);
        return !orders.readUnpurged(key(number)).isEmpty();
    }

    private Mutation writeFrom(long seconds, int number) {
        return Mutation.of(ORDERS.id(), partition(number, 1)).datedAt(seconds);
    }

    @Test
    void readsAndCompactionsPurgeOnlyInTheRepairedRange() throws IOException {
        delete(LOWER);
        delete(UPPER);
        passGcGrace();

        repair(LOWER_HALF);

        assertThat(read(LOWER).isEmpty()).isTrue();
        assertThat(all(orders)).containsExactly(read(UPPER));
        assertThat(keepsTombstone(LOWER)).isFalse();
        assertThat(keepsTombstone(UPPER)).isTrue();
    }

    @Test
    void anExpiredSSTableIsDroppedOnceAllItsPartitionsAreInRepairedRanges() throws IOException {
        for (int number : List.of(LOWER, UPPER)) {
            var cell = Cell.expiring(COLUMN, 1, 1, now(), COLUMN);
            write(ORDERS.id(), Partition.of(key(number), Row.of(Bytes.utf8("r"), cell)));
            flush();
        }
        passGcGrace();
        passGcGrace();
        assertThat(orders.sstableCount()).isEqualTo(2);

        repair(UPPER_HALF);
        passGcGrace();

        assertThat(orders.liveSSTables())
                .singleElement()
                .matches(sstable -> sstable.first().equals(key(LOWER)));
    }

    @Test
    void aGainedRangeWaitsForItsNextRepairAndRejectsOldWrites() throws IOException {
        long start = now();
        passGcGrace();
        settled(then -> orders.setAside(List.of(LOWER_HALF), then));

        assertThat(orders.purgeBounds().unrepairedSinceSeconds(List.of(LOWER_HALF)))
                .hasValue(now());
        assertThat(orders.purgeBounds().unrepairedSinceSeconds(List.of(RING))).hasValue(start);
        assertThatThrownBy(() -> orders.purgeBounds().checkAge(writeFrom(start, LOWER)))
                .isInstanceOf(RejectedException.class);
        orders.purgeBounds().checkAge(writeFrom(start, UPPER));
    }

    @Test
    void aWriteIsRejectedFromHalfOfGcGraceBeforeTheRepair() throws IOException {
        passGcGrace();
        repair(RING);
        long limit = now() - GC_GRACE.toSeconds() / 2;
        passGcGrace();

        orders.purgeBounds().checkAge(writeFrom(limit, LOWER));
        assertThatThrownBy(() -> orders.purgeBounds().checkAge(writeFrom(limit - 1, LOWER)))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void theLimitOfAPurgeStaysWhenGcGraceIsRaisedAndTheStoreRestarts() throws IOException {
        long start = now();
        delete(LOWER);
        passGcGrace();
        repair(RING);
        assertThat(keepsTombstone(LOWER)).isFalse();

        engine.close();
        var reopened = open(disk).table(ORDERS.id());

        assertThat(reopened.table().gcGrace()).isGreaterThan(GC_GRACE);
        assertThatThrownBy(() -> reopened.purgeBounds().checkAge(writeFrom(start, LOWER)))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void aRepairDuringWhichAnOldWriteArrivedIsNotRecorded() throws IOException {
        long start = now();
        delete(LOWER);
        passGcGrace();

        orders.purgeBounds().checkAge(writeFrom(start, UPPER));
        repair(RING);

        assertThat(keepsTombstone(LOWER)).isTrue();
    }

    @Test
    void aRepairInTheFutureReleasesNothingAndIsReplacedByTheNextOne() throws IOException {
        orders.purgeBounds().recordRepair(List.of(RING), now() + 1_000);
        delete(LOWER);
        passGcGrace();
        assertThat(keepsTombstone(LOWER)).isTrue();

        repair(RING);

        assertThat(keepsTombstone(LOWER)).isFalse();
    }

    @Test
    void aTableWithoutGcGracePurgesWithoutARepair() throws IOException {
        orders.alter(ORDERS.options().withGcGrace(Duration.ZERO));
        delete(LOWER);
        world.pass(Duration.ofSeconds(1));

        assertThat(keepsTombstone(LOWER)).isFalse();
    }
}
