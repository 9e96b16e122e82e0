package io.ringsim.runtime;

import akka.actor.ActorInitializationException;
import akka.actor.ActorRef;
import akka.actor.DeathPactException;
import akka.actor.typed.internal.UnstashException;
import akka.actor.typed.internal.adapter.ActorAdapter.TypedActorFailedException;
import io.ringsim.runtime.inspect.Timeouts;
import io.ringsim.runtime.library.AkkaNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects errors that cannot be thrown to the driver thread where they occur, and throws them after the current step.
 */
final class PendingErrors {
    private record ExternalCall(String what, String thread, WorldViolationException where) {}

    private static final int MAX_STORED =
            1_000; // the limit on stored failures and external calls; the first ones matter most

    /** A name, because Akka Cluster is optional. */
    private static final String SINGLETON_IS_STUCK =
            AkkaNames.PACKAGE + "cluster.singleton.ClusterSingletonManagerIsStuck";

    private final World world;
    private final List<Throwable> violations = new ArrayList<>();
    private final ConcurrentLinkedQueue<ExternalCall> externalCalls = new ConcurrentLinkedQueue<>();
    private final List<Simulation.Failure> failures = new ArrayList<>();
    private final List<Class<? extends Throwable>> allowed = new ArrayList<>();
    private Simulation.@Nullable Failure unexpected;
    private boolean isDefect; // whether the unexpected failure is one that no pause excuses
    private String firstHandled = "";
    private @Nullable ActorRef stoppedBySupervisor;
    private final Object timeoutLock = new Object();
    private @Nullable WorldViolationException turnTimedOut; // guarded by timeoutLock
    private @Nullable ActorFailedException failure;
    private volatile boolean hasErrors;

    PendingErrors(World world) {
        this.world = world;
    }

    /**
     * Records a call from a thread outside the simulation. Returns an exception with that thread's stack trace, which
     * becomes the cause of the violation thrown to the driver thread.
     */
    WorldViolationException externalCall(String description) {
        var where = new WorldViolationException(description + " was sent here, on thread \""
                + Thread.currentThread().getName() + "\"");
        if (externalCalls.size() < MAX_STORED) {
            externalCalls.add(
                    new ExternalCall(description, Thread.currentThread().getName(), where));
        }
        hasErrors = true;
        return where;
    }

    /**
     * Records a violation on a simulation thread, and returns it for the caller to throw. It is thrown again to the
     * driver thread, because Akka may swallow it.
     */
    WorldViolationException violation(String message) {
        var violation = new WorldViolationException(message);
        violations.add(violation);
        hasErrors = true;
        return violation;
    }

    /** Records an error to throw to the driver thread after the current step. */
    void throwLater(Throwable error) {
        violations.add(error);
        hasErrors = true;
    }

    /** Records an unsupervised actor failure. A guardian's unexpected failure is also thrown to the driver thread. */
    void failed(ActorRef actor, Throwable thrown, boolean isGuardian) {
        var cause = cause(thrown);
        if (cause instanceof SimulatedThread.Unwind || isRestartRequest(cause)) {
            return;
        }
        var failed = new Simulation.Failure(world.clock.now(), actor.path().toString(), cause);
        if (failures.size() < MAX_STORED) {
            failures.add(failed);
        }
        if (allowed.stream().anyMatch(type -> type.isInstance(cause) || type.isInstance(original(cause)))) {
            onHandled(cause);
            return;
        }
        if (unexpected == null || (!isDefect && isDefect(cause))) {
            isDefect = isDefect(cause);
            unexpected = failed;
        }
        if (isGuardian && failure == null) {
            failure = new ActorFailedException(
                    actor.path() + " failed: " + cause + (world.run != null ? remedy(cause) : ""), cause);
            hasErrors = true;
        }
    }

    /** Returns whether an actor of Akka throws this exception on purpose, to be restarted with a clean state. */
    static boolean isRestartRequest(Throwable thrown) {
        return thrown.getClass().getName().equals(SINGLETON_IS_STUCK);
    }

    void allow(Class<? extends Throwable> type) {
        allowed.add(type);
    }

    /**
     * Returns false if the running actor's exception is a timeout, its reaction to a timeout, an assertion, or the
     * consequence of an earlier exception.
     */
    private boolean isDefect(Throwable cause) {
        var root = TestIdentity.rootCause(cause);
        if (root instanceof AssertionError
                || Timeouts.isTimeout(root)
                || (unexpected != null
                        && (root instanceof DeathPactException
                                || root.equals(TestIdentity.rootCause(unexpected.cause()))))) {
            return false;
        }
        return TestIdentity.isProgrammingError(root) || !isHandlingTimeout();
    }

    private boolean isHandlingTimeout() {
        var actor = world.loop.actor();
        return (world.delays != null && world.delays.followsTimer())
                || (actor != null
                        && CarriedExceptions.in(actor.currentMessage()).stream().anyMatch(Timeouts::isTimeout));
    }

    /** Returns whether the {@link #unexpected} failure fails a test even if it needs a pause. */
    boolean hasDefect() {
        return isDefect;
    }

    /** Notes an exception that a supervisor has handled or the test has allowed, unless an injected fault explains it. */
    void onHandled(Throwable cause) {
        if (firstHandled.isEmpty() && !world.faults.excuses(cause)) {
            firstHandled = TestIdentity.rootCause(cause).getClass().getName();
        }
    }

    /** Returns the class name of the first such exception, or an empty string. */
    String firstHandled() {
        return firstHandled;
    }

    /** Returns the first failure that the test has not allowed. A timeout gives way to a later exception of another kind. */
    Optional<Simulation.Failure> unexpected() {
        return Optional.ofNullable(unexpected);
    }

    /** Returns a line that says how to allow the failure. */
    static String remedy(Throwable cause) {
        return "\nIf the test expects this, first call simulation.allowFailures("
                + original(cause).getClass().getSimpleName() + ".class).";
    }

    private static Throwable original(Throwable cause) {
        return cause instanceof ActorInitializationException && cause.getCause() != null ? cause.getCause() : cause;
    }

    /**
     * Notes that a stop strategy has handled an exception, which Akka still reports to the parent in the same turn. The
     * strategy that every persistent behavior has for failures of its store does not count.
     */
    void onStopStrategy(ActorRef actor, Throwable cause) {
        var thrown = cause instanceof UnstashException<?> unstashed ? unstashed.cause() : cause;
        if (!thrown.getClass().getName().startsWith(AkkaNames.PACKAGE + "persistence.")) {
            stoppedBySupervisor = actor;
        }
    }

    boolean isStoppedBySupervisor(ActorRef actor) {
        return actor.equals(stoppedBySupervisor);
    }

    /** Unwraps the exception that an actor threw from Akka's wrapper exception. */
    static Throwable cause(Throwable thrown) {
        return thrown instanceof TypedActorFailedException wrapped ? wrapped.cause() : thrown;
    }

    List<Simulation.Failure> failures() {
        return List.copyOf(failures);
    }

    /** Records the watchdog's violation and interrupts the stuck turn, if that turn is still running. */
    void turnTimedOut(WorldViolationException violation, BooleanSupplier isRunning, Thread thread) {
        synchronized (timeoutLock) {
            if (isRunning.getAsBoolean()) {
                turnTimedOut = turnTimedOut == null ? violation : turnTimedOut;
                hasErrors = true;
                thread.interrupt(); // last, because the turn may end immediately
            }
        }
    }

    /** Throws the first pending error, if there is one. */
    void throwFirst() {
        if (!hasErrors) {
            return;
        }
        hasErrors = false;
        throwIfTimedOut(null);
        var call = externalCalls.poll();
        hasErrors |= !externalCalls.isEmpty();
        if (call != null) {
            throw new WorldViolationException(
                    call.what + " came from thread \"" + call.thread
                            + "\", which is outside the simulation: "
                            + "its timing is nondeterministic" + Simulation.missingAgentHint(),
                    call.where);
        }
        var bug = failure;
        failure = null;
        if (!violations.isEmpty()) {
            hasErrors |= violations.size() > 1;
            rethrow(violations.remove(0)); // the actor failure that it caused is not reported separately
        }
        if (bug != null) {
            throw bug;
        }
    }

    /** Throws an exception from another thread, wrapped if it is a checked exception. */
    static void rethrow(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        throw thrown instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(thrown);
    }

    /** Throws the watchdog's violation, if there is one, with the turn's own exception as a suppressed one. */
    void throwIfTimedOut(@Nullable Throwable thrown) {
        WorldViolationException violation;
        synchronized (timeoutLock) {
            violation = turnTimedOut;
            turnTimedOut = null;
            if (violation == null) {
                return;
            }
            Thread.interrupted(); // clears the watchdog's interrupt
        }
        if (thrown != null) {
            violation.addSuppressed(thrown);
        }
        failure = null; // the actor failure that the interrupt caused is not reported separately
        hasErrors = !violations.isEmpty() || !externalCalls.isEmpty();
        throw violation;
    }
}
