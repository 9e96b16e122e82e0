package io.ringsim.streaming;

import static io.ringsim.streaming.StreamRing.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Runs concurrent stream plans on three nodes under random link, process and disk faults, and records the outcomes. */
final class RandomStreams {
    private static final Duration FAULTS_FOR = Duration.ofSeconds(40);
    /** Longer than the sum of all timeouts that may expire in sequence. */
    private static final Duration BOUND = Duration.ofHours(2);

    private static final int NODES = 3;
    private static final int PLANS = 3;

    /** The storage of the nodes under test. */
    interface Disks {
        /** Injects a disk fault on a running node, and returns its description. */
        String injectFault(NodeId node, Randomness random);

        /** Called when the node's process has crashed. */
        void crashed(NodeId node, Randomness random);

        /** Clears the disk faults that would prevent the node from starting. */
        void repair(NodeId node);
    }

    /** Creates token ranges from bounds in thousandths of the test's key space. */
    interface Ranges {
        Transfer move(NodeId from, NodeId to, long left, long right);
    }

    /** One stream plan of a node, with the events that it received. */
    record Plan(String name, NodeId initiator, StreamPlan sessions, List<RangeStreamer.Event> events) {}

    /** The data that one session transfers in one direction. */
    record Moved(NodeId from, NodeId to, List<KeyspaceRanges> ranges, boolean done) {}

    private final StreamRing ring;
    private final Randomness random;
    private final StreamingSettings settings;
    private final Disks disks;
    private final Ranges ranges;
    private final List<Plan> plans = new ArrayList<>();
    /** The plans whose initiator crashed, so that their outcome was never reported. */
    private final List<String> orphans = new ArrayList<>();

    private final List<String> story = new ArrayList<>();

    RandomStreams(StreamRing ring, Randomness random, StreamingSettings settings, Disks disks, Ranges ranges) {
        this.ring = ring;
        this.random = random;
        this.settings = settings;
        this.disks = disks;
        this.ranges = ranges;
    }

    /** Returns the settings of a random profile, with timeouts short enough for a test run. */
    static StreamingSettings settings(long seed, Randomness random) {
        return (seed % 2 == 0 ? StreamingSettings.profile21() : StreamingSettings.profile41())
                .withStreamingConnectionsPerHost(1 + random.nextInt(2))
                .withResumeRetries(random.withProbability(0.5))
                .withTimeouts(new StreamingSettings.Timeouts(
                        Duration.ofMinutes(10), Duration.ofMinutes(2), Duration.ofMinutes(40)));
    }

    /** The history of the run, for failure messages. */
    List<String> story() {
        return story;
    }

    void streamWithFaults(UnaryOperator<StreamMessage.Chunk> noise) {
        beginPlan(0);
        var end = ring.simulation.now().plus(FAULTS_FOR);
        while (ring.simulation.now().compareTo(end) < 0) {
            ring.simulation.runFor(Duration.ofMillis(random.nextInt(6_000)));
            if (plans.size() < PLANS && random.withProbability(0.3)) {
                beginPlan(plans.size());
            }
            if (random.withProbability(0.6)) {
                story.add(ring.simulation.now() + " " + breakSomething(noise));
            }
        }
        ring.noise = chunk -> chunk;
        if (random.withProbability(0.5)) {
            ring.network.heal();
        }
        ring.simulation.runUntil(this::isQuiet, BOUND);
        ring.simulation.runFor(Duration.ofMinutes(20));
    }

    private boolean isQuiet() {
        return plans.stream().allMatch(plan -> orphans.contains(plan.name()) || StreamRing.isFinished(plan.events()));
    }

    /** Each plan uses distinct ranges, so that visible data identifies the session that delivered it. */
    private void beginPlan(int number) {
        var up = List.copyOf(ring.up.keySet());
        if (up.size() < 2) {
            return;
        }
        var self = random.pick(up);
        var transfers = new ArrayList<Transfer>();
        for (int i = 0; i < 6; i++) {
            var peer = node(1 + random.nextInt(NODES));
            if (!peer.equals(self)) {
                long left = number * 300L + i * 50L;
                transfers.add(
                        random.withProbability(0.6)
                                ? ranges.move(peer, self, left, left + 40)
                                : ranges.move(self, peer, left, left + 40));
            }
        }
        var name = self + "-" + number;
        var events = ring.stream(self, name, transfers.toArray(Transfer[]::new));
        var sessions = StreamPlan.of(self, transfers, settings.streamingConnectionsPerHost());
        plans.add(new Plan(name, self, sessions, events));
    }

    private String breakSomething(UnaryOperator<StreamMessage.Chunk> noise) {
        var one = node(1 + random.nextInt(NODES));
        return switch (random.nextInt(11)) {
            case 0 -> crashOrRestart(one);
            case 1, 2, 3, 4 -> breakLink(one, node(1 + random.nextInt(NODES)));
            case 5 -> {
                ring.noise = noise;
                yield "noise";
            }
            case 6 -> cancel(random.pick(plans));
            default -> ring.up.containsKey(one) ? disks.injectFault(one, random) : one + " is down anyway";
        };
    }

    private String crashOrRestart(NodeId node) {
        if (!ring.up.containsKey(node)) {
            disks.repair(node);
            ring.restart(node);
            return "restart " + node;
        }
        plans.stream().filter(plan -> plan.initiator().equals(node)).forEach(plan -> orphans.add(plan.name()));
        ring.crash(node);
        disks.crashed(node, random);
        return "crash " + node;
    }

    private String breakLink(NodeId one, NodeId other) {
        var links = random.withProbability(0.5)
                ? LinkSet.between(List.of(one), List.of(other))
                : LinkSet.oneWay(List.of(one), List.of(other));
        return switch (random.nextInt(4)) {
            case 0 -> {
                ring.partitionFor(links, Duration.ofSeconds(random.nextInt(600)));
                yield "partition " + links;
            }
            case 1 -> {
                ring.network.partition(links);
                yield "partition for good " + links;
            }
            case 2 -> {
                var hold = ring.network.hold(links);
                ring.simulation.events().schedule(random.nextLong(400_000_000_000L), hold::release);
                yield "hold " + links;
            }
            default -> {
                ring.network.impair(links, 0.3, 0.1, 0.3);
                yield "impair " + links;
            }
        };
    }

    private String cancel(Plan plan) {
        if (ring.up.containsKey(plan.initiator())) {
            ring.tell(plan.initiator(), new RangeStreamer.Cancel(plan.name(), "chance"));
        }
        return "cancel " + plan.name();
    }

    /** Checks that every session ended once at each end, and that two completed ends report the same totals. */
    void checkOutcomes() {
        for (var plan : plans) {
            if (!orphans.contains(plan.name())) {
                assertThat(StreamRing.isFinished(plan.events()))
                        .as("%s of %s", plan.name(), story)
                        .isTrue();
                assertThat(StreamRing.finished(plan.events()).sessions())
                        .as("%s of %s", plan.name(), story)
                        .hasSize(plan.sessions().sessions().size());
            }
            for (var session : plan.sessions().sessions()) {
                checkEnds(plan, session.peer());
            }
        }
    }

    private void checkEnds(Plan plan, NodeId peer) {
        var here = results(plan.initiator(), plan.name(), peer);
        var there = results(peer, plan.name(), plan.initiator());
        int most = settings.streamingConnectionsPerHost();
        assertThat(here).as("%s", story).hasSizeLessThanOrEqualTo(most);
        assertThat(there).as("%s", story).hasSizeLessThanOrEqualTo(most);
        if (all(here) && all(there) && here.size() == there.size()) {
            assertThat(sum(here, true)).as("%s", story).isEqualTo(sum(there, false));
            assertThat(sum(here, false)).as("%s", story).isEqualTo(sum(there, true));
        }
        here.stream()
                .filter(result -> !result.completed())
                .forEach(result -> assertThat(result.failure()).as("%s", story).isNotBlank());
    }

    private List<SessionResult> results(NodeId at, String plan, NodeId peer) {
        return results(at, plan).stream()
                .filter(result -> result.peer().equals(peer))
                .toList();
    }

    private List<SessionResult> results(NodeId at, String plan) {
        return ring.seen.getOrDefault(at, List.of()).stream()
                .filter(event ->
                        event instanceof SessionEnded ended && ended.plan().equals(plan))
                .map(event -> ((SessionEnded) event).result())
                .toList();
    }

    private static boolean all(List<SessionResult> results) {
        return results.stream().allMatch(SessionResult::completed);
    }

    private static long sum(List<SessionResult> results, boolean sent) {
        return results.stream()
                .mapToLong(result -> sent ? result.bytesSent() : result.bytesReceived())
                .sum();
    }

    /** Returns the data that each session was supposed to transfer. */
    List<Moved> moved() {
        var moved = new ArrayList<Moved>();
        for (var plan : plans) {
            var done = new ArrayList<Transfer>();
            results(plan.initiator(), plan.name()).forEach(result -> done.addAll(result.done()));
            for (var session : plan.sessions().sessions()) {
                boolean isDone = done.containsAll(session.transfers());
                moved.add(new Moved(session.peer(), plan.initiator(), session.requests(), isDone));
                moved.add(new Moved(plan.initiator(), session.peer(), session.offers(), isDone));
            }
        }
        return moved;
    }

    /** Checks that the running nodes hold no resources of any session. */
    void checkNothingIsOpen() {
        for (var node : ring.up.keySet()) {
            assertThat(ring.sessions(node))
                    .as("sessions of %s: %s", node, story)
                    .isZero();
            assertThat(ring.open(node))
                    .as("open at %s: %s", node, story)
                    .isEqualTo(new Maintenance.OpenResources(0, 0, 0));
        }
        assertThat(ring.actors()).as("%s", story).doesNotContain("session-");
    }
}
