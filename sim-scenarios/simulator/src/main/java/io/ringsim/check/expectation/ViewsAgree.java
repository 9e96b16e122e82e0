package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.check.RingInvariants;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Expects all running nodes to have the same ring view at the end of the run, and also at the virtual time
 * {@code within}, if given.
 */
public record ViewsAgree(Optional<Duration> within) implements Expectation {

    static final ExpectationKind<ViewsAgree> KIND = new ExpectationKind<>(
            ViewsAgree.class,
            Form.of(
                    (expected, within) -> new ViewsAgree(within),
                    key("views_agree", ExpectationKind.TRUE).asField(any -> true),
                    TimeLimits.WITHIN.asField(ViewsAgree::within)));

    @Override
    public Optional<Duration> comparesViewsAt() {
        return within;
    }

    @Override
    public Premise premise() {
        return within.isEmpty() ? Premise.NONE : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = "views agree" + TimeLimits.format(within);
        var disagreementsAtDeadline = within.map(run::disagreementsAt).orElse(List.of());
        if (!disagreementsAtDeadline.isEmpty()) {
            return disagreement(
                            name,
                            /* isOpen= */ false,
                            "ring views still differed at the deadline: " + String.join("; ", disagreementsAtDeadline))
                    .withDecisionTime(within);
        }
        var violations = RingInvariants.problems(RingInvariants.viewsAgree(run.ring()));
        return violations.isEmpty()
                ? new Finding(name, /* holds= */ true, /* isOpen= */ true, "")
                : disagreement(name, /* isOpen= */ true, String.join("; ", violations));
    }

    private static Finding disagreement(String name, boolean isOpen, String detail) {
        return new Finding(name, /* holds= */ false, isOpen, detail)
                .withEvidence(Optional.of(Violation.of(ViolationKind.VIEWS_DIFFER, detail)));
    }
}
