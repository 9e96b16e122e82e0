package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.check.exemption.Rule;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.Network;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Subsystems;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.verdict.Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants failures of stream sessions just inside and just outside the rules that excuse them. */
class FailedStreamsTest {
    private static final String RING = """
        ringsim: 1
        profile: "4.1"
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
        keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 50, row: 100B } } } }
        model: { stream_throughput_outbound: 100B/s }
        """;

    /** The sessions of the rebuild open at 20 s, and would take more than 15 s. */
    private static final String REBUILD = RING + """
        expect: [ { operation: rebuild n3, outcome: failed } ]
        timeline:
          - { at: 20s, do: rebuild, node: n3 }
        """;

    private static final String TABLES = """
          - { at: 1s, do: create, table: streamed, node: n1 }
          - { at: 2s, do: create, table: empty, node: n1 }
          - { at: 5s, do: write, table: streamed, node: n1, rows: 200 }
        """;

    private static final Duration GIVING_UP = Duration.ofSeconds(22);

    /** Node subsystems whose streamer cancels its plan at {@link #GIVING_UP}, without a cause. */
    private record GivingUp(Subsystems well, Supplier<Duration> clock) implements Subsystems {
        @Override
        public Network network() {
            return well.network();
        }

        @Override
        public void expose(NodeId self, ExposedState state) {
            well.expose(self, state);
        }

        @Override
        public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
            return well.spawnStore(node, self);
        }

        @Override
        public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
            return well.spawnMembership(node, self);
        }

        @Override
        public ActorRef<RangeStreamer.Command> spawnStreamer(
                ActorContext<?> node,
                Self self,
                ActorRef<LocalStore.Command> store,
                ActorRef<? super RangeStreamer.Event> watcher) {
            var streamer = well.spawnStreamer(node, self, store, watcher);
            return node.spawnAnonymous(Behaviors.<RangeStreamer.Command>receive((context, command) -> {
                if (command instanceof RangeStreamer.Stream stream) {
                    var cancel = new RangeStreamer.Cancel(stream.plan(), "a planted bug");
                    context.scheduleOnce(GIVING_UP.minus(clock.get()), streamer, cancel);
                }
                streamer.tell(command);
                return Behaviors.same();
            }));
        }
    }

    private static Scenario parse(String text, String... overrides) {
        return ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static RunResult withBug(String steps, String... overrides) {
        var listener = new RunListener() {
            private Supplier<Duration> clock = () -> Duration.ZERO;

            @Override
            public void onRing(RingInspector ring) {
                clock = ring::now;
            }
        };
        return new RingRunner(well -> new GivingUp(well, () -> listener.clock.get()))
                .run(parse(REBUILD + steps, overrides), 1, listener);
    }

    private static RunResult.InvariantRun check(RunResult run) {
        return run.invariants().stream()
                .filter(check -> check.name().equals(Check.STREAMS_FAIL_ONLY_AFTER_FAULTS.title()))
                .findFirst()
                .orElseThrow();
    }

    private static void assertExcused(RunResult run, Rule rule) {
        assertThat(run.reason()).isEmpty();
        assertThat(check(run).tolerated())
                .isNotEmpty()
                .allMatch(failure -> failure.reason().endsWith("[" + rule + "]"));
    }

    private static void assertNotExcused(RunResult run) {
        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(check(run).failsRun()).as(run.reason()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fault: partition, between: [n3, [n1, n2]]",
                "fault: delay, latency: 20ms",
                "fault: slow-disk, node: n3, factor: 2"
            })
    void aFaultExcusesASessionOnlyIfItWasActiveWhileTheSessionWasOpen(String fault) {
        assertNotExcused(withBug("  - { at: 19s, " + fault + ", for: 900ms }"));
        assertExcused(withBug("  - { at: 19s, " + fault + ", for: 1100ms }"), Rule.FAULT_DURING_STREAM);
    }

    @Test
    void onlyATimeoutAtTheThrottleIsExcusedWithoutKeepAlives() {
        var slow = parse(REBUILD, "profile=2.1", "model.streaming_socket_timeout=2s");
        var slowNetwork = parse(
                REBUILD,
                "profile=2.1",
                "model.streaming_socket_timeout=2s",
                "model.stream_throughput_outbound=1GiB/s",
                "model.network.bandwidth=100B/s");

        assertExcused(new RingRunner().run(slow, 1, RunListener.SILENT), Rule.NO_KEEP_ALIVE);
        assertNotExcused(withBug("", "profile=2.1"));
        assertNotExcused(new RingRunner().run(slowNetwork, 1, RunListener.SILENT));
    }

    @Test
    void aFaultThatBeginsAfterTheFailureDoesNotExcuseIt() {
        assertNotExcused(withBug("  - { at: 22100ms, fault: partition, between: [n3, [n1, n2]], for: 1s }"));
    }

    @Test
    void aCrashThatIsOverBeforeTheSessionOpensDoesNotExcuseIt() {
        assertNotExcused(withBug("  - { at: 1s, fault: crash, node: n3, restart_after: 1s }"));
    }

    @Tag("full")
    @Test
    void onlyAChangeOfAStreamedTableWhileTheSessionIsOpenExcusesIt() {
        var truncate = TABLES + "  - { at: %s, do: truncate, table: %s, node: n1 }";

        assertExcused(withBug(truncate.formatted("21s", "streamed")), Rule.TABLE_CHANGED_DURING_STREAM);
        assertNotExcused(withBug(truncate.formatted("21s", "empty")));
        assertNotExcused(withBug(truncate.formatted("4s", "streamed")));
        assertNotExcused(withBug(truncate.formatted("23s", "streamed")));
    }

    @Test
    void aChangedTableExcusesNoSessionInProfileRingsim() {
        assertNotExcused(withBug(TABLES + "  - { at: 21s, do: drop, table: streamed, node: n1 }", "profile=ringsim"));
    }

    /** The step has no time of its own. With this seed, a source has yet to read a file of the table. */
    @Test
    void droppingAStreamedTableFailsABootstrapAsInCassandra() {
        var scenario = parse(RING + """
            timeline:
              - { at: 1s, do: create, table: bulk, node: n1 }
              - { at: 5s, do: write, table: bulk, node: n1, rows: 200 }
              - { at: 10s, do: bootstrap, node: n4 }
              - { when: "n4 streams", do: drop, table: bulk, node: n1 }
            expect: [ { operation: bootstrap n4, outcome: failed } ]
            """);

        assertExcused(new RingRunner().run(scenario, 43, RunListener.SILENT), Rule.TABLE_CHANGED_DURING_STREAM);
    }
}
