package io.ringsim.scenario.expectation;

import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.sim.Invariant;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Expects all running nodes to have the same ring view at the end of the run, and also at the virtual time
 * {@code within}, if given.
 */
public record ViewsAgree(Optional<Duration> within) implements Expectation {
    static final String KEY = "views_agree";
    static final ExpectationKind KIND = new ExpectationKind(
            KEY,
            MappingSchema.EMPTY.requiredKey(KEY, "{ \"const\": true }").optionalKey("within", "time"),
            ViewsAgree::read);

    static Optional<ViewsAgree> read(ExpectationKeys keys) {
        var within = keys.within();
        return keys.isExpected(KEY) ? Optional.of(new ViewsAgree(within)) : Optional.empty();
    }

    @Override
    public void write(InlineYaml expectation) {
        expectation.put(KEY, "true");
        TimeLimits.write(expectation, within);
    }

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
        var early = within.map(run::disagreementsAt).orElse(List.of());
        if (!early.isEmpty()) {
            return new Finding(
                            name,
                            false,
                            false,
                            "ring views still differed at the deadline: " + String.join("; ", early))
                    .since(within);
        }
        var violations = Invariant.viewsAgree().violations(run.ring());
        return new Finding(name, violations.isEmpty(), true, String.join("; ", violations));
    }
}
