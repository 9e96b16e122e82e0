package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.cli.run.CountingRunner;
import io.ringsim.fixtures.Golden;
import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.VirtualClock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/** The cases of {@link SlowdownGuardTest}, and the program that measures them. */
final class GuardedCases {
    /**
     * A fixed piece of work.
     *
     * @param tolerance the percentage by which its numbers may grow
     * @param run takes an empty directory, asserts that the work succeeded, and returns its counts
     */
    private record Case(String name, int tolerance, Function<Path, Counts> run) {}

    /** The events of a trace, and the steps of the event loop, which include the timers that send no message. */
    private record Counts(long events, long steps) {}

    private static final String[] TEN_TIMES_THE_DATA = {
        "--set=keyspaces.shop.tables.orders.data_per_node=600GiB",
        "--set=keyspaces.shop.tables.customers.data_per_node=40GiB",
        "--set=expect.0.within=20h"
    };

    private static final List<Case> CASES = List.of(
            new Case("bootstrap", 25, out -> run("bootstrap", 42, out)),
            new Case("bootstrap-10x", 25, out -> run("bootstrap", 42, out, TEN_TIMES_THE_DATA)),
            new Case("chaos", 25, out -> run("chaos", 3, out)),
            new Case("hosts", 25, out -> run("hosts", 1, out)),
            new Case("bootstrap-100", 25, out -> run(file("bootstrap-100.yaml"), 42, out)),
            new Case("cql-writes", 25, out -> run(file("cql-writes.yaml"), 42, out)),
            new Case("two-days", 25, out -> run(file("two-days.yaml"), 42, out)),
            new Case("grow-under-load", 25, out -> run(file("grow-under-load.yaml"), 42, out)),
            // A scenario allocates too much per event to notice one more small object per message. These cases do.
            new Case("actor-messages", 25, out -> passBetweenActors()),
            new Case("network-messages", 5, out -> passBetweenNodes(Channel.Guarantee.RELIABLE)),
            new Case("network-datagrams", 5, out -> passBetweenNodes(Channel.Guarantee.DATAGRAM)));

    private static final int MESSAGES = 500_000;

    private static final String HEADER = """
        # Written by SlowdownGuardTest. See "Guard against slowdowns" in .github/CONTRIBUTING.md.
        # case                     events   loop steps   allocated bytes  tolerance
        """;

    private record Ping(long wireBytes) implements WireMessage {}

    private GuardedCases() {}

    /** Writes a table of all cases to the file that the argument names, and their run folders next to that file. */
    public static void main(String[] args) throws IOException, JMException {
        var file = Path.of(args[0]);
        var directory = file.toAbsolutePath().getParent();
        var table = new StringBuilder(HEADER);
        for (var each : CASES) {
            // The first run loads classes and fills caches, at a cost that depends on the JDK and on earlier cases.
            var warmUp = each.run().apply(Files.createTempDirectory(directory, "warm-up"));

            var out = Files.createTempDirectory(directory, "measured");
            long before = allocatedBytes();
            var counts = each.run().apply(out);
            long bytes = allocatedBytes() - before;

            assertThat(counts).as("counts of the second run of %s", each.name()).isEqualTo(warmUp);
            table.append(String.format(
                    Locale.ROOT,
                    "%-20s %,12d %,12d %,17d %9d%%\n",
                    each.name(),
                    counts.events(),
                    counts.steps(),
                    bytes,
                    each.tolerance()));
        }
        Files.writeString(file, table);
    }

    /**
     * Returns the bytes that all threads have allocated, including the threads that have ended. The method of
     * {@code ThreadMXBean} was added in 17.0.9, so {@code --release 17} may hide it.
     */
    private static long allocatedBytes() throws JMException {
        return (Long) ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME), "TotalThreadAllocatedBytes");
    }

    private static String file(String name) {
        return Golden.resource("guard").resolve(name).toString();
    }

    /** Executes {@code ringsim run}, which also records the run and writes its report. */
    private static Counts run(String scenario, long seed, Path out, String... options) {
        var command = Stream.of("run", scenario, "--seed=" + seed, "--out=" + out, "--format=json", "--progress=none");
        var runner = new CountingRunner();
        var result = CommandResult.with(
                runner, "", Stream.concat(command, Stream.of(options)).toArray(String[]::new));

        assertThat(result.exitCode()).as("%s", result).isZero();
        return new Counts(result.json().required("events").asLong(), runner.steps());
    }

    private static Counts passBetweenActors() {
        var received = new AtomicInteger();
        try (var simulation = Simulation.seeded(42)) {
            var system = simulation.start("guard", Behaviors.<Ping>setup(context -> {
                var parent = context.getSelf();
                var child = context.spawn(forward(parent, received), "child");
                return forward(child, received);
            }));
            system.tell(new Ping(100));
            simulation.run();

            assertThat(received).hasValue(MESSAGES);
            return new Counts(simulation.trace().events(), simulation.steps());
        }
    }

    private static Behavior<Ping> forward(ActorRef<Ping> peer, AtomicInteger received) {
        return Behaviors.receiveMessage(ping -> {
            if (received.incrementAndGet() < MESSAGES) {
                peer.tell(ping);
            }
            return Behaviors.same();
        });
    }

    private static Counts passBetweenNodes(Channel.Guarantee guarantee) {
        var clock = new VirtualClock();
        var queue = new EventQueue(clock);
        var network = new SimulatedNetwork(clock, queue, Randomness.of(42), NetworkSettings.defaults());
        var channel = new Channel<>("pings", Ping.class, guarantee);
        var nodes = List.of(new NodeId("n1"), new NodeId("n2"));
        var received = new AtomicInteger();
        for (var node : nodes) {
            network.attach(node, channel, Inbox.ofDatagrams((peer, ping) -> {
                if (received.incrementAndGet() < MESSAGES) {
                    network.send(node, peer, channel, ping);
                }
            }));
        }
        network.send(nodes.get(0), nodes.get(1), channel, new Ping(100));
        long events = 0;
        while (queue.runNext()) {
            events++;
        }

        assertThat(received).hasValue(MESSAGES);
        return new Counts(events, events);
    }
}
