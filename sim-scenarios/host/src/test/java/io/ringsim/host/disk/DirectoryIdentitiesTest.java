package io.ringsim.host.disk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import io.ringsim.host.config.HostConfig;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a host with two nodes, two data directories and a commit log directory, on simulated disks. */
class DirectoryIdentitiesTest {
    private static final NodeId NODE = new NodeId("h1-2");
    private static final NodeId OWN = new NodeId("host");
    private static final DirectorySettings SETTINGS = HostConfig.of(
                    Path.of("h1.conf"),
                    ConfigFactory.parseString(
                            "ringsim.host { name = h1, nodes = 2, seeds = [\"127.0.0.1:1\"], data-directory = first }"))
            .settings()
            .directorySettings();

    private final Simulation simulation = Simulation.seeded(1);
    private final Randomness random = Randomness.of(1);

    @AfterEach
    void close() {
        simulation.close();
    }

    /** The directories by name. A test replaces them while the host is stopped. */
    private final class Host implements HostDisks {
        final Map<String, SimulatedHostDisks> directories = new LinkedHashMap<>();

        Host() {
            List.of("first", "more", "log").forEach(name -> directories.put(name, empty()));
        }

        SimulatedHostDisks at(String name) {
            return requireNonNull(directories.get(name));
        }

        /** Starts the host. Its clock does not move, which must not matter. */
        Host start() throws IOException {
            DirectoryIdentities.read(SETTINGS, this, true).advance(Instant.EPOCH, random);
            return this;
        }

        AbstractThrowableAssert<?, ?> refusal() {
            return assertThatThrownBy(() -> DirectoryIdentities.check(SETTINGS, this))
                    .isInstanceOf(DataFormat.Unsupported.class);
        }

        void accept() throws IOException {
            ofHost().create("accept-directories").close();
        }

        @Override
        public List<Root> roots(Path first) {
            return directories.keySet().stream()
                    .map(name -> new Root(Path.of(name), at(name), !name.endsWith("log"), name.endsWith("log")))
                    .toList();
        }

        @Override
        public NodeDisk of(NodeId node) {
            return at("first").of(node);
        }

        @Override
        public Disk ofHost() {
            return at("first").ofHost();
        }

        @Override
        public List<NodeId> nodes() {
            return at("first").nodes();
        }

        @Override
        public void crash(NodeId node) {
            at("first").crash(node);
        }
    }

    private SimulatedHostDisks empty() {
        return new SimulatedHostDisks(simulation.clock(), random);
    }

    private SimulatedHostDisks copy(SimulatedHostDisks original) {
        var copy = empty();
        original.byName().forEach((name, disk) -> copy.byName().put(name, disk.copy(random)));
        return copy;
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "more", "log"})
    void anEmptyDirectoryIsRejectedUntilItIsBack(String name) throws IOException {
        var host = new Host().start();

        var unmounted = requireNonNull(host.directories.put(name, empty()));

        host.refusal().hasMessageFindingMatch(name + "(, which)? is .*empty").hasMessageContaining("Mount");
        host.directories.put(name, unmounted);
        host.start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "more", "log"})
    void anOlderCopyIsRejectedUnlessAllDirectoriesAreRestored(String name) throws IOException {
        var host = new Host().start();
        var backup = new LinkedHashMap<String, SimulatedHostDisks>();
        host.directories.forEach((each, disks) -> backup.put(each, copy(disks)));
        host.start();

        host.directories.put(name, requireNonNull(backup.get(name)));

        host.refusal().hasMessageStartingWith(name + " is an older copy");
        host.directories.putAll(backup);
        host.start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "more", "log"})
    void theSubdirectoryOfOneNodeIsCheckedToo(String name) throws IOException {
        var host = new Host().start();
        var old = copy(host.at(name)).byName();
        var disks = host.start().at(name).byName();
        var path = Path.of(name, NODE.value()).toString();

        disks.remove(NODE);
        host.refusal().hasMessageContainingAll(path, "missing, empty or not mounted");
        disks.put(NODE, old.get(NODE));
        host.refusal().hasMessageContainingAll(path, "is an older copy");
        disks.put(NODE, disks.get(new NodeId("h1-1")));
        host.refusal().hasMessageContainingAll(path, "used by node h1-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "more", "log"})
    void theDirectoryOfAnotherHostCannotEvenBeAccepted(String name) throws IOException {
        var host = new Host().start();

        host.directories.put(name, new Host().start().at(name));
        host.accept();

        host.refusal().hasMessageContaining("belongs to another host");
    }

    @Test
    void anOperatorAcceptsALossOnceAndTheLostDirectoryCannotReturn() throws IOException {
        var host = new Host().start();
        var lost = requireNonNull(host.directories.put("log", empty()));

        host.accept();
        host.start().start();

        host.directories.put("log", lost);
        host.refusal().hasMessageContaining("log is an older copy");
    }

    @Test
    void aCommitLogWithoutSegmentsIsRejectedIfItsNodeHasRunAndHasNotLeft() throws IOException {
        var host = new Host().start();
        var records = new NodeRecordFile(host.of(NODE).disk(), Partitioner.MURMUR3);
        var member = NodeRecord.NEW.with(NodeRecord.Stage.COMPLETED);
        records.write(member);
        DirectoryIdentities.check(SETTINGS, host);

        records.write(member.withGeneration(1).with(NodeRecord.Stage.REMOVED));
        DirectoryIdentities.check(SETTINGS, host);

        records.write(member.withGeneration(1));
        host.refusal().hasMessageContainingAll("has no commit log segment", "accept-directories");

        host.accept();
        DirectoryIdentities.check(SETTINGS, host);
        host.start().of(NODE).disk().create("commitlog/CommitLog-1.log").close();
        DirectoryIdentities.check(SETTINGS, host);
    }

    @Test
    void anIdentityThatVanishesDuringAnAdvanceIsNotRecreated(@TempDir Path folder) throws IOException {
        var data = folder.resolve("data");
        var disks = HostDisks.inDirectory(data);
        DirectoryIdentities.read(SETTINGS, disks, true).advance(Instant.EPOCH, random);
        var read = DirectoryIdentities.read(SETTINGS, disks, false);

        Files.move(data.resolve(NODE.value()), folder.resolve("node"));
        assertThatThrownBy(() -> read.advance(Instant.EPOCH, random)).hasMessageContaining(NODE.value());
        assertThat(data.resolve(NODE.value())).doesNotExist();

        Files.move(data, folder.resolve("unmounted"));
        assertThatThrownBy(() -> read.advance(Instant.EPOCH, random)).hasMessageContaining("directories");
        assertThat(data).doesNotExist();
    }

    @Test
    void aDirectoryCanBeAddedAndMovedButNotOmitted() throws IOException {
        var host = new Host().start();

        host.directories.put("third", empty());
        host.start();
        host.directories.put("moved-log", requireNonNull(host.directories.remove("log")));
        host.start();

        host.directories.remove("third");
        host.refusal().hasMessageContaining("third, which is no longer configured");
    }

    @Test
    void aNodeThatHasLeftKeepsItsIdentitiesAndSnapshotsWhenItDeletesItsData() throws IOException {
        var host = new Host().start();
        var disk = host.of(NODE).disk();
        WholeFiles.write(disk, "data/shop/orders/manifest", new byte[1]);
        WholeFiles.write(disk, "snapshots/monday/snapshot-manifest", new byte[1]);

        DirectoryKeeper.deleteData(disk, "");

        assertThat(disk.exists("data/shop")).isFalse();
        assertThat(disk.exists("snapshots/monday/snapshot-manifest")).isTrue();
        DirectoryIdentities.check(SETTINGS, host);
    }

    @Test
    void anUnmountedCommitLogVolumeIsNamedAndLeftUnchanged(@TempDir Path folder) throws IOException {
        var log = folder.resolve("log");
        var config = HostConfig.of(
                Path.of("h1.conf"),
                ConfigFactory.parseString(
                        "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], data-directory = %s, commitlog-directory = %s }"
                                .formatted(
                                        HostConfig.quoted(folder.resolve("data").toString()),
                                        HostConfig.quoted(log.toString()))));
        HostDirectory.acquire(config.settings().directorySettings()).close();
        DirectoryIdentities.read(
                        config.settings().directorySettings(),
                        config.directories().open(),
                        true)
                .advance(Instant.EPOCH, random);
        config.directories().check(config.settings().directorySettings());

        Files.move(log, folder.resolve("unmounted"));
        Files.createDirectory(log);

        assertThatThrownBy(() -> config.directories().check(config.settings().directorySettings()))
                .hasMessageContaining(log + ", which is missing, empty or not mounted");
        assertThat(log).isEmptyDirectory();
    }

    @Test
    void aDirectoryThatCannotBeWrittenStaysValidWhileTheOthersAdvance() throws IOException {
        var host = new Host().start();
        var old = copy(host.at("more"));

        host.at("log").byName().values().forEach(disk -> disk.faults().noSpaceFrom(0));
        assertThatThrownBy(host::start).hasMessageContaining("no space left");

        DirectoryIdentities.check(SETTINGS, host);
        host.directories.put("more", old);
        host.refusal().hasMessageStartingWith("more is an older copy");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"new", "used", "accepted"})
    void aCrashAtAnyPointOfAStartCausesNoRefusal(String state) throws IOException {
        int crashes = 0;
        for (var name : List.of("first", "more", "log")) {
            for (var owner : List.of(OWN, NODE)) {
                for (int operation = 1; crashesAt(state, name, owner, operation); operation++) {
                    crashes++;
                }
            }
        }

        assertThat(crashes).isGreaterThan(50);
    }

    /** Interrupts two starts in a row, and then starts the host. Returns false if a start has fewer operations. */
    private boolean crashesAt(String state, String name, NodeId owner, int operation) throws IOException {
        var host = state.equals("new") ? new Host() : new Host().start();
        if (state.equals("accepted")) {
            host.directories.put("log", empty());
            host.accept();
            host.ofHost().syncDirectory("");
        }
        boolean hasCrashed = false;
        for (boolean isPowerLoss : List.of(false, true)) {
            var disk = host.at(name).byName().computeIfAbsent(owner, any -> SimulatedDisk.empty());
            disk.faults().failAt(disk.operations() + operation);
            var failure = catchThrowable(host::start);
            assertThat(failure instanceof DataFormat.Unsupported)
                    .as("%s", failure)
                    .isFalse();
            hasCrashed |= failure != null;
            host.directories.values().forEach(disks -> disks.onProcessDied(isPowerLoss));
        }
        host.start().start();
        return hasCrashed;
    }
}
