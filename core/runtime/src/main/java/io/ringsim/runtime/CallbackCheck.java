package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.actor.typed.internal.AdaptMessage;
import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.inspect.ActorState;
import io.ringsim.runtime.inspect.Callback;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Fails a run in which a callback modifies an actor's state without synchronization. The simulation runs one thread at
 * a time, so the data race itself never shows.
 *
 * <p>A write to a field of the actor's own class is reported at once. Other {@link ActorState} may have been lent to the
 * callback, or may only collect results for the test. It is reported if two accesses are unordered, and the actor or a
 * callback also reads it. Any operation that might order two accesses is assumed to do so.
 *
 * <p>A write to a field is allowed if the field is volatile, the callback holds a lock, or the actor waits for it.
 * Static fields are not state. The check does not find:
 *
 * <ul>
 *   <li>a callback that only reads, or that holds any lock;
 *   <li>a stream operator that modifies anything but a field of the actor's class;
 *   <li>changes through an iterator, a map entry, a sublist or library code such as {@code Collections.sort}, or to
 *       collections other than the JDK's and Scala's;
 *   <li>a callback declared outside the actor's class, unless it assigns a field of the actor, or comes from the same
 *       class as a lambda in one of the actor's fields and modifies a collection in another;
 *   <li>state beyond the first 100 elements of a collection, or the first 2,000 objects of an actor.
 * </ul>
 */
@API(status = API.Status.INTERNAL)
public final class CallbackCheck {
    /** An object of an actor that a callback has modified, with its variables by field name or array index. */
    private record Shared(ActorState state, Map<Object, Variable> variables) {}

    /** The accesses to one variable. Times are values of {@link #now}. */
    private static final class Variable {
        private Object writer = this;
        private @Nullable VirtualDispatcher thread; // the writer's dispatcher, if it has one thread
        private String place = "";
        private long writtenAt = -1;
        private long usedByActorAt = -1;
        private boolean isRead;
        private boolean isReadByTask;
        private boolean hasRace;
    }

    private static final int MAX_ENTRIES = 50_000; // the history is discarded at this size
    private static final int MAX_VARIABLES = 64; // per object

    private final World world;
    private final IdentityHashMap<String, long[]> writesBySite = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Shared> shared = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Object> mapsByView = new IdentityHashMap<>();

    /** The time before which all accesses are ordered before the next access of an actor or task. */
    private final IdentityHashMap<Object, Long> acquiredAt = new IdentityHashMap<>();

    /** The time at which a task last sent a message or submitted another task. */
    private final IdentityHashMap<Object, Long> releasedAt = new IdentityHashMap<>();

    private long now;
    private boolean isTracking;
    private boolean isEnabled = true;

    CallbackCheck(World world) {
        this.world = world;
    }

    void disable() {
        isEnabled = false;
        forget();
    }

    private void forget() {
        isTracking = false;
        shared.clear();
        mapsByView.clear();
        acquiredAt.clear();
        releasedAt.clear();
    }

    /** Returns whether a callback has modified any actor's state. Until then, only writes need to be reported. */
    public boolean isTracking() {
        return isTracking;
    }

    /**
     * Returns whether to examine a write. The search for an owner is expensive, so an instruction that finds none is
     * examined at exponentially growing intervals.
     */
    public boolean isSampled(Object target, String site) {
        if (!isEnabled) {
            return false;
        }
        var writes = writesBySite.computeIfAbsent(site, first -> new long[2]);
        return Long.bitCount(++writes[isInTask() ? 1 : 0]) == 1 || (isTracking && shared.containsKey(backing(target)));
    }

    private Object backing(Object target) {
        return mapsByView.isEmpty() ? target : mapsByView.getOrDefault(target, target);
    }

    public void write(Object written, Object part, String site) {
        var target = backing(written);
        var tracked = shared.get(target);
        if (tracked != null && tracked.state.actor() == world.loop.actor()) {
            access(target, part, false);
            return;
        }
        if (isLocked() || isThreadSafe(target, part)) {
            return;
        }
        if (tracked != null && addsNothing(tracked, part)) {
            return;
        }
        var callback = Callback.current()
                .filter(code -> isInTask() || code.isRunByFuture() || (ActorState.isActor(written) && isInStream()))
                .orElse(null);
        if (callback == null) {
            return;
        }
        var state = tracked != null
                ? tracked.state
                : ActorState.find(
                                world.processes.running(),
                                cell -> cell.dispatcher() instanceof VirtualDispatcher,
                                target,
                                callback)
                        .orElse(null);
        var thread = VirtualDispatcher.confining(world.loop);
        if (state == null
                || state.actor() == world.loop.actor()
                || state.actor().dispatcher() == thread) {
            return;
        }
        if (state.object() != target) {
            target = state.object();
            mapsByView.put(written, target);
        }
        writesBySite.remove(site);
        isTracking = true;
        var variable = shared.computeIfAbsent(target, first -> new Shared(state, new LinkedHashMap<>()))
                .variables
                .computeIfAbsent(part, first -> new Variable());
        recordWrite(variable, thread, callback);
        if (ActorState.isActor(target)) {
            variable.isRead = true;
            // An actor in mid-turn may be waiting for this task.
            variable.hasRace |=
                    thread == null && !ActorState.hasSynchronizer(target) && !VirtualMailbox.isInTurn(state.actor());
        }
        judge(state, target, part, variable);
    }

    /** Returns whether a write is safe without a lock. An empty part stands for the content of a collection. */
    private static boolean isThreadSafe(Object target, Object part) {
        return part.equals("")
                ? !ActorState.isUnsafeCollection(target) && !ActorState.isMapView(target)
                : ActorState.isVolatile(target, part);
    }

    /** Records the running code as the last writer, and notes a race if an earlier access is not ordered before it. */
    private void recordWrite(Variable variable, @Nullable VirtualDispatcher thread, Callback callback) {
        var writer = running();
        long ordered = writer instanceof Turn ? acquiredAt.getOrDefault(writer, 0L) : now;
        boolean isSameThread = variable.writer == writer || (thread != null && variable.thread == thread);
        variable.hasRace |= variable.usedByActorAt > ordered || (!isSameThread && variable.writtenAt > ordered);
        variable.writer = writer;
        variable.thread = thread;
        variable.writtenAt = ++now;
        variable.place = callback.place();
    }

    /** Returns whether the running task repeats its last write, or the object has too many variables to track. */
    private boolean addsNothing(Shared tracked, Object part) {
        var variable = tracked.variables.get(part);
        return variable == null ? tracked.variables.size() >= MAX_VARIABLES : variable.writer == world.loop.turn();
    }

    public void read(Object target, Object part) {
        if (part.equals("")
                ? target.getClass().getName().startsWith("java.util.concurrent.")
                : ActorState.isVolatile(target, part)) {
            synchronize();
        } else {
            access(backing(target), part, true);
        }
    }

    private void access(Object target, Object part, boolean isRead) {
        var tracked = shared.get(target);
        var variable = tracked == null ? null : tracked.variables.get(part);
        if (tracked == null || variable == null) {
            return;
        }
        var actor = tracked.state.actor();
        if (actor == world.loop.actor()) {
            variable.hasRace |= variable.writtenAt > acquiredAt.getOrDefault(actor, 0L)
                    && variable.writtenAt > releasedAt.getOrDefault(variable.writer, 0L)
                    && !isLocked();
            variable.usedByActorAt = ++now;
            variable.isRead |= isRead;
        } else {
            variable.isReadByTask |= isInTask();
        }
        variable.isRead |= variable.isReadByTask && (tracked.state.isDirect() || variable.usedByActorAt >= 0);
        judge(tracked.state, target, part, variable);
    }

    private void judge(ActorState state, Object target, Object part, Variable variable) {
        if (variable.hasRace && variable.isRead) {
            var description = state.describe(target, part);
            disable();
            if (world.recorder != null) {
                world.recorder.event(
                        VirtualScheduler.nameOf(state.actor()),
                        "a callback at " + variable.place + " modified " + description,
                        Recorder.Mark.FAILURE);
            }
            var violation =
                    world.pendingErrors.violation("a callback at " + variable.place + " modifies the state of actor "
                            + state.actor().self().path() + ": " + description
                            + ". Callbacks of futures, streams and scheduled tasks run on other threads, concurrently with the actor and"
                            + " with each other. Send the result to the actor with pipeToSelf (classic actors: pipe), and modify"
                            + " the state when the message arrives. If the access is safe, call"
                            + " simulation.allowStateChangesInCallbacks().");
            violation.kind = "a race on " + description;
        }
    }

    /** Fails if a future's callback calls the method. Akka rejects only some such calls, and the future hides that error. */
    public void actorOnly(String method) {
        if (!isEnabled || !isInTask() || VirtualDispatcher.confining(world.loop) != null) {
            return;
        }
        Callback.current().filter(Callback::isRunByFuture).ifPresent(callback -> {
            disable();
            var violation = world.pendingErrors.violation("a callback at " + callback.place() + " calls " + method
                    + ", which only the actor itself may do. Callbacks of futures run on other threads. Send the result to"
                    + " the actor with pipeToSelf (classic actors: pipe), and make the call when the message arrives.");
            violation.kind = "a callback that calls " + method;
        });
    }

    public void synchronize() {
        acquire(running());
    }

    /** Orders a task after everything that happened before it became ready. */
    void submitted(Turn turn) {
        if (turn.cell() == null) {
            releasedAt.put(running(), ++now);
            acquire(turn);
        }
    }

    /** Notes a message that may tell an actor that a future has completed. */
    void sent(ActorCell recipient, Object message) {
        if (isInTask() || message instanceof AdaptMessage<?, ?>) {
            acquire(recipient);
        }
        if (!ActorNames.isProbe(recipient.self().path().name())) {
            releasedAt.put(running(), ++now);
        }
    }

    private void acquire(Object party) {
        acquiredAt.put(party, ++now);
        if (acquiredAt.size() > MAX_ENTRIES) {
            forget();
        }
    }

    /** Returns the running actor or task. Events and the test are represented by the world. */
    private Object running() {
        Object party = isInTask() ? world.loop.turn() : world.loop.actor();
        return party == null ? world : party;
    }

    private boolean isInTask() {
        return world.loop.isInTurn() && world.loop.actor() == null;
    }

    private boolean isInStream() {
        var actor = world.loop.actor();
        return actor != null && ActorNames.isStream(actor.self().path().toStringWithoutAddress());
    }

    private boolean isLocked() {
        return world.locks.isAnyHeld() || world.threads.current().holdsMonitor();
    }
}
