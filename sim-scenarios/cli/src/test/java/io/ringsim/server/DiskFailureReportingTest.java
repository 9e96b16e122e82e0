package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ringsim.host.HostedNode;
import io.ringsim.host.Readiness;
import io.ringsim.node.Node;
import io.ringsim.operation.Repair;
import io.ringsim.process.AcknowledgedWrites;
import io.ringsim.process.DrivenHosts;
import io.ringsim.process.SimulatedHostsTest;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.TableDirectories;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests how a host reports disk failures and corrupt files to the operator. */
@Tag("agent")
@Tag("full")
class DiskFailureReportingTest {
    private static final NodeId NODE = new NodeId("host1-1");
    private static final Duration MINUTES = Duration.ofMinutes(5);

    private final Logger log = (Logger) LoggerFactory.getLogger("io.ringsim");
    private final @Nullable Level before = log.getLevel();
    private final Lines reported = new Lines(Thread.currentThread());

    /** Collects the log lines of the simulation's thread only, because other tests log concurrently. */
    private static final class Lines extends AppenderBase<ILoggingEvent> {
        private final Thread world;
        private final List<String> lines = new ArrayList<>();

        private Lines(Thread world) {
            this.world = world;
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(world)) {
                lines.add(event.getFormattedMessage());
            }
        }
    }

    @BeforeEach
    void listen() {
        reported.start();
        log.setLevel(Level.WARN);
        log.addAppender(reported);
    }

    @AfterEach
    void stopListening() {
        log.detachAppender(reported);
        log.setLevel(before);
    }

    private List<String> reported(String what) {
        return reported.lines.stream().filter(line -> line.contains(what)).toList();
    }

    private static DrivenHosts three(long seed) {
        var hosts = SimulatedHostsTest.three(seed);
        List.of(1, 2, 3).forEach(hosts::start);
        assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
        return hosts;
    }

    private static String problem(DrivenHosts hosts) {
        return hosts.state(1).orElseThrow().nodes().get(0).problem().orElse("");
    }

    @Test
    void aFullDiskIsLoggedWhenItBeginsAndWhenItEnds() {
        try (var hosts = three(21)) {
            var writes = new AcknowledgedWrites(hosts);
            hosts.disk(1, NODE).faults().noSpaceFrom(0);
            hosts.runFor(Duration.ofSeconds(10));
            writes.write(20, 1);

            assertThat(problem(hosts)).contains("the disk rejects writes, 0 B free in data/host1-1");
            assertThat(Scraped.of(hosts, 1, new RequestMetrics()).value("ringsim_disk_free_bytes{node=\"host1-1\"}"))
                    .isZero();
            hosts.disk(1, NODE).faults().clearNoSpace();
            hosts.runFor(Duration.ofMinutes(2));

            assertThat(problem(hosts)).isEmpty();
            assertThat(reported("free in data/host1-1"))
                    .hasSize(2)
                    .first()
                    .asString()
                    .startsWith("host1-1: the disk rejects writes, 0 B free");
            assertThat(reported("host1-1: disk full or broken (resolved)")).hasSize(1);
        }
    }

    @Test
    void aFullDiskIsNoProblemAsSoonAsItHasSpaceAgain() {
        try (var hosts = three(21)) {
            hosts.disk(1, NODE).faults().noSpaceFrom(0);
            new AcknowledgedWrites(hosts).write(3, 1);
            hosts.runFor(Duration.ofSeconds(5));
            assertThat(problem(hosts)).contains("the disk rejects writes, 0 B free");

            hosts.disk(1, NODE).faults().clearNoSpace();
            hosts.runFor(Duration.ofSeconds(5));

            assertThat(problem(hosts)).isEmpty();
        }
    }

    @Test
    void aSlowDiskIsLoggedOnce() {
        try (var hosts = three(22)) {
            hosts.disk(1, NODE).faults().slowDown(50_000);
            new AcknowledgedWrites(hosts).write(3, 1);
            hosts.runFor(Duration.ofSeconds(20));

            assertThat(problem(hosts)).contains("the disk is slow");
            assertThat(reported("the disk is slow")).hasSize(1);
        }
    }

    @Test
    void oneDamagedReplicaOfThreeIsReportedAndHealsWithoutACommandOrAFailedRequest() throws IOException {
        try (var hosts = three(23)) {
            var writes = new AcknowledgedWrites(hosts);
            writes.write(50, 1);
            hosts.stop(1);
            damage(hosts.disk(1, NODE), "data/shop/orders");
            hosts.start(1);
            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            assertThat(writes.unreadAtFirstAttempt(1)).isEmpty();

            assertThat(problem(hosts)).contains("table shop.orders lacks data");
            assertThat(StatusPage.STATUS.text(hosts.ring(1).orElseThrow())).contains("shop.orders lacks data");
            assertThat(Scraped.of(hosts, 1, new RequestMetrics()).value("ringsim_tables_incomplete{node=\"host1-1\"}"))
                    .isEqualTo(1);

            for (int round = 0; round < 18; round++) { // before, during and after the repair
                assertThat(writes.write(1, 1 + round % 3)).isEqualTo(1);
                assertThat(writes.unreadAtFirstAttempt(1 + round % 3)).isEmpty();
                hosts.runFor(Duration.ofSeconds(15));
            }

            assertThat(problem(hosts)).isEmpty();
            assertThat(reported("of the corrupt SSTable")).hasSize(1);
            assertThat(writes.missing(1)).isEmpty();
        }
    }

    @Test
    void replicasWhoseTableDirectoriesHaveVanishedWaitForAnOperatorWithoutLooping() throws IOException {
        try (var hosts = three(25)) {
            var writes = new AcknowledgedWrites(hosts);
            writes.write(50, 1);
            for (int host : List.of(1, 2)) {
                hosts.stop(host);
                hosts.start(host); // so that the commit log no longer has the rows
                assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            }
            for (int host : List.of(1, 2)) {
                hosts.stop(host);
                TableDirectories.delete(hosts.disk(host, new NodeId("host" + host + "-1")), "data/shop/orders");
            }
            List.of(1, 2).forEach(hosts::start);

            hosts.runFor(MINUTES);
            int repairCount = reported("host1-1 needs an operator").size();
            hosts.runFor(MINUTES);

            assertThat(reported("shop.orders has lost its manifest or its directory"))
                    .hasSize(2);
            assertThat(reported("host1-1 needs an operator")).isNotEmpty().hasSize(repairCount);
            assertThat(problem(hosts)).contains("lacks data", "repair --force --node host1-1");
            assertThat(Readiness.notReadyReason(hosts.ring(1).orElseThrow())).isEmpty();

            hosts.stop(3);
            hosts.start(3); // perhaps with restored files
            hosts.runFor(MINUTES);
            assertThat(reported("host1-1 needs an operator")).hasSizeGreaterThan(repairCount);
            assertThat(reported("writes may be lost")).isEmpty();

            var force = Repair.of(NODE.value()).withForce();
            hosts.node(1, NODE)
                    .orElseThrow()
                    .tell(new Node.Operate(force, hosts.system(1).ignoreRef()));
            hosts.runFor(MINUTES);
            assertThat(reported("writes may be lost")).isNotEmpty();
            assertThat(problem(hosts)).isEmpty();
        }
    }

    @Test
    void aLostHintStartsARepair() throws IOException {
        try (var hosts = three(26)) {
            hosts.stop(3);
            new AcknowledgedWrites(hosts).write(50, 1);
            hosts.runFor(Duration.ofSeconds(30));
            hosts.stop(1);
            damage(hosts.disk(1, NODE), "data/system/hints");
            log.setLevel(Level.INFO);
            List.of(1, 3).forEach(hosts::start);
            hosts.runFor(MINUTES);

            assertThat(reported("of the corrupt SSTable"))
                    .singleElement()
                    .asString()
                    .contains("system.hints");
            assertThat(reported("the scheduled repair of host1-1 has completed"))
                    .hasSize(1);
            assertThat(problem(hosts)).isEmpty();
        }
    }

    @Test
    void aDamagedCommitLogStopsItsNodeUnlessItIsToBeSkipped() throws IOException {
        var node2 = new NodeId("host2-1");
        try (var hosts = DrivenHosts.of(
                SimulationSettings.defaults().seed(24).strict(true),
                3,
                number -> SimulatedHostsTest.configuration(number)
                        + (number == 2 ? "ringsim.host.commitlog-damage = skip" : ""))) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
            var writes = new AcknowledgedWrites(hosts);
            writes.write(50, 3);
            hosts.crash(1);
            hosts.crash(2);
            damageLog(hosts.disk(1, NODE));
            damageLog(hosts.disk(2, node2));

            hosts.start(1);
            hosts.start(2);
            hosts.runFor(Duration.ofMinutes(1));

            assertThat(hosts.state(1).orElseThrow().nodes().get(0).running()).isFalse();
            assertThat(problem(hosts)).contains("ringsim.host.commitlog-damage = skip", "repair this node");
            assertThat(hosts.state(2).orElseThrow().nodes()).allMatch(HostedNode::isSettled);
            assertThat(reported("host2-1: the commit log was corrupt, repair this node; skipped commitlog/"))
                    .hasSize(1);
            assertThat(writes.missing(3)).isEmpty();

            hosts.stop(2);
            hosts.start(2);
            hosts.runFor(Duration.ofMinutes(1));
            assertThat(reported("host2-1: the commit log was corrupt")).hasSize(1);
        }
    }

    /** Corrupts the first write in the commit log, which is followed by other fsynced writes. */
    private static void damageLog(SimulatedDisk disk) throws IOException {
        disk.flip("commitlog/" + disk.list("commitlog").get(0), 100, 3);
    }

    private static void damage(SimulatedDisk disk, String directory) throws IOException {
        for (var name : disk.list(directory)) {
            if (name.endsWith("Data.db")) {
                disk.flip(directory + "/" + name, 100, 3);
            }
        }
    }
}
