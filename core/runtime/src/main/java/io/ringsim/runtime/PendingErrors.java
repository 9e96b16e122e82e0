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
 * It also keeps the unsupervised failures of actors, and decides which of them fails the test.
 *
 * <p>An actor's failure is a <em>defect</em> if a random pause cannot excuse it. A timeout, for example, is no defect.
 */
final class PendingErrors {
    private record ExternalCall(String description, String thread, WorldViolationException callSite) {}

    /** The limit on stored failures and external calls. The first ones matter most. */
    private static final int MAX_STORED = 1_000;

    /** The class is named in a string, because Akka Cluster may be missing from the class path. */
    private static final String SINGLETON_IS_STUCK =
            AkkaNames.PACKAGE + "cluster.singleton.ClusterSingletonManagerIsStuck";

    private final World world;
    private final List<Throwable> deferredErrors = new ArrayList<>();
    private final ConcurrentLinkedQueue<ExternalCall> externalCalls = new ConcurrentLinkedQueue<>();
    private final List<Simulation.Failure> failures = new ArrayList<>();
    private final List<Class<? extends Throwable>> allowedTypes = new ArrayList<>();
    private Simulation.@Nullable Failure unexpectedFailure;
    private boolean hasDefect; // whether unexpectedFailure is a defect
    private String firstHandledType = "";
    private @Nullable ActorRef stoppedBySupervisor;
    private final Object timeoutLock = new Object();
    private @Nullable WorldViolationException turnTimeout; // guarded by timeoutLock
    private @Nullable ActorFailedException guardianFailure;
    private volatile boolean hasErrors; // lets throwFirst, which runs after every step, return after one read

    PendingErrors(World world) {
        this.world = world;
    }

    /**
     * Records a call from a thread outside the simulation. Returns an exception with that thread's stack trace, which
     * becomes the cause of the violation thrown to the driver thread.
     */
    WorldViolationException recordExternalCall(String description) {
        var callSite = new WorldViolationException(description + " was sent here, on thread \""
                + Thread.currentThread().getName() + "\"");
        if (externalCalls.size() < MAX_STORED) {
            externalCalls.add(
                    new ExternalCall(description, Thread.currentThread().getName(), callSite));
        }
        hasErrors = true;
        return callSite;
    }

    /**
     * Records a violation on a simulation thread, and returns it for the caller to throw. It is thrown again to the
     * driver thread, because Akka may swallow it.
     */
    WorldViolationException recordViolation(String message) {
        var violation = new WorldViolationException(message);
        deferredErrors.add(violation);
        hasErrors = true;
        return violation;
    }

    /** Records an error to throw to the driver thread after the current step. */
    void throwLater(Throwable error) {
        deferredErrors.add(error);
        hasErrors = true;
    }

    /** Records an unsupervised actor failure. A guardian's unexpected failure is also thrown to the driver thread. */
    void onActorFailed(ActorRef actor, Throwable thrown, boolean isGuardian) {
        var cause = unwrap(thrown);
        if (cause instanceof SimulatedThread.Unwind || isRestartRequest(cause)) {
            return;
        }
        var failure = new Simulation.Failure(world.clock.now(), actor.path().toString(), cause);
        if (failures.size() < MAX_STORED) {
            failures.add(failure);
        }
        if (isAllowed(cause)) {
            onHandled(cause);
            return;
        }

        // The first defect replaces an earlier failure that a pause could excuse.
        if (unexpectedFailure == null || (!hasDefect && isDefect(cause))) {
            hasDefect = isDefect(cause);
            unexpectedFailure = failure;
        }
        if (isGuardian && guardianFailure == null) {
            guardianFailure = new ActorFailedException(
                    actor.path() + " failed: " + cause + (world.run != null ? remedy(cause) : ""), cause);
            hasErrors = true;
        }
    }

    private boolean isAllowed(Throwable cause) {
        return allowedTypes.stream()
                .anyMatch(type -> type.isInstance(cause) || type.isInstance(unwrapInitializationFailure(cause)));
    }

    /** Returns whether an actor of Akka throws this exception on purpose, to be restarted with a clean state. */
    static boolean isRestartRequest(Throwable thrown) {
        return thrown.getClass().getName().equals(SINGLETON_IS_STUCK);
    }

    void allow(Class<? extends Throwable> type) {
        allowedTypes.add(type);
    }

    /**
     * Returns false if the running actor's exception is a timeout, its reaction to a timeout, an assertion, or the
     * consequence of an earlier exception.
     */
    private boolean isDefect(Throwable cause) {
        var root = TestIdentity.rootCause(cause);
        if (root instanceof AssertionError || Timeouts.isTimeout(root)) {
            return false;
        }
        if (isConsequenceOfEarlierFailure(root)) {
            return false;
        }
        return TestIdentity.isProgrammingError(root) || !isHandlingTimeout();
    }

    private boolean isConsequenceOfEarlierFailure(Throwable root) {
        if (unexpectedFailure == null) {
            return false;
        }
        return root instanceof DeathPactException || root.equals(TestIdentity.rootCause(unexpectedFailure.cause()));
    }

    private boolean isHandlingTimeout() {
        if (world.delays != null && world.delays.followsTimer()) {
            return true;
        }
        var actor = world.loop.actor();
        return actor != null
                && CarriedExceptions.findIn(actor.currentMessage()).stream().anyMatch(Timeouts::isTimeout);
    }

    /** Returns whether the {@link #unexpectedFailure} fails the test even if it occurs only with a pause. */
    boolean hasDefect() {
        return hasDefect;
    }

    /** Notes an exception that a supervisor has handled or the test has allowed, unless an injected fault explains it. */
    void onHandled(Throwable cause) {
        if (firstHandledType.isEmpty() && !world.faults.excuses(cause)) {
            firstHandledType = TestIdentity.rootCause(cause).getClass().getName();
        }
    }

    /** Returns the class name of the first exception that {@link #onHandled} has noted, or an empty string. */
    String firstHandledType() {
        return firstHandledType;
    }

    /** Returns the first defect that the test has not allowed, or else the first other failure that it has not allowed. */
    Optional<Simulation.Failure> unexpectedFailure() {
        return Optional.ofNullable(unexpectedFailure);
    }

    /** Returns a line that says how to allow the failure. */
    static String remedy(Throwable cause) {
        return "\nIf the test expects this, first call simulation.allowFailures("
                + unwrapInitializationFailure(cause).getClass().getSimpleName() + ".class).";
    }

    private static Throwable unwrapInitializationFailure(Throwable cause) {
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
    static Throwable unwrap(Throwable thrown) {
        return thrown instanceof TypedActorFailedException wrapped ? wrapped.cause() : thrown;
    }

    List<Simulation.Failure> failures() {
        return List.copyOf(failures);
    }

    /** Records the watchdog's violation and interrupts the stuck turn, if that turn is still running. */
    void onTurnTimedOut(WorldViolationException violation, BooleanSupplier isRunning, Thread thread) {
        synchronized (timeoutLock) {
            if (isRunning.getAsBoolean()) {
                if (turnTimeout == null) {
                    turnTimeout = violation;
                }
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
        throwIfTimedOut(/* thrown= */ null);
        var call = externalCalls.poll();
        hasErrors |= !externalCalls.isEmpty();
        if (call != null) {
            throw new WorldViolationException(
                    call.description + " came from thread \"" + call.thread
                            + "\", which is outside the simulation: "
                            + "its timing is nondeterministic" + Simulation.missingAgentHint(),
                    call.callSite);
        }

        var actorFailure = guardianFailure;
        guardianFailure = null;
        if (!deferredErrors.isEmpty()) {
            hasErrors |= deferredErrors.size() > 1;
            rethrow(deferredErrors.remove(0)); // the actor failure that it caused is not reported separately
        }
        if (actorFailure != null) {
            throw actorFailure;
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
            violation = turnTimeout;
            turnTimeout = null;
            if (violation == null) {
                return;
            }
            Thread.interrupted(); // clears the watchdog's interrupt
        }
        if (thrown != null) {
            violation.addSuppressed(thrown);
        }
        guardianFailure = null; // the actor failure that the interrupt caused is not reported separately
        hasErrors = !deferredErrors.isEmpty() || !externalCalls.isEmpty();
        throw violation;
    }
}
