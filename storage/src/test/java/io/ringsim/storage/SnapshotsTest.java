package io.ringsim.storage;

import static io.ringsim.storage.StoreWorld.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.Schema;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.MultiDirectoryDisk;
import io.ringsim.storage.engine.SyncMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
    private static final EngineSettings BATCH = EngineSettings.simulated().withSync(SyncMode.batch());
    private static final NodeId NODE = new NodeId("n1");
    private static final int ROWS = 20;
    private static final List<KeyspaceRanges> ALL = List.of(new KeyspaceRanges(
            "shop", List.of(new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum()))));
    private static final Schema SCHEMA = Schema.configured(
            "v", List.of(new Keyspace("shop", new SimpleStrategy(1))), List.of(TableMetadata.standard(TABLE)));
    private static final Snapshots.Spec SPEC =
            new Snapshots.Spec("monday", NODE, Partitioner.MURMUR3.name(), SCHEMA, ALL);

    private final StoreWorld world = new StoreWorld();
    private final SimulatedDisk disk = SimulatedDisk.empty();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    @Test
    void aSnapshotSurvivesACompactionAndAPowerLoss() {
        var store = storeWithRows(BATCH);
        take(store, Duration.ZERO);
        world.apply(store, ROWS, 2 * ROWS);
        world.ask(store, Maintenance.Flush::new);
        world.ask(store, Maintenance.Compact::new);
        var after = disk.crash(Randomness.of(1));
        world.stop(store);

        var again = world.rows(after, BATCH);
        world.ask(again, replyTo -> new Maintenance.Cleanup(List.of(new KeyspaceRanges("shop", List.of())), replyTo));
        assertThat(world.count(again, 0, 2 * ROWS)).isZero();

        assertThat(load(again, ALL)).isInstanceOf(Maintenance.Done.class);
        assertThat(world.count(again, 0, ROWS)).isEqualTo(ROWS);
        assertThat(world.count(again, ROWS, 2 * ROWS)).isZero();
        assertThat(world.ask(again, Maintenance.GetOpenResources::new))
                .isEqualTo(new Maintenance.OpenResources(0, 0, 0));
    }

    @Test
    void aCorruptSnapshotFailsTheLoadAndQuarantinesNothing() throws IOException {
        var store = storeWithRows(BATCH);
        take(store, Duration.ZERO);
        disk.flip("snapshots/monday/shop/orders/rs-1-big-Data.db", 40, 1);

        assertThat(load(store, ALL)).isInstanceOf(Maintenance.Failed.class);
        assertThat(world.count(store, 0, ROWS)).isEqualTo(ROWS);
        assertThat(world.ask(store, Maintenance.GetOpenResources::new))
                .isEqualTo(new Maintenance.OpenResources(0, 0, 0));
    }

    @Test
    void aCorruptManifestIsNamedAndHidesNoOtherSnapshot() throws IOException {
        var store = storeWithRows(BATCH);
        take(store, Duration.ZERO);
        WholeFiles.write(disk, "snapshots/friday/snapshot-manifest", new byte[] {1, 2, 3, 4, 5});

        var found = new SnapshotFiles(disk).find(Optional.empty());

        assertThat(found.snapshots()).hasSize(1);
        assertThat(found.problems()).singleElement().asString().startsWith("snapshots/friday/snapshot-manifest");
    }

    @Test
    void aDropTakesItsSnapshotWhileAnyDataDirectoryHasSpace() throws IOException {
        var small = SimulatedDisk.empty();
        var both = new MultiDirectoryDisk(List.of(small, disk), Optional.empty());
        small.faults().noSpaceAbove(64 << 20);
        var store = world.rows(
                both,
                disk,
                BATCH.withAutoSnapshot(new EngineSettings.AutoSnapshot(Duration.ofDays(1), small.freeBytes())));
        world.apply(store, 0, ROWS);

        assertThat(warningsOfDrop(store)).singleElement().asString().contains("short of disk space");

        assertThat(snapshots(store)).hasSize(1);
    }

    @Test
    void aNameIsTakenUntilTheSnapshotIsClearedEvenOnAFullDisk() {
        var store = storeWithRows(BATCH);
        take(store, Duration.ZERO);
        assertThat(take(store, Duration.ZERO)).isInstanceOf(Maintenance.Failed.class);
        disk.faults().noSpaceFrom(0);

        assertThat(world.ask(store, replyTo -> new Snapshots.Clear("monday", replyTo)))
                .isInstanceOf(Maintenance.Done.class);

        assertThat(snapshots(store)).isEmpty();
        assertThat(world.ask(store, replyTo -> new Snapshots.Clear("monday", replyTo)))
                .isInstanceOf(Maintenance.Failed.class);
    }

    @Test
    void expiredAndIncompleteSnapshotsAreDeleted() throws IOException {
        var store = storeWithRows(BATCH);
        take(store, Duration.ofMinutes(5));
        disk.create("snapshots/crashed/schema.cql").close();

        world.simulation().runFor(Duration.ofMinutes(4));
        assertThat(disk.list("snapshots")).containsExactly("monday/");
        world.simulation().runFor(Duration.ofMinutes(3));
        assertThat(disk.list("snapshots")).isEmpty();
    }

    @Test
    void aDropTakesASnapshotThatExpires() {
        var store = storeWithRows(BATCH);

        drop(store);

        assertThat(snapshots(store)).singleElement().satisfies(each -> {
            assertThat(each.manifest().bytes()).isPositive();
            assertThat(each.manifest().ttl()).isEqualTo(Duration.ofDays(3));
        });
    }

    @Test
    void aDropOnANearlyFullDiskKeepsItsSnapshotUntilItExpiresAndNamesTheCommandThatClearsIt() throws IOException {
        var store = storeWithRows(
                BATCH.withAutoSnapshot(new EngineSettings.AutoSnapshot(Duration.ofMinutes(10), disk.freeBytes())));

        assertThat(warningsOfDrop(store)).singleElement().asString().endsWith("clear-snapshot n1 --tag monday");

        disk.faults().noSpaceAbove(disk.usedBytes());
        world.simulation().runFor(Duration.ofMinutes(9));
        assertThat(snapshots(store)).hasSize(1);
    }

    @Test
    void aTtlOfZeroTakesNoSnapshotAndGivesNoWarning() {
        var store =
                storeWithRows(BATCH.withAutoSnapshot(new EngineSettings.AutoSnapshot(Duration.ZERO, Long.MAX_VALUE)));

        drop(store);

        assertThat(snapshots(store)).isEmpty();
    }

    @Test
    void aDropOnAFullDiskFlushesAndLinksWithTheReserve() throws IOException {
        Reserve.fill(disk, 1 << 20);
        var store = storeWithRows(BATCH);
        disk.faults().noSpaceAbove(disk.usedBytes());

        drop(store);

        assertThat(rowsOfSnapshot(store)).isEqualTo(ROWS);
    }

    @Test
    void aDropThatHasNoSpaceToFlushKeepsTheSSTablesAndSaysWhatIsMissing() throws IOException {
        Reserve.fill(disk, 256 << 10);
        var store = storeWithRows(EngineSettings.defaults()
                .withCommitLog(CommitLogSettings.simulated().withSegmentSize(1 << 20))
                .withSync(SyncMode.batch()));
        world.ask(store, Maintenance.Flush::new);
        var value = new byte[256 << 10];
        new Random(1).nextBytes(value);
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), 1, Bytes.wrap(value)));
        var write = Mutation.of(TABLE, Partition.of(StoreWorld.key(ROWS), row));
        assertThat(world.ask(store, replyTo -> new LocalStore.Apply(write, replyTo)))
                .isEqualTo(new LocalStore.Applied());
        disk.faults().noSpaceAbove(disk.usedBytes());

        assertThat(warningsOfDrop(store))
                .singleElement()
                .asString()
                .contains("without the latest writes", "clear-snapshot");

        assertThat(rowsOfSnapshot(store)).isEqualTo(ROWS);
    }

    /** Copies the snapshot to another store, and counts the rows that it gets. */
    private long rowsOfSnapshot(ActorRef<LocalStore.Command> store) throws IOException {
        assertThat(snapshots(store)).hasSize(1);
        var copy = SimulatedDisk.empty();
        copyDirectory(SnapshotFiles.ROOT + "/", copy);
        var other = world.rows(copy, BATCH);
        assertThat(load(other, ALL)).isInstanceOf(Maintenance.Done.class);
        return world.count(other, 0, ROWS);
    }

    private void copyDirectory(String directory, SimulatedDisk to) throws IOException {
        for (var name : disk.list(directory.substring(0, directory.length() - 1))) {
            var path = directory + name;
            if (name.endsWith("/")) {
                copyDirectory(path, to);
            } else {
                WholeFiles.write(to, path, WholeFiles.read(disk, path, 0, 1 << 20, "none"));
            }
        }
    }

    private ActorRef<LocalStore.Command> storeWithRows(EngineSettings settings) {
        var store = world.rows(disk, settings);
        world.apply(store, 0, ROWS);
        return store;
    }

    private void drop(ActorRef<LocalStore.Command> store) {
        assertThat(warningsOfDrop(store)).isEmpty();
    }

    private List<String> warningsOfDrop(ActorRef<LocalStore.Command> store) {
        var outcome = world.ask(
                store, replyTo -> new LocalStore.DefineTables(List.of(SPEC), List.of(TABLE), List.of(), replyTo));
        assertThat(outcome).isInstanceOf(LocalStore.Applied.class);
        return ((LocalStore.Applied) outcome).warnings();
    }

    private Object take(ActorRef<LocalStore.Command> store, Duration ttl) {
        return world.ask(store, replyTo -> new Snapshots.Take(SPEC, table -> true, ttl, replyTo));
    }

    private Object load(ActorRef<LocalStore.Command> store, List<KeyspaceRanges> ranges) {
        var snapshot = snapshots(store).get(0);
        return world.ask(store, replyTo -> new Snapshots.Import("load", NODE, snapshot, ranges, replyTo));
    }

    private List<Snapshots.Stored> snapshots(ActorRef<LocalStore.Command> store) {
        return ((Snapshots.Found) world.ask(store, replyTo -> new Snapshots.Find(Optional.empty(), replyTo)))
                .snapshots();
    }

    @Test
    void aManifestThatOnlyALaterReleaseCanReadIsNotToBeDeleted() throws IOException {
        var later = SimulatedDisk.empty();
        var body = Bytes.utf8("unknown");
        var content = ByteBuffer.allocate(Integer.BYTES + body.size())
                .putInt(body.crc32c())
                .put(body.toArray());
        WholeFiles.write(later, "snapshots/monday/snapshot-manifest", content.array());

        assertThat(new SnapshotFiles(later).find(Optional.empty()).problems())
                .singleElement()
                .asString()
                .contains("use the release of RingSim that took the snapshot");
    }

    /** The manifest of a later release. */
    record LaterManifest(
            Snapshots.Spec spec,
            long createdMillis,
            Duration ttl,
            List<Snapshots.TableFiles> tables,
            List<String> added) {}

    @Test
    void aManifestWithAnAddedFieldIsRead() throws IOException {
        var body = new WireCodec(1 << 20).write(new LaterManifest(SPEC, 5, Duration.ZERO, List.of(), List.of("new")));
        var content = ByteBuffer.allocate(Integer.BYTES + body.length)
                .putInt(Bytes.wrap(body).crc32c())
                .put(body);
        WholeFiles.write(disk, "snapshots/monday/snapshot-manifest", content.array());

        assertThat(new SnapshotFiles(disk).find(Optional.empty()).snapshots())
                .extracting(Snapshots.Stored::manifest)
                .containsExactly(new Snapshots.Manifest(SPEC, 5, Duration.ZERO, List.of()));
    }

    @Test
    void aForgedManifestIsNamed() throws IOException {
        var store = storeWithRows(BATCH);
        take(store, Duration.ZERO);
        var files = new SnapshotFiles(disk);
        var stored = files.find(Optional.empty()).snapshots().get(0);
        assertThatIOException()
                .isThrownBy(() -> files.verify(stored, TABLE, -1))
                .withMessageContaining("snapshots/monday/");

        // The CBOR headers of a string, a byte string and an array, each with 2^31 - 16 elements, in arrays of any
        // depth.
        for (var header : List.of("7a7ffffff0", "5a7ffffff0", "9a7ffffff0")) {
            for (int depth = 0; depth < 5; depth++) {
                var body = HexFormat.of().parseHex("81".repeat(depth) + header);
                var content = ByteBuffer.allocate(Integer.BYTES + body.length)
                        .putInt(Bytes.wrap(body).crc32c())
                        .put(body);
                WholeFiles.write(disk, "snapshots/monday/snapshot-manifest", content.array());

                assertThat(files.find(Optional.empty()).problems())
                        .singleElement()
                        .asString()
                        .startsWith("snapshots/monday/snapshot-manifest");
            }
        }
    }
}
