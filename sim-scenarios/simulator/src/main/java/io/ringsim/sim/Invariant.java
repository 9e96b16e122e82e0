package io.ringsim.sim;

import io.ringsim.plugin.Plugin;
import io.ringsim.verdict.Check;
import java.util.List;
import java.util.function.Function;

/**
 * A property that a ring must satisfy regardless of the injected faults, and the plug-in interface for such properties.
 * An invariant is called on the thread that runs the ring.
 *
 * <pre>{@code
 * class EnoughMembers implements Invariant {
 *     public String name() {
 *         return "enough-members";
 *     }
 *
 *     public List<String> violations(SimulatedRing ring) {
 *         return ring.members().size() >= 3 ? List.of() : List.of("only " + ring.members() + " remain");
 *     }
 * }
 * }</pre>
 *
 * <p>A scenario file lists custom invariants under {@code invariants:}. Each run has one instance, which is checked once
 * the ring has settled, and also periodically if the entry has {@code every:}. A ring has <em>settled</em> when no fault is
 * active, all operations have ended and gossip has converged.
 *
 * <p>Every run checks the built-in invariants by itself. The static methods return those that a test may also want to
 * assert at a certain moment, with {@link SimulatedRing#expect}. Each of them is violated if no member is running.
 */
public interface Invariant extends Plugin {
    /** {@return the name that reports print} */
    @Override
    String name();

    /**
     * Checks the invariant against the current state of a ring, which it must not change.
     *
     * @return one message per violation; empty if the invariant holds
     */
    List<String> violations(SimulatedRing ring);

    /** {@return the invariant that all running members of a settled ring have the same ring view} */
    static Invariant viewsAgree() {
        return of(Check.VIEWS_AGREE.title(), SimulatedRing::viewDifferences);
    }

    /** {@return the invariant that every member of a settled ring has the initial data of all ranges that it replicates} */
    static Invariant replicasHoldTheirRanges() {
        return of(Check.RANGES_ARE_HELD.title(), SimulatedRing::missingData);
    }

    /**
     * {@return the invariant that no member has data outside the ranges that it replicates} It applies only after a
     * cleanup of every member.
     */
    static Invariant onlyReplicasHoldData() {
        return of(Check.ONLY_REPLICAS_HOLD_DATA.title(), SimulatedRing::foreignData);
    }

    /**
     * {@return the invariant that all replicas of each partition have the same live rows, values and write timestamps}
     * It applies to tables with rows, once hints, read repair or a repair have brought all replicas up to date.
     */
    static Invariant replicasAgree() {
        return of("replicas have the same rows", SimulatedRing::replicaDifferences);
    }

    private static Invariant of(String name, Function<SimulatedRing, List<String>> check) {
        return new Invariant() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public List<String> violations(SimulatedRing ring) {
                return check.apply(ring);
            }
        };
    }
}
