package io.ringsim.process;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Node;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Probes;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.RateGauge;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.streaming.SessionRecorder;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.Streamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives checks and traces access to the states, stream sessions, probes and assertions of the running nodes. */
public final class NodeProbes {
    /** The replies of the running nodes about the resources that they hold. */
    public record OpenResources(
            SortedMap<NodeId, Maintenance.OpenResources> ofStores, SortedMap<NodeId, Streamer.Sessions> ofStreamers) {}

    /** The two subsystems of a running node that are checked for resource leaks. */
    private record ResourceHolders(ActorRef<LocalStore.Command> store, ActorRef<RangeStreamer.Command> streamer) {}

    private final RunningRing ring;
    private final SortedMap<NodeId, ResourceHolders> holders = new TreeMap<>();
    private final SortedMap<NodeId, RateGauge> rateGauges = new TreeMap<>();

    /** The state of each node whose process has loaded it. */
    private final SortedMap<NodeId, Supplier<Node.State>> states = new TreeMap<>();

    /** The observers of the stream sessions of all nodes. */
    private final List<Consumer<SessionStep>> sessionObservers = new ArrayList<>();

    private final List<Consumer<SessionMessage>> messageObservers = new ArrayList<>();

    private BiConsumer<Probe, Optional<NodeId>> onProbe = (probe, node) -> {};
    private Consumer<Assertion> onEvaluated = assertion -> {};
    private BiConsumer<AssertionFailedException, Optional<NodeId>> onFailed = (failure, node) -> {};
    private boolean hasAssertionFailed;
    private Optional<Consumer<Duration>> pendingInspection = Optional.empty();

    /** The observers of all nodes' states, which receive the node whose state has changed. */
    private final List<Consumer<NodeId>> stateObservers = new ArrayList<>();

    NodeProbes(RunningRing ring) {
        this.ring = ring;
    }

    void expose(NodeId node, ExposedState state) {
        states.put(node, state);
        state.onChange(() -> stateObservers.forEach(observer -> observer.accept(node)));
    }

    Optional<Node.State> stateOf(NodeId node) {
        return Optional.ofNullable(states.get(node)).map(Supplier::get);
    }

    void observeStateChanges(Consumer<NodeId> observer) {
        stateObservers.add(observer);
    }

    ActorRef<RangeStreamer.Command> spawnStreamer(ActorContext<?> node, Streamer.Setup setup) {
        Consumer<SessionMessage> onMessage = message -> messageObservers.forEach(observer -> observer.accept(message));
        var observedSetup = setup.withMessages(setup.messages().andThen(onMessage))
                .withRateLimit(setup.rateLimit().andThen(gauge -> rateGauges.put(setup.self(), gauge)));
        var streamer = node.spawn(Streamer.create(observedSetup, this::onStep), "streamer");
        holders.put(setup.self(), new ResourceHolders(setup.store(), streamer));
        return streamer;
    }

    private void onStep(SessionStep step, SessionRecorder recorder) {
        ring.streams().onStep(step, recorder);
        sessionObservers.forEach(observer -> observer.accept(step));
    }

    /** Returns the {@link RateGauge#timeBelowThrottle} of a node, or zero if it is not running. */
    public Duration timeBelowThrottle(NodeId node) {
        var gauge = rateGauges.get(node);
        return gauge == null ? Duration.ZERO : gauge.timeBelowThrottle();
    }

    void onNodeStopped(NodeId node) {
        rateGauges.remove(node);
        holders.remove(node);
        states.remove(node);
    }

    /** Asks the running nodes that are not paused for their open resources, without advancing virtual time. */
    OpenResources queryOpenResources() {
        var open = new OpenResources(new TreeMap<>(), new TreeMap<>());
        var queried = new TreeMap<>(holders);
        queried.keySet().removeIf(node -> ring.node(node).isPaused());
        queried.forEach((node, actors) -> {
            ring.ask(
                    Maintenance.OpenResources.class,
                    replyTo -> actors.store().tell(new Maintenance.GetOpenResources(replyTo)),
                    reply -> open.ofStores().put(node, reply));
            ring.ask(
                    Streamer.Sessions.class,
                    replyTo -> actors.streamer().tell(new Streamer.GetSessions(replyTo)),
                    reply -> open.ofStreamers().put(node, reply));
        });
        ring.awaitReplies(() -> open.ofStores().size() + open.ofStreamers().size() == 2 * queried.size());
        return open;
    }

    /** Passes the state changes of both ends of all later stream sessions to an observer, which must not run the ring. */
    public void observeSessions(Consumer<SessionStep> observer) {
        sessionObservers.add(observer);
    }

    /** Passes the later messages of all stream sessions to an observer, which must not run the ring. */
    public void observeMessages(Consumer<SessionMessage> observer) {
        messageObservers.add(observer);
    }

    /**
     * Adds an observer of the probes that the nodes reach. It must not run the ring.
     *
     * @param observer receives the probe and its node, which is empty for code that belongs to no node
     */
    public void observeProbes(BiConsumer<Probe, Optional<NodeId>> observer) {
        onProbe = onProbe.andThen(observer);
        Probes.observe(ring.simulation(), this::onReached);
    }

    /**
     * Sets the observers of the assertions. They must not run the ring.
     *
     * @param evaluationObserver receives each assertion that is evaluated
     * @param failureObserver receives each failure and its node, which is empty for code that belongs to no node
     */
    public void observeAssertions(
            Consumer<Assertion> evaluationObserver,
            BiConsumer<AssertionFailedException, Optional<NodeId>> failureObserver) {
        onEvaluated = evaluationObserver;
        onFailed = failureObserver;
        Probes.observe(ring.simulation(), this::onReached);
    }

    /**
     * Runs the start or the shutdown of the ring. If an assertion has failed, a later exception is only a consequence of
     * that failure and is suppressed, because the failure observer has already received the cause.
     */
    void runIgnoringFollowUpFailures(Runnable transition) {
        try {
            transition.run();
        } catch (RuntimeException failure) {
            if (!hasAssertionFailed || failure instanceof CancellationException) {
                throw failure;
            }
        }
    }

    private void onReached(Object event, Optional<ActorPath> actor) {
        if (event instanceof Assertion assertion) {
            onEvaluated.accept(assertion);
        } else if (event instanceof AssertionFailedException failure) {
            hasAssertionFailed = true;
            onFailed.accept(failure, actor.flatMap(ring.deployment()::nodeOf));
        } else {
            onProbe.accept((Probe) event, actor.flatMap(ring.deployment()::nodeOf));
        }
    }

    /**
     * Runs an inspection once, without changing the run. The inspection runs after all events up to the given time, or
     * when the ring is closed, whichever comes first.
     * Replaces any earlier inspection.
     *
     * @param time the ring's virtual time, or empty for the end; a time in the past means now
     * @param inspector receives the actual time; it must not send messages or advance the simulation
     */
    public void inspectAt(Optional<Duration> time, Consumer<Duration> inspector) {
        pendingInspection = Optional.of(inspector);
        if (time.isPresent()) {
            var at = time.get().compareTo(ring.now()) < 0 ? ring.now() : time.get();
            var onClock = ring.simulation().now().minus(ring.now()).plus(at);
            ring.simulation().clock().beforePassing(onClock.toNanos(), () -> inspect(at));
        }
    }

    private void inspect(Duration at) {
        var inspection = pendingInspection;
        pendingInspection = Optional.empty();
        inspection.ifPresent(inspector -> inspector.accept(at));
    }

    void close() {
        inspect(ring.now());
        sessionObservers.clear(); // closing fails the open sessions, which is not part of the run
        messageObservers.clear();
    }
}
