package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.actor.typed.internal.AdaptMessage;
import akka.dispatch.Envelope;
import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.inspect.StableNames;
import io.ringsim.runtime.library.AkkaNames;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A run queue that applies the delays that {@link Jitter} chooses, and passes the {@link Cause} of the running code on
 * to its messages, tasks and timers. A turn is delayed when it is about to run, so the choice sees the message, the
 * pending timers and the test's current wait. A delayed actor's messages accumulate in its mailbox in order.
 *
 * <p>A recipient runs before its sender's next statement only if it is idle and has the default mailbox, and only for
 * that one message.
 */
final class DelayedTurns implements ReadyTurns {
    private static final long SPIN_NANOS = 10_000_000;
    private static final int COMMAND_LENGTH = 16;
    private static final String GUARDIAN_START = AkkaNames.PACKAGE + "actor.typed.internal.adapter.GuardianStartup";

    /** A turn in the run queue. */
    private static final class Queued implements Turn {
        private final Turn turn;
        private final Party party;
        private final long work;
        private final Cause origin;
        private Jitter.@Nullable Delay delay;
        private long delayedAt;
        private EventQueue.@Nullable Event resumption;

        private Queued(Turn turn, Party party, Cause origin, long work) {
            this.turn = turn;
            this.party = party;
            this.origin = origin;
            this.work = work;
        }

        @Override
        public void take() {
            turn.take();
        }

        @Override
        public long actor() {
            return turn.actor();
        }
    }

    private final World world;
    private final EventQueue events;
    private final ReadyTurns ready;
    private final PendingTimers timers = new PendingTimers();
    private final Party test = new Party(ActorNames.TEST, new ActorId(1, 1), Party.Kind.TEST);
    private final DelayBudget budget;
    private final Jitter jitter;
    private final IdentityHashMap<ActorCell, Party> otherActors = new IdentityHashMap<>(); // guardians and routers
    /** The owners of turns that others will make ready: blocked threads, and the turns of a paused process. */
    private final IdentityHashMap<Turn, Party> parked = new IdentityHashMap<>();

    private final Set<Queued> delayed = new LinkedHashSet<>();
    private long work; // the kind of the last message, which the tasks that it causes inherit
    private long sampledAt = -SPIN_NANOS;
    private boolean followsTimer;
    private boolean isWaiting;
    private boolean suspended;

    DelayedTurns(World world, ReadyTurns ready) {
        this.world = world;
        this.events = world.events;
        this.ready = ready;
        this.budget = new DelayBudget(world.clock);
        this.jitter = new Jitter(world, timers, budget);
        events.setCause(new Cause(test, false, false));
    }

    /** Suspends or resumes delays. They are suspended while actor systems start or terminate. */
    void setSuspended(boolean suspended) {
        this.suspended = suspended;
    }

    // ---- turns

    void onSent(ActorCell recipient, Envelope envelope) {
        partyOf(recipient).onSent(envelope, events.cause(), !recipient.hasMessages());
    }

    /** Returns whether the loop is so busy that choosing a delay for each repeated message costs too much. */
    private boolean isSaturated() {
        var busy = world.loop.busyPeriod();
        return busy != null && busy.takesTime();
    }

    /** Notes that the running code blocks, and will continue as the given turn. */
    void onBlocked(Turn continuation) {
        parked.put(continuation, events.cause().party());
    }

    @Override
    public void add(Turn turn) {
        var owner = parked.isEmpty() ? null : parked.remove(turn);
        ready.add(new Queued(turn, owner == null ? partyOf(turn) : owner, events.cause(), work));
    }

    @Override
    public @Nullable Turn next() {
        while (ready.next() instanceof Queued next) {
            var process = next.turn.process();
            if (process != null && !process.isRunning()) {
                if (!process.hasCrashed()) {
                    parked.put(next.turn, next.party);
                }
                return next.turn;
            }
            var envelope = next.turn.nextMessage();
            var sent = next.party.causeOf(envelope);
            var cause = sent == null ? next.origin : sent;
            work = envelope != null ? kindOf(envelope.message()) : kindWithoutMessage(next);
            if (!delay(next, envelope, cause)) {
                if (sent != null) {
                    next.party.onReceived();
                }
                begin(next.turn, next.party, cause);
                return next.turn;
            }
        }
        return null;
    }

    @Override
    public boolean isEmpty() {
        return ready.isEmpty();
    }

    /** Returns whether any turn is waiting for the end of its delay. */
    boolean isDelaying() {
        return !delayed.isEmpty();
    }

    /**
     * Returns whether the running turn handles the message of a one-shot timer, such as the timeout of an ask, or an
     * exception that such a turn has passed on, such as an error reply.
     */
    boolean followsTimer() {
        return followsTimer;
    }

    /** Derives the cause of a turn that is about to run from the cause of its message or task. */
    private void begin(Turn turn, Party party, Cause sender) {
        followsTimer = sender.isTimer()
                || (sender.handlesTimer()
                        && !CarriedExceptions.in(turn.nextMessage()).isEmpty());
        boolean isTask = turn.origin().cell() == null;
        events.setCause(new Cause(party, isTask && sender.isTimer(), isTask ? sender.handlesTimer() : followsTimer));
    }

    /** Delays the turn and returns true, or returns false if the turn is to run now. */
    private boolean delay(Queued next, @Nullable Envelope envelope, Cause sender) {
        boolean isSpinning = next.party.lastWork == work && isSaturated();
        if (next.resumption != null && envelope != null && next.party.lastWork != work) {
            jitter.countTurn(next.party, work); // the message arrived during the delay
        }
        next.party.lastWork = work;
        if (suspended
                || isSpinning
                || next.resumption != null
                || next.party.kind() == Party.Kind.TEST
                || next.party.isHidden
                || (envelope != null && envelope.message().getClass().getName().startsWith(GUARDIAN_START))) {
            return false;
        }
        var cell = next.turn.cell();
        var delay = jitter.turnDelay(next.party, sender.party(), work, cell != null && cell.actor() == null);
        if (delay == null) {
            return false;
        }
        next.delay = delay;
        next.delayedAt = now();
        budget.spend(delay.nanos());
        delayed.add(next);
        resumeAfter(next, delay.nanos(), delay.rounds());
        return true;
    }

    /** An event that is scheduled without a delay runs when no turn is ready, so each round lets the others finish. */
    private void resumeAfter(Queued turn, long nanos, int rounds) {
        turn.resumption = events.schedule(nanos, () -> {
            if (rounds > 0) {
                resumeAfter(turn, 0, rounds - 1);
            } else {
                delayed.remove(turn);
                ready.add(turn);
            }
        });
    }

    /** Runs a new task before its submitter continues, if the seed says so. Returns whether it did. */
    boolean startAtOnce(Turn task) {
        return runAtOnce(Injection.Kind.IMMEDIATE_START, task, work);
    }

    /**
     * Lets an idle actor process a message before the sender continues, if the seed says so. Returns whether it did.
     * Akka's own messages are left out, and so is a sender whose dispatcher has only one thread.
     */
    boolean deliverAtOnce(Turn recipient, Object message) {
        return partyOf(recipient).kind() == Party.Kind.APPLICATION
                && !isSaturated()
                && !message.getClass().getName().startsWith(AkkaNames.PACKAGE)
                && VirtualDispatcher.confining(world.loop) == null
                && runAtOnce(Injection.Kind.IMMEDIATE_DELIVERY, recipient, 31 * work + kindOf(message));
    }

    private boolean runAtOnce(Injection.Kind kind, Turn turn, long site) {
        var cause = events.cause();
        var process = turn.process();
        boolean mayStart = world.loop.isInTurn()
                ? world.loop.turn() != null && cause.party().kind() != Party.Kind.INTERNAL
                : cause.party() == test;
        // A turn that uses a class whose initializer is suspended would block in the JVM.
        if (suspended
                || !mayStart
                || world.isClosed()
                || world.initializers.running() != null
                || (process != null && !process.isRunning())
                || !jitter.startsAtOnce(kind, cause.party(), site)) {
            return false;
        }
        var party = partyOf(turn);
        if (party.causeOf(turn.nextMessage()) != null) {
            party.onReceived();
        }
        boolean followedTimer = followsTimer;
        begin(turn, party, cause);
        try {
            return world.change(() -> {
                world.loop.runNested(turn);
                return true;
            });
        } finally {
            followsTimer = followedTimer;
            events.setCause(cause);
        }
    }

    private Party partyOf(Turn turn) {
        var actor = turn.cell();
        if (actor != null) {
            return partyOf(actor);
        }
        var submitter = events.cause().party();
        return submitter == test && world.isDriverTurn(turn) ? submitter : submitter.tasks();
    }

    private Party partyOf(ActorCell actor) {
        if (!(actor instanceof VirtualActorCell virtualCell)) {
            return otherActors.computeIfAbsent(actor, cell -> Party.of(cell, world));
        }
        if (virtualCell.party == null) {
            virtualCell.party = Party.of(virtualCell, world);
        }
        return virtualCell.party;
    }

    /** Tells a task, the start of an actor, and other system messages such as a stop, apart. */
    private static long kindWithoutMessage(Queued next) {
        var cell = next.turn.cell();
        if (cell == null) {
            return next.work;
        }
        return cell.actor() == null ? Jitter.START : 2;
    }

    /** Returns a hash of the message's class, or of its name if it is an enum constant or a word. */
    private static long kindOf(Object message) {
        if (message instanceof AdaptMessage<?, ?> reply && reply.message() != null) {
            return kindOf(reply.message());
        }
        if (message instanceof Enum<?> constant) {
            return constant.name().hashCode();
        }
        if (message instanceof String text && text.length() <= COMMAND_LENGTH) {
            long hash = 0;
            for (int i = 0; i < text.length() && Character.isLetter(text.charAt(i)); i++) {
                hash = 31 * hash + text.charAt(i);
            }
            return hash;
        }
        return StableNames.hash(message.getClass());
    }

    // ---- timers

    /** Tracks a timer that the running code has set, unless it is one of Akka's internal timers. */
    void onTimerSet(EventQueue.Event event, long nanos) {
        var owner = events.cause().party();
        event.cause = new Cause(owner, event.interval() == 0, false);
        if (owner.kind() == Party.Kind.INTERNAL || (suspended && owner == test)) {
            return;
        }
        event.timer = timers.add(event, owner, world.deadlineAfter(nanos));
        if (event.isTimeout() && (owner == test || owner.kind() == Party.Kind.PLUGIN)) {
            budget.protect(event.timer);
        }
    }

    /** Advances the clock to the next event, and runs the event unless it is a timer that is delayed. */
    void runNextEvent() {
        var event = Objects.requireNonNull(events.first());
        var timer = event.timer;
        if (timer != null) {
            world.clock.advanceTo(events.nextTime());
            var delay = timer.wasDue || suspended || !timer.owner.mayPause()
                    ? null
                    : jitter.timerDelay(timer.owner, event.interval() > 0);
            timer.wasDue = true;
            timer.due = world.deadlineAfter(delay == null ? event.interval() : delay.nanos());
            if (delay != null) {
                budget.spend(delay.nanos());
                events.postponeFirst(timer.due);
                return;
            }
        }
        events.setCause(Objects.requireNonNull(event.cause));
        work = 0;
        events.runNext();
    }

    // ---- the test's waits

    /** Runs a wait of the test with a new budget. */
    boolean await(long deadline, boolean hasCondition, Supplier<Boolean> body) {
        if (isWaiting) { // in the condition of another wait, whose budget stays
            return body.get();
        }
        isWaiting = true;
        budget.begin(deadline, hasCondition);
        endDelaysWithin(budget.room());
        try {
            return body.get();
        } finally {
            isWaiting = false;
            events.setCause(new Cause(test, false, false));
        }
    }

    /**
     * Ends all delays, and returns true, if time has hardly advanced since the last sample of a {@link BusyPeriod}. The
     * busy actors may be retrying until a delayed one responds, and the delay must not turn that into a livelock.
     */
    boolean endDelaysIfSpinning() {
        boolean isSpinning = isDelaying() && now() - sampledAt < SPIN_NANOS;
        sampledAt = now();
        if (isSpinning) {
            endDelaysWithin(0);
        }
        return isSpinning;
    }

    /** Shortens the delays in effect, for example those from an earlier wait that exceed the budget of this one. */
    private void endDelaysWithin(long room) {
        budget.limit(room);
        for (var turn : delayed) {
            var delay = Objects.requireNonNull(turn.delay);
            long nanos = now() + room - turn.delayedAt;
            if (delay.nanos() > nanos || room == 0) {
                Objects.requireNonNull(turn.resumption).cancel();
                resumeAfter(turn, room, 0);
                turn.delay = new Jitter.Delay(delay.pause(), nanos, 0);
                world.injections.shorten(delay.pause(), nanos);
            }
        }
    }

    private long now() {
        return world.clock.nanos();
    }
}
