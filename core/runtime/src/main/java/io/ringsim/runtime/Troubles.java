package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.typed.internal.adapter.ActorAdapter.TypedActorFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The errors in a world that could not be thrown to the driver when they occurred. They are thrown to the driver after
 * the step.
 */
final class Troubles {
    private record Intrusion(String what, String thread, WorldViolation where) {}

    private static final int REMEMBERED = 1_000; // failures and intrusions; the first ones tell

    private final VirtualClock clock;
    private final List<WorldViolation> violations = new ArrayList<>();
    private final ConcurrentLinkedQueue<Intrusion> foreign = new ConcurrentLinkedQueue<>();
    private final List<Simulation.Failure> failures = new ArrayList<>();
    private final Object lateness = new Object();
    private @Nullable WorldViolation late; // guarded by lateness
    private @Nullable ActorFailed failure;
    private volatile boolean trouble;

    Troubles(VirtualClock clock) {
        this.clock = clock;
    }

    /** Called on a foreign thread; the driver will throw what is returned here, from its own stack. */
    WorldViolation intrusion(String what) {
        var where = new WorldViolation(
                "here " + what + " left thread \"" + Thread.currentThread().getName() + "\"");
        if (foreign.size() < REMEMBERED) {
            foreign.add(new Intrusion(what, Thread.currentThread().getName(), where));
        }
        trouble = true;
        return where;
    }

    /** Called on the owner's thread by something Akka may swallow: thrown here, and once more to the driver. */
    WorldViolation violation(String what) {
        var violation = new WorldViolation(what);
        violations.add(violation);
        trouble = true;
        return violation;
    }

    /** An actor failed and nothing in it supervised that; its parent will stop it. A guardian's failure is the driver's. */
    void failed(ActorRef actor, Throwable thrown, boolean isGuardian) {
        var cause = cause(thrown);
        if (cause instanceof Runner.Left) {
            return;
        }
        if (failures.size() < REMEMBERED) {
            failures.add(new Simulation.Failure(clock.now(), actor.path().toString(), cause));
        }
        if (isGuardian && failure == null) {
            failure = new ActorFailed(actor.path() + " failed: " + cause, cause);
            trouble = true;
        }
    }

    /** What an actor threw, out of what Akka wrapped it in. */
    static Throwable cause(Throwable thrown) {
        return thrown instanceof TypedActorFailedException wrapped ? wrapped.cause() : thrown;
    }

    /** Every actor that failed unsupervised. */
    List<Simulation.Failure> failures() {
        return List.copyOf(failures);
    }

    /** The watchdog interrupts a turn that does not end, if it is still under way. */
    void late(WorldViolation violation, BooleanSupplier isUnderWay, Thread thread) {
        synchronized (lateness) {
            if (isUnderWay.getAsBoolean()) {
                late = late == null ? violation : late;
                trouble = true;
                thread.interrupt(); // last, since the turn may end at once
            }
        }
    }

    /** Throws the first error that Akka logged or swallowed, or that a foreign thread caused, to the driver. */
    void throwFirst() {
        if (!trouble) {
            return;
        }
        trouble = false;
        throwIfLate(null);
        var intruder = foreign.poll();
        trouble |= !foreign.isEmpty();
        if (intruder != null) {
            throw new WorldViolation(
                    intruder.what + " came from thread \"" + intruder.thread
                            + "\", which is outside the simulated world: "
                            + "its moment depends on the machine, not on the seed" + Simulation.unlessAgent(),
                    intruder.where);
        }
        var bug = failure;
        failure = null;
        if (!violations.isEmpty()) {
            trouble |= violations.size() > 1;
            throw violations.remove(0); // and the actor that failed of it is no news
        }
        if (bug != null) {
            throw bug;
        }
    }

    /** Throws the watchdog's violation, if there is one, with the turn's own exception as a suppressed one. */
    void throwIfLate(@Nullable Throwable thrown) {
        WorldViolation violation;
        synchronized (lateness) {
            violation = late;
            late = null;
            if (violation == null) {
                return;
            }
            Thread.interrupted(); // the watchdog's doing
        }
        if (thrown != null) {
            violation.addSuppressed(thrown);
        }
        failure = null; // an actor that failed of it is no news
        trouble = !violations.isEmpty() || !foreign.isEmpty();
        throw violation;
    }
}
