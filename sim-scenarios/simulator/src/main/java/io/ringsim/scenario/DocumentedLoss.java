package io.ringsim.scenario;

import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.Expectation.Premise;

/**
 * Accepts the losses that a rule of {@code docs/reference/guarantees.md} explains. The run still reports them. A
 * scenario with random steps gets this expectation, so that its sweep fails only for bugs.
 *
 * <p>Also accepts the refusal to replace a host that has a quorum of a range. The operator then starts that host
 * again, so that the other steps and checks still apply.
 */
public record DocumentedLoss() implements Expectation {
    @Override
    public boolean allowsDocumentedLoss() {
        return true;
    }

    @Override
    public Premise premise() {
        return Premise.NONE;
    }

    /** Always passes, because a check reports each loss that no rule explains. */
    @Override
    public Finding evaluate(Observations run) {
        return new Finding("only documented data loss", /* holds= */ true, /* isOpen= */ true, /* detail= */ "");
    }
}
