package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.cluster.OtherRelease;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.TestTier;
import io.ringsim.runtime.junit.Seeds;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts the hosts of an embedded ring on directories of version 1, beside a fake host of an older release. */
@Tag("agent")
@Tag("full")
class MigrationTest {
    private static final int OLDER = DataFormat.VERSION - 1;

    static LongStream seeds() {
        return LongStream.of(Seeds.upTo(TestTier.choose(1, 30)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void hostsChangeNothingUntilTheLastOlderHostStopsAndItsReturnStopsNone(long seed) throws IOException {
        try (var members = new Members(Simulation.seeded(seed))) {
            var systems = members.hosts(3, Members.CLUSTER);
            members.await(Ring.get(systems.get(0)).execute("CREATE TABLE shop.teas (id int PRIMARY KEY)", ALL));
            members.await(Ring.get(systems.get(0)).execute("INSERT INTO shop.teas (id) VALUES (1)", ALL));
            for (var system : systems) {
                members.await(Ring.get(system).init().stop());
                versionFile(system).write(List.of("1", ""));
            }
            members.runFor(5);
            var upgraded = systems.subList(0, 2);
            var older = OtherRelease.start(systems.get(2), OLDER);
            var before = contents(upgraded);

            upgraded.forEach(system -> Ring.get(system).init());
            members.runFor(120);

            assertThat(contents(upgraded)).isEqualTo(before);
            for (var system : upgraded) {
                var state = members.await(Ring.get(system).init().state());
                assertThat(state.phase()).isEqualTo(RingHost.Phase.WAITING);
                assertThat(state.nodes().get(0).problem()).get().asString().contains("stop all hosts");
            }

            older.tell("stop");
            assertServe(members, upgraded);

            older = OtherRelease.start(systems.get(2), OLDER);
            for (var system : upgraded) {
                members.await(Ring.get(system).init().stop());
            }
            Ring.get(systems.get(0)).init();
            members.runFor(30);
            assertThat(members.await(Ring.get(systems.get(0)).init().state()).phase())
                    .isEqualTo(RingHost.Phase.RUNNING);
            assertServe(members, upgraded);

            older.tell("stop");
            assertServe(members, systems);
        }
    }

    private static void assertServe(Members members, List<ActorSystem<Void>> systems) throws IOException {
        systems.forEach(system -> Ring.get(system).init());
        for (var system : systems) {
            members.simulation.await(Ring.get(system).ready(), Duration.ofMinutes(2));
            assertThat(members.await(Ring.get(system).execute("SELECT id FROM shop.teas", QUORUM)))
                    .hasSize(1);
            assertThat(versionFile(system).read()).startsWith(Integer.toString(DataFormat.VERSION));
        }
    }

    private static LinesFile versionFile(ActorSystem<?> system) {
        return new LinesFile(Members.disks(system).ofHost(), DataFormat.FILE);
    }

    private static SortedMap<String, List<String>> contents(List<ActorSystem<Void>> systems) throws IOException {
        var contents = new TreeMap<String, List<String>>();
        for (var system : systems) {
            for (var disk : Members.disks(system).byName().entrySet()) {
                addFiles(system.address() + " " + disk.getKey(), disk.getValue(), "", contents);
            }
        }
        return contents;
    }

    private static void addFiles(String owner, Disk disk, String directory, SortedMap<String, List<String>> contents)
            throws IOException {
        for (var name : disk.list(directory)) {
            var path = (directory.isEmpty() ? "" : directory + "/") + name.replace("/", "");
            if (name.endsWith("/")) {
                addFiles(owner, disk, path, contents);
            } else {
                contents.put(owner + " " + path, new LinesFile(disk, path).read());
            }
        }
    }
}
