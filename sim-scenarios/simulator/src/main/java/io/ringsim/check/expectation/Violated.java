package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.CheckResult;
import io.ringsim.yaml.YamlText;
import java.util.List;

/**
 * Expects the run to violate an invariant, for scenarios that demonstrate a failure. That violation does not fail the
 * run.
 *
 * @param invariant the invariant's name, as printed in reports
 */
record Violated(String invariant) implements Expectation {

    private static final KeyType<Violated> CHECK = new KeyType<>(
            "{ \"type\": \"string\" }",
            (keys, key, symbols) -> keys.read(key, name -> parse(name, symbols.checkNames())),
            violated -> YamlText.quoteIfNeeded(violated.invariant));
    static final ExpectationKind<Violated> KIND = new ExpectationKind<>(Violated.class, key("violated", CHECK));

    private static Violated parse(String name, List<String> checks) {
        if (!checks.contains(name)) {
            throw new MalformedTextException(
                    "'" + name + "' is not the name of a check", Suggestion.remedy(name, checks));
        }
        return new Violated(name);
    }

    @Override
    public boolean allowsViolationOf(String name) {
        return name.equals(invariant);
    }

    @Override
    public boolean needsEveryRequest() {
        return true;
    }

    @Override
    public Finding evaluate(Observations run) {
        var result = run.checks().getOrDefault(invariant, CheckResult.of(0, List.of()));
        var violations = result.violations();
        String detailIfNotViolated =
                result.status() == CheckResult.Status.PASSED ? "the check passed" : "the check examined nothing";
        return new Finding(
                        "the check '" + invariant + "' fails",
                        /* holds= */ !violations.isEmpty(),
                        /* isOpen= */ violations.isEmpty(),
                        violations.isEmpty()
                                ? detailIfNotViolated
                                : violations.get(0).message())
                .withEvidence(violations.stream().findFirst());
    }
}
