package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.host.HostActor.CancellationEnded;
import io.ringsim.host.RingHost.CancelJoin;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.RingHost.Operate;
import io.ringsim.host.topology.HostJoin;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates, runs and cancels the joins of a host's new nodes. Runs on the {@link HostActor}.
 *
 * <p>A {@link HostJoin} actor joins the new nodes one at a time, because only one range movement may be in progress
 * ({@code cassandra.consistent.rangemovement}).
 */
final class NodeJoins {
    record JoinAttempted(HostJoin.JoinResult result) implements Command {}

    /** Valid node names, also used for actors and directories. The final digit avoids clashes with other child actors. */
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,126}\\d");

    /** Control characters and unpaired surrogates, which the file of added nodes cannot store. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    private final HostComponents host;
    private final ActorContext<Command> context;
    private final HostSettings settings;
    private final NodeStartup startup;
    private final HostedNodes nodes;
    private final NodeLauncher launcher;
    private final NodeOperations operations;

    /** The actor that joins the new nodes, or null if none is running. */
    private @Nullable ActorRef<HostJoin.Command> joinActor;

    NodeJoins(HostComponents host, NodeLauncher launcher, NodeOperations operations) {
        this.host = host;
        this.context = host.context();
        this.settings = host.settings();
        this.startup = host.startup();
        this.nodes = host.nodes();
        this.launcher = launcher;
        this.operations = operations;
    }

    /**
     * Starts a {@link HostJoin} for the new nodes, provided that none is running and all nodes have loaded their
     * records from disk and know their racks.
     */
    void maybeStart() {
        if (joinActor != null || !nodes.allRecordsLoaded() || nodes.anyState(startup.racks()::isUndecided)) {
            return;
        }
        var candidates = nodes.takeNewNodes(startup::joinRequestOf);
        if (candidates.isEmpty()) {
            return;
        }

        var owner = context.messageAdapter(HostJoin.JoinResult.class, JoinAttempted::new);
        var observer = host.following()
                .map(rules -> new ClusterObserver(
                        context.getSystem(), settings, rules, host.layer().hosts(), startup::locationOf));
        var setup = new HostJoin.Setup(
                settings.joining().retry(), observer.map(cluster -> cluster::observe), host.isEmbedded(), owner);
        joinActor = context.spawn(HostJoin.create(candidates, setup), "ring-join");
        context.watch(joinActor);
    }

    /** Stops the {@link HostJoin} if one is running. */
    void maybeStop() {
        if (joinActor != null) {
            context.stop(joinActor);
        }
    }

    boolean isJoinActor(ActorRef<?> actor) {
        return joinActor != null && joinActor.path().equals(actor.path());
    }

    void onJoinActorStopped() {
        joinActor = null;
    }

    /** Runs a bootstrap, a join or a replacement. Creates the node first, if the host does not have it. */
    void run(JoinRequest request, ActorRef<? super Operation.Outcome> replyTo) {
        var node = request.node();
        var refusal = rejectionReason(request);
        if (refusal.isPresent()) {
            replyTo.tell(new Operation.Refused(refusal.get()));
            return;
        }
        if (!nodes.has(node)) {
            try {
                startup.add(request);
            } catch (IOException failed) {
                replyTo.tell(new Operation.Refused("cannot write to the data directory: " + failed.getMessage()));
                return;
            }
            nodes.add(node);
            launcher.start(node);
        } else if (nodes.canRetryAddition(node)) {
            nodes.setProblem(node, Optional.empty());
        }
        operations.run(new Operate(request, replyTo), /* isScheduled= */ false);
    }

    /** Returns why a running host refuses a request to join a node, or empty if it accepts the request. */
    private Optional<String> rejectionReason(JoinRequest request) {
        var node = request.node();
        var partitioner = settings.ring().partitioner();
        if (!request.tokens().stream().allMatch(partitioner::owns)) {
            return Optional.of("the tokens of " + node + " are not those of the ring's " + partitioner.name());
        } else if (UNPRINTABLE.matcher(request.location().toString()).find()) {
            return Optional.of("the datacenter and rack of " + node + " must consist of printable characters");
        } else if (nodes.has(node)) {
            // After a restart, the node would continue with the kind of request that the host has stored.
            return startup.addedRequestOf(node)
                    .filter(first -> first.kind() != request.kind())
                    .map(first -> node + " was created for a " + first.name() + "; repeat that, or use another name");
        } else if (host.following().isPresent()) {
            return Optional.of("follow-cluster needs one node per member; start another member instead");
        } else if (isNameInUse(node)) {
            return Optional.of("the ring already has a node " + node + "; use another name");
        } else if (!NODE_NAME.matcher(node.value()).matches()) {
            return Optional.of("the name " + node
                    + " must consist of letters, digits, '.', '_' and '-', at most 128, and end in a number");
        } else if (host.cqlPorts().isPortOutOfRange(node)) {
            return Optional.of("the number of " + node + " is too large for a CQL port");
        }
        return Optional.empty();
    }

    private boolean isNameInUse(NodeId node) {
        return nodes.ringView().filter(view -> view.knows(node)).isPresent()
                || host.layer().endpoints().stream()
                        .anyMatch(endpoint -> endpoint.node().equals(node)
                                && !endpoint.status().hasLeft());
    }

    /** Reports the failed join of a node that a caller has added. The host does not retry such a join. */
    void maybeReportFailedAddition(NodeId node, Request request, Operation.Outcome outcome) {
        if (outcome instanceof Operation.Failed failed && nodes.canRetryAddition(node)) {
            var problem = "its " + request.name()
                    + " failed, and may block other joins until it is requested again or cancelled: " + failed.reason();
            context.getLog().warn("{}: {}", node, problem);
            nodes.setProblem(node, Optional.of(problem));
        }
    }

    /** Starts to cancel the join of a node, or refuses the command. The caller receives the outcome. */
    void cancel(CancelJoin command) {
        var refusal = nodes.beginCancellation(command.node());
        if (refusal.isPresent()) {
            command.replyTo().tell(new Operation.Refused(refusal.get()));
            return;
        }
        var self = context.getSelf();
        var delay = settings.tuning().operations().ringDelay();
        context.spawnAnonymous(JoinCancellation.create(new JoinCancellation.Setup(
                command.node(),
                self,
                host.layer(),
                host.wiring(),
                delay,
                outcome -> self.tell(new CancellationEnded(command, outcome)))));
    }

    void onCancellationEnded(CancellationEnded ended) {
        nodes.endCancellation(ended.command().node());
        ended.command().replyTo().tell(ended.outcome());
    }
}
