package io.ringsim.membership;

import akka.Done;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.gossip.SnapshotFeed;
import io.ringsim.gossip.cluster.ClusterLayerSettings;
import io.ringsim.gossip.cluster.NodeClaims;
import io.ringsim.gossip.cluster.NodeClaims.Claim;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The actor behind {@link RingMembership}. It runs one request at a time: it reads the node's claim from the other
 * hosts, decides whether the request is allowed, and writes the change. Between requests, it checks whether another
 * host has removed or taken over a node that joined here.
 */
final class LocalNodes extends AbstractBehavior<LocalNodes.Command> {
    private static final Duration WARN_AFTER = Duration.ofSeconds(10);

    sealed interface Command extends DeadLetterSuppression {}

    sealed interface Request extends Command {}

    record AwaitReady(CompletableFuture<Done> reply) implements Request {}

    record Join(TokenRing.Member member, CompletableFuture<Done> reply) implements Request {}

    record Leave(NodeId node, CompletableFuture<Done> reply) implements Request {}

    record Remove(NodeId node, CompletableFuture<Done> reply) implements Request {}

    /** Completes the earlier requests if the ring is known, marks the local nodes down, and stops. */
    record Shutdown() implements Request {}

    private record LayerEvent(NodeClaims.Event event) implements Command {}

    private record WarningDue() implements Command {}

    private final SnapshotFeed<RingSnapshot> feed;
    private final Replies replies;
    private final CompletableFuture<Done> stopped;
    private final NodeClaims claims;
    private final SortedMap<NodeId, TokenRing.Member> joinedNodes = new TreeMap<>();
    private final Queue<Request> waitingRequests = new ArrayDeque<>();

    /**
     * The action to run on completion of each outstanding call of {@link #claims}. Every call must add exactly one, since
     * {@link NodeClaims.Completed} does not identify its call. Calls overlap only if their actions do
     * nothing, so the order of their completions does not matter.
     */
    private final Queue<Runnable> continuations = new ArrayDeque<>();

    private boolean isReady;
    private boolean isStopping;

    static Behavior<Command> create(SnapshotFeed<RingSnapshot> feed, Replies replies, CompletableFuture<Done> stopped) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new WarningDue(), WARN_AFTER);
            return Behaviors.setup(context -> new LocalNodes(context, feed, replies, stopped));
        });
    }

    private LocalNodes(
            ActorContext<Command> context,
            SnapshotFeed<RingSnapshot> feed,
            Replies replies,
            CompletableFuture<Done> stopped) {
        super(context);
        context.setLoggerName("io.ringsim.membership.RingMembership");
        this.feed = feed;
        this.replies = replies;
        this.stopped = stopped;
        this.claims = new NodeClaims(
                context,
                ClusterLayerSettings.defaults().withName("membership"),
                context.messageAdapter(NodeClaims.Event.class, LayerEvent::new));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Shutdown.class, shutdown -> !isReady, shutdown -> Behaviors.stopped())
                .onMessage(Request.class, this::onRequest)
                .onMessage(LayerEvent.class, layer -> onLayerEvent(layer.event()))
                .onMessage(WarningDue.class, due -> onWarningDue())
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<Command> onRequest(Request request) {
        waitingRequests.add(request);
        return proceed();
    }

    private Behavior<Command> onLayerEvent(NodeClaims.Event event) {
        if (event instanceof NodeClaims.View view) {
            feed.publish(feed.latest().next(view.nodes()));
            isReady = true;
        } else if (event instanceof NodeClaims.Completed) {
            continuations.remove().run();
        }
        return proceed();
    }

    private Behavior<Command> onWarningDue() {
        if (!isReady) {
            getContext()
                    .getLog()
                    .warn(
                            "RingMembership is waiting for {} to join an Akka cluster and read the ring: check akka.cluster.seed-nodes",
                            getContext().getSystem().address());
        }
        return this;
    }

    private Behavior<Command> onPostStop() {
        replies.close();
        feed.close();
        stopped.complete(Done.done());
        return this;
    }

    /**
     * Reconciles the joined nodes and starts waiting requests, as long as no call of {@link #claims} is outstanding.
     * Stops the actor once a shutdown has completed.
     */
    private Behavior<Command> proceed() {
        if (isIdle()) {
            List.copyOf(joinedNodes.values()).forEach(this::reconcile);
        }
        while (isIdle() && !waitingRequests.isEmpty()) {
            start(waitingRequests.remove());
        }
        return isStopping && continuations.isEmpty() ? Behaviors.stopped() : this;
    }

    private boolean isIdle() {
        return isReady && !isStopping && continuations.isEmpty();
    }

    private void start(Request request) {
        if (request instanceof AwaitReady ready) {
            replies.succeed(ready.reply());
        } else if (request instanceof Join join) {
            claims.refresh(join.member().node());
            continuations.add(() -> join(join));
        } else if (request instanceof Leave leave) {
            claims.refresh(leave.node());
            continuations.add(() -> leave(leave));
        } else if (request instanceof Remove remove) {
            claims.refresh(remove.node());
            continuations.add(() -> remove(remove));
        } else if (request instanceof Shutdown) {
            isStopping = true;
            for (var node : joinedNodes.keySet()) {
                claims.stop(node);
                continuations.add(() -> {});
            }
        }
    }

    private void join(Join join) {
        if (upClaim(join.member().node()).isPresent()) {
            completeJoin(join);
        } else {
            claims.claim(join.member());
            continuations.add(() -> completeJoin(join));
        }
    }

    private void completeJoin(Join join) {
        var node = join.member().node();
        var claim = upClaim(node).orElse(null);
        if (claim == null) {
            // The claim lost against a newer state of a node that is down. The next claim supersedes that state.
            join(join);
        } else if (!claim.isLocal()) {
            replies.fail(
                    join.reply(),
                    "cannot join " + node + ": a node with that name is up on " + claim.host()
                            + "; choose another name, or call leave there first");
        } else if (!claim.member().equals(join.member())) {
            replies.fail(
                    join.reply(),
                    "cannot join " + node + ": it already runs here with "
                            + claim.member().tokens().size() + " tokens in "
                            + claim.member().location() + "; call leave first");
        } else {
            joinedNodes.put(node, join.member());
            replies.succeed(join.reply());
        }
    }

    private void leave(Leave leave) {
        var node = leave.node();
        var claim = feed.latest().claim(node);
        if (claim.isPresent() && !claim.get().isLocal()) {
            replies.fail(
                    leave.reply(),
                    node + " cannot leave from this actor system: it joined on "
                            + claim.get().host() + "; call leave there, or remove once it is down");
        } else if (joinedNodes.remove(node) == null) {
            replies.fail(
                    leave.reply(),
                    node + " cannot leave: it is not in the ring; the local nodes are " + joinedNodes.keySet());
        } else {
            claims.evict(node);
            continuations.add(() -> replies.succeed(leave.reply()));
        }
    }

    private void remove(Remove remove) {
        var node = remove.node();
        var claim = feed.latest().claim(node);
        if (claim.isEmpty()) {
            replies.fail(remove.reply(), "cannot remove " + node + ": it is not in the ring " + feed.latest());
        } else if (claim.get().isUp()) {
            replies.fail(
                    remove.reply(),
                    "cannot remove " + node + ": it is up on " + claim.get().host() + "; call leave there");
        } else {
            claims.evict(node);
            continuations.add(() -> replies.succeed(remove.reply()));
        }
    }

    /** Handles the changes that other hosts made to a local node while this host was unreachable. */
    private void reconcile(TokenRing.Member member) {
        var runningClaim = feed.latest().claim(member.node()).filter(Claim::isRunning);
        if (runningClaim.isEmpty()) {
            getContext()
                    .getLog()
                    .info("{} was removed or stopped by another host, but runs here: it joins again", member.node());
            claims.claim(member);
            continuations.add(() -> {});
        } else if (!runningClaim.get().isLocal()) {
            joinedNodes.remove(member.node());
            getContext()
                    .getLog()
                    .warn(
                            "{} no longer runs here, because {} joined with the same name",
                            member.node(),
                            runningClaim.get().host());
        }
    }

    private Optional<Claim> upClaim(NodeId node) {
        return feed.latest().claim(node).filter(Claim::isUp);
    }
}
