package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.process.NodeInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Expects a node to reach a state no later than {@code within} after the start of the run, and to still be in that
 * state at the end.
 */
public record ReachesState(NodeId node, NodeState state, Optional<Duration> within) implements Expectation {
    static final String KEY = "node";
    private static final KeyType<NodeState> STATE = KeyType.of(
                    MappingSchema.enumOf(Stream.of(NodeState.values())
                            .map(NodeState::toString)
                            .toList()),
                    NodeState::read,
                    NodeState::toString)
            .withCheck(ReachesState::requirePossible);
    static final ExpectationKind<ReachesState> KIND = new ExpectationKind<>(
            ReachesState.class,
            Form.of(
                    ReachesState::new,
                    key(KEY, KeyType.NODE).asField(ReachesState::node),
                    FormKey.required("state", STATE, "use state: NORMAL").asField(ReachesState::state),
                    TimeLimits.WITHIN.asField(ReachesState::within)));

    private static void requirePossible(NodeState state, ScenarioSymbols symbols) {
        boolean isMoved = symbols.timeline().stream()
                .anyMatch(step ->
                        step.action() instanceof OperatorAction operation && operation.leadsTo(NodeState.MOVING));
        KeyType.require(state != NodeState.MOVING || isMoved, "no step makes a node MOVING", "expect another state");
    }

    @Override
    public Premise premise() {
        return state == NodeState.NORMAL || state == NodeState.LEFT ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var claim = new NodeClaim(node, "is " + state + TimeLimits.format(within));
        return evaluate(run, node + " " + claim.text()).withClaim(claim);
    }

    private Finding evaluate(Observations run, String name) {
        var removedAt = run.removalOf(node).flatMap(TrackedOperation::endedAt);
        if (removedAt.isPresent() && state == NodeState.LEFT) {
            var detail = "removed at " + TimeLimits.format(removedAt.get());
            return new Finding(name, !TimeLimits.isLate(removedAt.get(), within), /* isOpen= */ false, detail)
                    .withDecisionTime(removedAt);
        }
        boolean isOpen = !TimeLimits.isLate(run.ring().now(), within);
        var history = run.modesOf(node);
        if (history.isEmpty()) {
            return new Finding(name, /* holds= */ false, isOpen, node + " never started");
        }
        if (run.ring().isMemberWithEmptyDisk(node)) {
            return new Finding(
                    name, /* holds= */ false, isOpen, "the node has restarted with an empty disk, and cannot rejoin");
        }
        var last = history.getLast();
        var mismatch = findMismatch(run.ring().node(node), last);
        if (mismatch.isPresent()) {
            var missedDeadline =
                    within.filter(deadline -> deadline.compareTo(run.ring().now()) < 0);
            return new Finding(name, /* holds= */ false, isOpen, mismatch.get()).withDecisionTime(missedDeadline);
        }
        boolean isInTime = !TimeLimits.isLate(last.at(), within);
        var detail = isInTime
                ? "since " + TimeLimits.format(last.at())
                : "only since " + TimeLimits.format(last.at()) + "; within counts from the start of the run";
        return new Finding(name, /* holds= */ isInTime, /* isOpen= */ isInTime, detail)
                .withDecisionTime(isInTime ? Optional.of(last.at()) : within);
    }

    private Optional<String> findMismatch(NodeInspector inspector, Observations.ModeSince last) {
        if (last.mode() != state.mode()) {
            return Optional.of("the node has been " + last.mode() + " since " + TimeLimits.format(last.at())
                    + (inspector.isMemberInSurvey() ? ", in write survey mode; add a join step after that start" : ""));
        }
        // A node does not change its mode if it never hears of its eviction.
        return state == NodeState.LEFT || inspector.isPresent()
                ? Optional.empty()
                : Optional.of("the node was removed or replaced");
    }

    @Override
    public boolean isOverdue(Observations run) {
        return TimeLimits.isLate(run.ring().now(), within) && evaluate(run).hasFailed();
    }
}
