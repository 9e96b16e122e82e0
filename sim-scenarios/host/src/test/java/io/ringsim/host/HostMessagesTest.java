package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host under an actor of the application, which uses only its messages. */
@Tag("agent")
class HostMessagesTest {
    private static final Location HERE = new Location("dc1", "r1");
    private static final NodeId THIRD = new NodeId("shop-3");

    private final Members members = new Members();
    private final ActorSystem<Void> system = members.start("""
            ringsim.host { nodes = 3, datacenter = dc1, rack = r1, stream-throughput-outbound = 16KiB/s }
            ringsim.host { ring-delay = 1s, replace-delay = 1s }
            """);
    private final List<List<Outcome>> mailboxes = new ArrayList<>();
    private int actors;
    private ChildHost host = spawn(RingHost.create(HostSettings.create(system)));

    /** A host and its parent, which stops the host when it receives a message. */
    private record ChildHost(ActorRef<RingHost.Command> ref, ActorRef<String> parent) {
        void stop() {
            parent.tell("stop");
        }
    }

    @AfterEach
    void everyCommandHasReceivedExactlyOneReply() {
        members.runFor(5);
        assertThat(mailboxes).allSatisfy(replies -> assertThat(replies).hasSize(1));
        members.close();
    }

    @Test
    void anOperationRightAfterTheSpawnWaitsForTheStartAndCreatesItsNode() {
        assertThat(run(Bootstrap.of("shop-4", HERE, 4))).isInstanceOf(Completed.class);

        assertThat(ring().tokensOf(new NodeId("shop-4"))).hasSize(4);
    }

    @Test
    void anActorLearnsWhenTheHostIsReadyAndWatchesItsNodes() {
        assertThat(members.await(send(RingHost.AwaitReady::new))).isInstanceOf(Completed.class);
        assertThat(Ring.get(system).notReadyReason()).isEmpty();
        var nodes = state().actors();
        var terminated = new ArrayList<ActorRef<?>>();
        start(Behaviors.setup(context -> {
            nodes.values().forEach(context::watch);
            return Behaviors.receive(Object.class)
                    .onSignal(Terminated.class, signal -> {
                        terminated.add(signal.getRef());
                        return Behaviors.same();
                    })
                    .build();
        }));

        members.await(send(replyTo -> new RingHost.CrashNode("shop-3", replyTo)));
        members.runFor(1);

        assertThat(nodes).hasSize(3);
        assertThat(terminated).containsExactly(nodes.get(THIRD));
    }

    @Tag("full")
    @Test
    void newNodesReplaceJoinAndBootstrap() {
        writeRows();
        members.await(send(replyTo -> new RingHost.CrashNode("shop-3", replyTo)));

        assertThat(run(Replace.of("shop-6", "shop-3", HERE))).isInstanceOf(Completed.class);
        assertThat(members.all(orders(system).scan(ALL), system)).hasSize(100);
        assertThat(run(Join.of("shop-5", HERE, 16)).sessions()).isEmpty();
        assertThat(run(Bootstrap.of("shop-4", HERE, 16)).sessions()).isNotEmpty();
        assertThat(ring().nodes())
                .extracting(NodeId::value)
                .containsExactlyInAnyOrder("shop-1", "shop-2", "shop-4", "shop-5", "shop-6");
    }

    @Tag("full")
    @Test
    void anInterruptedReplacementWaitsForItsRequestAfterARestartOfItsHost() {
        writeRows();
        var tokens = ring().tokensOf(THIRD);
        members.await(send(replyTo -> new RingHost.CrashNode("shop-3", replyTo)));
        var replacement = operate(Replace.of("shop-6", "shop-3", HERE));
        members.runFor(10);
        host.stop();
        assertThat(members.await(replacement)).isInstanceOf(Failed.class);

        host = spawn(RingHost.create(HostSettings.create(system)));
        assertThat(members.await(send(RingHost.AwaitReady::new))).isInstanceOf(Completed.class);
        members.await(send(replyTo -> new RingHost.CrashNode("shop-3", replyTo)));
        members.runFor(120);
        assertThat(ring().nodes()).hasSize(3).contains(THIRD);

        assertThat(run(Replace.of("shop-6", "shop-3", HERE))).isInstanceOf(Completed.class);
        assertThat(ring().tokensOf(new NodeId("shop-6"))).isEqualTo(tokens);
    }

    @Test
    void aRefusedNodeAcceptsOtherTokensButNoOtherLocationOrKindOfRequest() {
        members.await(send(RingHost.AwaitReady::new));
        assertThat(run(Bootstrap.of("shop-4", HERE, ring().tokensOf(THIRD)))).isInstanceOf(Refused.class);
        assertThat(run(Bootstrap.of("shop-4", new Location("dc1", "r2"), 2)).reason())
                .contains("is located in dc1:r1");
        assertThat(run(Join.of("shop-4", HERE, 2)).reason()).contains("was created for a bootstrap");

        assertThat(run(Bootstrap.of("shop-4", HERE, 2))).isInstanceOf(Completed.class);
        assertThat(ring().tokensOf(new NodeId("shop-4"))).hasSize(2);
    }

    @Tag("full")
    @Test
    void aRefusedReplacementDoesNotResumeWhenItsNodeRestarts() {
        assertThat(run(Replace.of("shop-4", "shop-3", HERE))).isInstanceOf(Refused.class);
        members.await(send(replyTo -> new RingHost.StopNode("shop-4", replyTo)));

        var started = members.await(send(replyTo -> new RingHost.StartNode("shop-4", replyTo)));
        members.await(send(replyTo -> new RingHost.CrashNode("shop-3", replyTo)));
        members.runFor(60);

        assertThat(started.reason()).contains("request the replacement again");
        assertThat(ring().nodes()).contains(THIRD);
    }

    @Test
    void anInvalidRequestIsRefusedAndCreatesNoNode() {
        var token = Partitioner.BYTE_ORDERED.parse("ab");
        var requests = List.of(
                Bootstrap.of("shop-4", HERE, List.of(token)),
                Bootstrap.of("shop-4", new Location("dc1", "r1\n"), 4),
                Bootstrap.of("shop-4", new Location("dc1", "r" + Character.MIN_SURROGATE), 4),
                Join.of("x".repeat(300) + "-1", HERE, 4),
                Move.of("shop-1", token),
                Repair.of("shop-1").withRange(new TokenRange(token, Partitioner.BYTE_ORDERED.parse("cd"))),
                Alter.of("shop-1", -1));

        assertThat(requests).allSatisfy(request -> assertThat(run(request)).isInstanceOf(Refused.class));
        assertThat(state().nodes()).hasSize(3);
    }

    @Test
    void aDrainedHostRefusesToWaitForItsReadiness() {
        members.await(send(RingHost.AwaitReady::new));
        assertThat(members.await(send(RingHost.Drain::new))).isInstanceOf(Completed.class);

        assertThat(members.await(send(RingHost.AwaitReady::new))).isInstanceOf(Refused.class);
    }

    @Tag("full")
    @Test
    void aHostThatStopsFailsTheRunningOperation() {
        writeRows();
        var decommission = operate(Decommission.of("shop-1").withForce());
        var bootstrap = operate(Bootstrap.of("shop-4", HERE, 16));
        members.runFor(1);

        host.stop();

        assertThat(members.await(decommission)).isInstanceOf(Failed.class);
        assertThat(members.await(bootstrap)).isInstanceOf(Failed.class);
    }

    @Test
    void aHostThatStopsDuringItsStartFailsTheWaitingCommands() {
        var ready = send(RingHost.AwaitReady::new);
        var cleanup = operate(Cleanup.of("shop-1"));
        members.simulation.runFor(Duration.ZERO);

        host.stop();

        assertThat(members.await(ready)).isEqualTo(OutcomeReplies.HOST_STOPPED);
        assertThat(members.await(cleanup)).isEqualTo(OutcomeReplies.HOST_STOPPED);
    }

    @Test
    void aHostThatHasStoppedStillReplies() {
        host.stop();
        members.runFor(1);

        List<Function<ActorRef<Outcome>, RingHost.Command>> commands = List.of(
                replyTo -> new RingHost.Operate(Cleanup.of("shop-1"), replyTo),
                replyTo -> new RingHost.StopNode("shop-3", replyTo),
                replyTo -> new RingHost.CrashNode("shop-3", replyTo),
                replyTo -> new RingHost.StartNode("shop-3", replyTo),
                replyTo -> new RingHost.CancelJoin("shop-3", replyTo),
                RingHost.AwaitReady::new,
                RingHost.ForceRemoval::new,
                RingHost.Init::new,
                RingHost.Drain::new);
        for (var command : commands) {
            assertThat(members.await(send(command))).isEqualTo(OutcomeReplies.HOST_STOPPED);
        }
    }

    @Test
    void aSecondHostFailsWithTheReasonAndTheFirstContinues() {
        members.await(send(RingHost.AwaitReady::new));
        var first = host;
        var second = RingHost.create(HostSettings.create(system).withNodes("other", 1));
        host = spawn(
                Behaviors.supervise(second).onFailure(SupervisorStrategy.stop().withLoggingEnabled(false)));

        var ready = send(RingHost.AwaitReady::new);
        assertThat(run(Cleanup.of("other-1")).reason()).contains("already runs the host shop");
        assertThat(members.await(ready).reason()).contains("already runs the host shop");

        host = first;
        assertThat(members.await(send(RingHost.AwaitReady::new))).isInstanceOf(Completed.class);
        assertThat(state().nodes()).allMatch(node -> node.mode() == Mode.NORMAL);
    }

    @Test
    void initFailsBesideASpawnedHost() {
        members.await(send(RingHost.AwaitReady::new));

        members.assertFails(Ring.get(system).init().whenTerminated(), RingException.Kind.FAILED, "already runs");
    }

    private ChildHost spawn(Behavior<RingHost.Command> behavior) {
        var child = new CompletableFuture<ActorRef<RingHost.Command>>();
        ActorRef<String> parent = start(Behaviors.setup(context -> {
            child.complete(context.spawn(behavior, "ring"));
            return Behaviors.receiveMessage(stop -> Behaviors.stopped());
        }));
        return new ChildHost(members.await(child), parent);
    }

    private <T> ActorRef<T> start(Behavior<T> behavior) {
        return system.systemActorOf(behavior, "application-" + ++actors, Props.empty());
    }

    /** Sends a command, with a reply address that keeps all replies. */
    private CompletionStage<Outcome> send(Function<ActorRef<Outcome>, RingHost.Command> command) {
        var replies = new ArrayList<Outcome>();
        mailboxes.add(replies);
        var first = new CompletableFuture<Outcome>();
        host.ref().tell(command.apply(start(Behaviors.receiveMessage(outcome -> {
            replies.add(outcome);
            first.complete(outcome);
            return Behaviors.same();
        }))));
        return first;
    }

    private CompletionStage<Outcome> operate(Request request) {
        return send(replyTo -> new RingHost.Operate(request, replyTo));
    }

    private Outcome run(Request request) {
        return members.await(operate(request));
    }

    private RingHost.State state() {
        return members.await(AskPattern.<RingHost.Command, RingHost.State>ask(
                host.ref(), RingHost.GetState::new, Duration.ofSeconds(5), system.scheduler()));
    }

    private TokenRing ring() {
        var node = state().actors().values().iterator().next();
        return members.await(AskPattern.<Node.Command, Node.State>ask(
                        node, Node.GetState::new, Duration.ofSeconds(5), system.scheduler()))
                .ring();
    }

    /** Writes enough for a throttled stream to take many seconds. */
    private void writeRows() {
        IntStream.range(0, 100).forEach(i -> members.await(orders(system).put("key " + i, Members.noise(i), ALL)));
    }
}
