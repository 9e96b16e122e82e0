package io.ringsim.host.cql;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The supervision of a node's CQL server, with fake servers. */
class CqlListenerTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final InetSocketAddress ADDRESS = InetSocketAddress.createUnresolved("127.0.0.1", 9042);
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Listens, and fails after a second. */
    private static Behavior<?> failing(ActorRef<CqlServer.BindStatus> opened) {
        return Behaviors.<Duration>withTimers(timers -> {
            opened.tell(new CqlServer.Listening(ADDRESS, () -> 0));
            timers.startSingleTimer(SECOND, SECOND);
            return Behaviors.receiveMessage(now -> {
                throw new IllegalStateException("a bug");
            });
        });
    }

    private static Behavior<?> listening(ActorRef<CqlServer.BindStatus> opened) {
        opened.tell(new CqlServer.Listening(ADDRESS, () -> 0));
        return Behaviors.empty();
    }

    private static Behavior<?> closed(ActorRef<CqlServer.BindStatus> opened) {
        opened.tell(new CqlServer.Closed(true, "taken"));
        return Behaviors.stopped();
    }

    private interface Server {
        Behavior<?> start(ActorRef<CqlServer.BindStatus> opened);
    }

    /** Returns the states that the host receives from a listener that starts these servers in turn. */
    private static List<Optional<String>> reported(Iterator<Server> servers, Duration within) {
        return reported(servers, new CqlListener.Start(false, false), within);
    }

    private static List<Optional<String>> reported(Iterator<Server> servers, CqlListener.Start start, Duration within) {
        var reported = new ArrayList<Optional<String>>();
        try (var simulation = Simulation.seeded(1)) {
            simulation.start("host", Behaviors.<CqlListener.ListenerState>setup(context -> {
                context.spawnAnonymous(CqlListener.create(
                        NODE, ADDRESS, start, opened -> servers.next().start(opened), context.getSelf()));
                return Behaviors.receiveMessage(tried -> {
                    reported.add(tried.problem());
                    return Behaviors.same();
                });
            }));
            simulation.runFor(within);
        }
        return reported;
    }

    @Test
    void aServerThatFailsIsStartedAgainAfterAPause() {
        List<Server> servers = List.of(CqlListenerTest::failing, CqlListenerTest::listening);

        assertThat(reported(servers.iterator(), SECOND.multipliedBy(3)))
                .containsExactly(
                        Optional.of("its CQL server is starting"),
                        Optional.empty(),
                        Optional.of("its CQL server failed: java.lang.IllegalStateException: a bug"));
        assertThat(reported(servers.iterator(), Duration.ofMinutes(1)))
                .hasSize(4)
                .endsWith(Optional.empty());
    }

    @Test
    void aRestartedNodeWaitsForItsOwnPortWithoutReportingAProblem() {
        List<Server> servers = List.of(CqlListenerTest::closed, CqlListenerTest::closed, CqlListenerTest::listening);

        assertThat(reported(servers.iterator(), new CqlListener.Start(true, true), SECOND))
                .containsExactly(Optional.of("its CQL server is starting"), Optional.empty());
    }

    @Tag("full")
    @Test
    void aPortThatIsTakenIsTriedAgain() {
        List<Server> servers = List.of(CqlListenerTest::closed, CqlListenerTest::closed, CqlListenerTest::listening);

        assertThat(reported(servers.iterator(), Duration.ofMinutes(1)))
                .contains(Optional.of("clients cannot reach it at 127.0.0.1/<unresolved>:9042: taken"))
                .hasSize(4)
                .endsWith(Optional.empty());
    }
}
