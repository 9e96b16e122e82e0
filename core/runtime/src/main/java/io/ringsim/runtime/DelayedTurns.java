package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.actor.typed.internal.AdaptMessage;
import akka.dispatch.Envelope;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A run queue that applies the delays that {@link Jitter} chooses, and passes the {@link Cause} of the running code on
 * to its messages, tasks and timers. A turn is delayed when it is about to run, so the choice sees the message, the
 * pending timers and the test's current wait. A delayed actor's messages accumulate in its mailbox in order.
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
        private Cause origin;
        private Jitter.Delay delay = Jitter.Delay.NONE;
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
    private final TestWaits waits;
    private final Jitter jitter;
    private final IdentityHashMap<ActorCell, Party> otherActors = new IdentityHashMap<>(); // guardians and routers
    /** The owners of turns that others will make ready: blocked threads, and the turns of a paused process. */
    private final IdentityHashMap<Turn, Party> parked = new IdentityHashMap<>();

    private final Set<Queued> delayed = new LinkedHashSet<>();
    private long work; // the kind of the last message, which the tasks that it causes inherit
    private long sampledAt = -SPIN_NANOS;
    private boolean suspended;

    DelayedTurns(World world, ReadyTurns ready) {
        this.world = world;
        this.events = world.events;
        this.ready = ready;
        this.waits = new TestWaits(world, timers);
        this.jitter = new Jitter(world, timers, waits);
    }

    /** Suspends or resumes delays. They are suspended while actor systems start or terminate. */
    void setSuspended(boolean suspended) {
        this.suspended = suspended;
    }

    // ---- turns

    void onSent(ActorCell recipient, Envelope envelope) {
        partyOf(recipient).onSent(envelope, events.cause(), !recipient.hasMessages(), now());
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
            var sent = next.party.causeOf(envelope, now());
            work = envelope != null ? kindOf(envelope.message()) : kindWithoutMessage(next);
            if (!delay(next, envelope, sent == null ? next.origin : sent)) {
                if (sent != null) {
                    next.party.onReceived();
                }
                long lag = sent == null ? next.origin.lag() : sent.lag();
                events.setCause(new Cause(next.party, lag));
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
        next.delay = jitter.turnDelay(next.party, sender.party(), work, cell != null && cell.actor() == null);
        long nanos = next.delay.nanos();
        if (nanos == 0) {
            return false;
        }
        next.delayedAt = now();
        next.party.delayed.add(now(), nanos);
        waits.delayed.add(now(), nanos);
        delayed.add(next);
        resumeAfter(next, nanos);
        return true;
    }

    private void resumeAfter(Queued turn, long nanos) {
        turn.resumption = events.schedule(nanos, () -> {
            delayed.remove(turn);
            turn.origin = turn.origin.delayedBy(now() - turn.delayedAt);
            ready.add(turn);
        });
    }

    /** Runs a new task before its submitter continues, if the seed says so. Returns whether it did. */
    boolean startAtOnce(Turn task) {
        var cause = events.cause();
        var process = task.process();
        boolean mayStart = world.loop.isInTurn()
                ? world.loop.turn() != null && cause.party().kind() != Party.Kind.INTERNAL
                : cause.party() == waits.test;
        if (suspended
                || !mayStart
                || (process != null && !process.isRunning())
                || !jitter.startsAtOnce(cause.party(), work)) {
            return false;
        }
        events.setCause(new Cause(partyOf(task), cause.lag()));
        try {
            world.startAtOnce(task);
        } finally {
            events.setCause(cause);
        }
        return true;
    }

    private Party partyOf(Turn turn) {
        var actor = turn.cell();
        if (actor != null) {
            return partyOf(actor);
        }
        var submitter = events.cause().party();
        return submitter == waits.test && world.isDriverTurn(turn) ? submitter : submitter.tasks();
    }

    private Party partyOf(ActorCell actor) {
        if (!(actor instanceof VirtualActorCell own)) {
            return otherActors.computeIfAbsent(actor, cell -> Party.of(cell, world));
        }
        if (own.party == null) {
            own.party = Party.of(own, world);
        }
        return own.party;
    }

    /** Tells a task, the start of an actor, and other system messages such as a stop, apart. */
    private static long kindWithoutMessage(Queued next) {
        var cell = next.turn.cell();
        return cell == null ? next.work : cell.actor() == null ? Jitter.START : 2;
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
        var cause = events.cause();
        var owner = cause.party();
        if (owner.kind() == Party.Kind.INTERNAL || (suspended && owner == waits.test)) {
            return;
        }
        var timer = timers.add(event, cause, now(), world.deadlineAfter(nanos));
        event.timer = timer;
        if (event.isTimeout() && (owner == waits.test || owner.kind() == Party.Kind.PLUGIN)) {
            waits.protect(timer);
        }
    }

    /** Advances the clock to the next event, and runs the event unless it is a timer that must fire later. */
    void runNextEvent() {
        var event = Objects.requireNonNull(events.first());
        var timer = event.timer;
        if (timer != null) {
            world.clock.advanceTo(events.nextTime());
            if (timer.due <= now()) {
                postpone(timer);
            }
            if (timer.due > now()) {
                events.postponeFirst(timer.due);
                return;
            }
            timer.start(now(), world.deadlineAfter(event.interval()));
        }
        events.setCause(timer == null ? causeOfUntracked(Objects.requireNonNull(event.cause)) : timer.cause);
        work = 0;
        events.runNext();
    }

    /**
     * Akka's internal timers are never postponed, and pick up what the test did, such as a crash that the failure detector
     * notices. So their consequences are as late as the test.
     */
    private Cause causeOfUntracked(Cause cause) {
        return cause.party().kind() == Party.Kind.INTERNAL ? cause.withLagOfAtLeast(waits.lag()) : cause;
    }

    private void postpone(PendingTimers.Timer timer) {
        waits.postponeIfEarly(timer);
        if (timer.due <= now()
                && !timer.wasDue
                && !suspended
                && timer.cause.party().mayPause()) {
            long nanos = jitter.timerDelay(timer.cause.party(), timer.event.interval());
            waits.delayed.add(now(), nanos);
            timer.raiseLag(timer.cause.lag() + nanos);
        }
        timer.wasDue = true;
    }

    // ---- the test's waits

    /** Runs a wait of the test, as described in {@link TestWaits#run}. */
    boolean await(long deadline, boolean hasCondition, LongPredicate runUntil) {
        return waits.run(deadline, hasCondition, end -> {
            endDelaysWithin(waits.room());
            return runUntil.test(end);
        });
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
        long end = now() + room;
        waits.delayed.endBy(end);
        for (var turn : delayed) {
            var delay = turn.delay;
            if (turn.delayedAt + delay.nanos() > end) {
                Objects.requireNonNull(turn.resumption).cancel();
                resumeAfter(turn, room);
                turn.party.delayed.endBy(end);
                turn.delay = new Jitter.Delay(delay.kind(), delay.number(), end - turn.delayedAt);
                world.injections.endBy(delay.kind(), turn.party.name, delay.number(), end);
            }
        }
    }

    /** Returns the nanoseconds by which delays have made the test's thread late. */
    long testLag() {
        return waits.lag();
    }

    /** Returns the time as the test sees it, as described in {@link TestWaits#now}. */
    long testTime() {
        return waits.now();
    }

    private long now() {
        return world.clock.nanos();
    }
}
