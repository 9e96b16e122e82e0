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
 * <p>Each turn has a <em>kind of work</em>: a hash of the type of its message, by which {@link Jitter} recognizes
 * similar turns. A task inherits the kind of work of the turn that submitted it.
 *
 * <p>The seed may also run a turn <em>at once</em>, that is, before the next statement of the code that submitted it.
 * An actor runs at once only if it is idle and has the default mailbox, and it then processes only the new message.
 */
final class DelayedTurns implements ReadyTurns {
    /** A busy loop is spinning if the clock advances less than this between two samples. */
    private static final long SPIN_NANOS = 10_000_000;

    /** A longer string message is data rather than a command. */
    private static final int MAX_COMMAND_LENGTH = 16;

    /** The kind of work of a turn that handles only system messages, such as a stop. See {@link Jitter#START}. */
    private static final long SYSTEM_MESSAGE = 2;

    private static final String GUARDIAN_START = AkkaNames.PACKAGE + "actor.typed.internal.adapter.GuardianStartup";

    /** A turn in the run queue. */
    private static final class Queued implements Turn {
        private final Turn turn;
        private final Party party;
        private final long workKind; // of the code that made the turn ready
        private final Cause origin; // the cause of that code
        private Jitter.@Nullable Delay delay;
        private long delayedAt;
        private EventQueue.@Nullable Event resumption; // ends the delay; null if the turn has never been delayed

        private Queued(Turn turn, Party party, Cause origin, long workKind) {
            this.turn = turn;
            this.party = party;
            this.origin = origin;
            this.workKind = workKind;
        }

        @Override
        public void execute() {
            turn.execute();
        }

        @Override
        public long actorId() {
            return turn.actorId();
        }
    }

    private final World world;
    private final EventQueue events;
    private final ReadyTurns ready;
    private final PendingTimers timers = new PendingTimers();
    private final Party test = new Party(ActorNames.TEST, new ActorId(/* hash= */ 1, /* role= */ 1), Party.Kind.TEST);
    private final DelayBudget budget;
    private final Jitter jitter;
    private final IdentityHashMap<ActorCell, Party> otherActors = new IdentityHashMap<>(); // guardians and routers
    /**
     * The owners of the continuations of blocked threads, and of the turns of a paused process. Unrelated code adds these
     * turns to the run queue later, so their owner cannot be derived from the running code.
     */
    private final IdentityHashMap<Turn, Party> ownersOfParkedTurns = new IdentityHashMap<>();

    private final Set<Queued> delayed = new LinkedHashSet<>();
    private long workKind; // of the turn that is running or about to run; 0 during an event
    private long lastSampleNanos = -SPIN_NANOS;
    private boolean followsTimer;
    private boolean isWaiting;

    DelayedTurns(World world, ReadyTurns ready) {
        this.world = world;
        this.events = world.events;
        this.ready = ready;
        this.budget = new DelayBudget(world.clock);
        this.jitter = new Jitter(world, timers, budget);
        events.setCause(Cause.of(test));
    }

    /**
     * Returns whether delays are suspended, because Akka's own timeouts apply while an actor system starts or the
     * simulation terminates. Several starts overlap if systems restart at the same instant.
     */
    private boolean isSuspended() {
        return world.isStartingSystem() || world.isTerminating;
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
        ownersOfParkedTurns.put(continuation, events.cause().party());
    }

    @Override
    public void add(Turn turn) {
        var owner = ownersOfParkedTurns.isEmpty() ? null : ownersOfParkedTurns.remove(turn);
        ready.add(new Queued(turn, owner == null ? partyOf(turn) : owner, events.cause(), workKind));
    }

    /**
     * Removes ready turns until one is not delayed, makes its cause the current one, and returns it. A turn of a paused
     * or crashed process is returned without a delay, for the event loop to defer or drop.
     */
    @Override
    public @Nullable Turn next() {
        while (ready.next() instanceof Queued next) {
            var process = next.turn.process();
            if (process != null && !process.isRunning()) {
                if (!process.hasCrashed()) {
                    ownersOfParkedTurns.put(next.turn, next.party);
                }
                return next.turn;
            }
            var envelope = next.turn.nextMessage();
            var messageCause = next.party.causeOf(envelope);
            var cause = messageCause == null ? next.origin : messageCause;
            workKind = envelope != null ? kindOf(envelope.message()) : kindWithoutMessage(next);
            if (!tryDelay(next, envelope, cause)) {
                if (messageCause != null) {
                    next.party.onReceived();
                }
                updateCauseForTurn(next.turn, next.party, cause);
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

    /** Sets the current cause and {@link #followsTimer} for a turn that is about to run, given the sender's cause. */
    private void updateCauseForTurn(Turn turn, Party party, Cause sender) {
        followsTimer = sender.isTimer() || (sender.handlesTimer() && carriesException(turn));
        boolean isTask = turn.origin().cell() == null;
        events.setCause(new Cause(party, isTask && sender.isTimer(), isTask ? sender.handlesTimer() : followsTimer));
    }

    private static boolean carriesException(Turn turn) {
        return !CarriedExceptions.findIn(turn.nextMessage()).isEmpty();
    }

    /** Delays the turn and returns true, or returns false if the turn is to run now. */
    private boolean tryDelay(Queued next, @Nullable Envelope envelope, Cause sender) {
        boolean isSpinning = next.party.lastWork == workKind && isSaturated();
        boolean hasNewMessage = envelope != null && next.party.lastWork != workKind;
        if (next.resumption != null && hasNewMessage) {
            jitter.countTurn(next.party, workKind); // the message arrived during the delay
        }
        next.party.lastWork = workKind;
        if (isSuspended() || isSpinning || isExemptFromDelay(next, envelope)) {
            return false;
        }
        var cell = next.turn.cell();
        var delay = jitter.turnDelay(next.party, sender.party(), workKind, cell != null && cell.actor() == null);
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

    private static boolean isExemptFromDelay(Queued next, @Nullable Envelope envelope) {
        boolean wasDelayed = next.resumption != null;
        boolean isExemptParty = next.party.kind() == Party.Kind.TEST || next.party.isHidden;
        if (wasDelayed || isExemptParty) {
            return true;
        }
        return envelope != null && envelope.message().getClass().getName().startsWith(GUARDIAN_START);
    }

    /**
     * Makes a delayed turn ready again after the given time, and after the given number of further rounds. Each round
     * is an event without a delay. Such an event runs only when no turn is ready, so it lets all other turns go first.
     */
    private void resumeAfter(Queued turn, long nanos, int rounds) {
        turn.resumption = events.schedule(nanos, () -> {
            if (rounds > 0) {
                resumeAfter(turn, /* nanos= */ 0, rounds - 1);
            } else {
                delayed.remove(turn);
                ready.add(turn);
            }
        });
    }

    /** Runs a new task before its submitter continues, if the seed says so. Returns whether it did. */
    boolean startAtOnce(Turn task) {
        return tryRunAtOnce(Injection.Kind.IMMEDIATE_START, task, workKind);
    }

    /**
     * Lets an idle actor process a message before the sender continues, if the seed says so. Returns whether it did.
     * This never happens for Akka's own messages, or if the sender's dispatcher has only one thread.
     */
    boolean deliverAtOnce(Turn recipient, Object message) {
        if (partyOf(recipient).kind() != Party.Kind.APPLICATION || isSaturated()) {
            return false;
        }
        boolean isAkkaMessage = message.getClass().getName().startsWith(AkkaNames.PACKAGE);
        if (isAkkaMessage || VirtualDispatcher.currentIfSingleThreaded(world.loop) != null) {
            return false;
        }
        return tryRunAtOnce(Injection.Kind.IMMEDIATE_DELIVERY, recipient, 31 * workKind + kindOf(message));
    }

    private boolean tryRunAtOnce(Injection.Kind kind, Turn turn, long site) {
        var cause = events.cause();
        if (!canRunNested(turn, cause.party()) || !jitter.startsAtOnce(kind, cause.party(), site)) {
            return false;
        }
        var party = partyOf(turn);
        if (party.causeOf(turn.nextMessage()) != null) {
            party.onReceived();
        }
        boolean outerFollowsTimer = followsTimer;
        updateCauseForTurn(turn, party, cause);
        try {
            world.runFromTestOrTurn(() -> world.loop.runNested(turn));
            return true;
        } finally {
            followsTimer = outerFollowsTimer;
            events.setCause(cause);
        }
    }

    /** Returns whether the running code, which belongs to the submitter, can be suspended while the turn runs. */
    private boolean canRunNested(Turn turn, Party submitter) {
        if (isSuspended() || world.isClosed()) {
            return false;
        }
        if (world.initializers.current() != null) {
            return false; // a turn that uses a class whose initializer is suspended would block in the JVM
        }
        var process = turn.process();
        if (process != null && !process.isRunning()) {
            return false;
        }
        if (!world.loop.isInTurn()) {
            return submitter == test;
        }
        return world.loop.turn() != null && submitter.kind() != Party.Kind.INTERNAL;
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

    /** Returns the kind of work of a turn without a message: a task, the start of an actor, or other system messages. */
    private static long kindWithoutMessage(Queued next) {
        var cell = next.turn.cell();
        if (cell == null) {
            return next.workKind;
        }
        return cell.actor() == null ? Jitter.START : SYSTEM_MESSAGE;
    }

    /** Returns a hash of the message's class, or of its name if it is an enum constant or a word. */
    private static long kindOf(Object message) {
        if (message instanceof AdaptMessage<?, ?> reply && reply.message() != null) {
            return kindOf(reply.message());
        }
        if (message instanceof Enum<?> constant) {
            return constant.name().hashCode();
        }
        if (message instanceof String text && text.length() <= MAX_COMMAND_LENGTH) {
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
        event.cause =
                new Cause(owner, /* isTimer= */ event.interval() == EventQueue.ONE_SHOT, /* handlesTimer= */ false);
        boolean isSetByStartupOrShutdown = isSuspended() && owner == test;
        if (owner.kind() == Party.Kind.INTERNAL || isSetByStartupOrShutdown) {
            return;
        }
        event.timer = timers.add(event, owner, world.deadlineAfter(nanos));
        boolean isProtectedOwner = owner == test || owner.kind() == Party.Kind.PLUGIN;
        if (event.isTimeout() && isProtectedOwner) {
            budget.protect(event.timer);
        }
    }

    /** Advances the clock to the next event, and runs the event unless it is a timer that is delayed. */
    void runNextEvent() {
        var event = Objects.requireNonNull(events.first());
        var timer = event.timer;
        if (timer != null) {
            world.clock.advanceTo(events.nextTime());
            boolean mayDelay = !timer.hasBeenDue && !isSuspended() && timer.owner.mayPause();
            var delay = mayDelay ? jitter.timerDelay(timer.owner, event.interval() > 0) : null;
            timer.hasBeenDue = true;
            timer.dueNanos = world.deadlineAfter(delay == null ? event.interval() : delay.nanos());
            if (delay != null) {
                budget.spend(delay.nanos());
                events.postponeFirst(timer.dueNanos);
                return;
            }
        }
        events.setCause(Objects.requireNonNull(event.cause));
        workKind = 0;
        events.runNext();
    }

    // ---- the test's waits

    /** Runs a wait of the test with a new budget. */
    boolean await(long deadline, boolean hasCondition, Supplier<Boolean> body) {
        if (isWaiting) { // this wait is nested in the condition of another wait, and shares its budget
            return body.get();
        }
        isWaiting = true;
        budget.begin(deadline, hasCondition);
        endDelaysWithin(budget.maxDelayNanos());
        try {
            return body.get();
        } finally {
            isWaiting = false;
            events.setCause(Cause.of(test));
        }
    }

    /**
     * Ends all delays, and returns true, if time has hardly advanced since the last sample of a {@link BusyPeriod}. The
     * busy actors may be retrying until a delayed one responds, and the delay must not turn that into a livelock.
     */
    boolean endDelaysIfSpinning() {
        boolean isSpinning = isDelaying() && now() - lastSampleNanos < SPIN_NANOS;
        lastSampleNanos = now();
        if (isSpinning) {
            endDelaysWithin(0);
        }
        return isSpinning;
    }

    /** Shortens the delays in effect, for example those from an earlier wait that exceed the budget of this one. */
    private void endDelaysWithin(long maxNanos) {
        budget.shortenActiveDelays(maxNanos);
        for (var turn : delayed) {
            var delay = Objects.requireNonNull(turn.delay);
            long nanos = now() + maxNanos - turn.delayedAt;
            if (delay.nanos() > nanos || maxNanos == 0) {
                Objects.requireNonNull(turn.resumption).cancel();
                resumeAfter(turn, maxNanos, /* rounds= */ 0);
                turn.delay = new Jitter.Delay(delay.pauseNumber(), nanos, /* rounds= */ 0);
                world.injections.shorten(delay.pauseNumber(), nanos);
            }
        }
    }

    private long now() {
        return world.clock.nanos();
    }
}
