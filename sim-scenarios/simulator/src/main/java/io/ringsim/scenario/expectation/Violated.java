package io.ringsim.scenario.expectation;

import io.ringsim.check.CheckResult;
import io.ringsim.check.Violation;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.YamlText;
import java.util.List;

/**
 * Expects the run to violate an invariant, for scenarios that demonstrate a failure. That violation does not fail the
 * run.
 *
 * @param invariant the invariant's name, as printed in reports
 */
public record Violated(String invariant) implements Expectation {
    static final String KEY = "violated";
    static final ExpectationKind KIND = new ExpectationKind(
            KEY,
            MappingSchema.EMPTY.requiredKey(KEY, "{ \"type\": \"string\" }"),
            keys -> keys.keys().read(KEY, name -> parse(name, keys.known().checks())));

    private static Violated parse(String name, List<String> checks) {
        if (!checks.contains(name)) {
            throw new MalformedText("'" + name + "' is not the name of a check", Suggestion.remedy(name, checks));
        }
        return new Violated(name);
    }

    @Override
    public void write(InlineYaml expectation) {
        expectation.put(KEY, YamlText.quoted(invariant));
    }

    @Override
    public boolean allowsViolationOf(String name) {
        return name.equals(invariant);
    }

    @Override
    public Finding evaluate(Observations run) {
        var result = run.checks().getOrDefault(invariant, CheckResult.of(0, List.of()));
        var found = result.violations();
        String otherwise =
                result.status() == CheckResult.Status.PASSED ? "the check passed" : "the check examined nothing";
        return new Finding(
                        "the check '" + invariant + "' fails",
                        !found.isEmpty(),
                        found.isEmpty(),
                        found.isEmpty() ? otherwise : found.get(0).message())
                .about(found.stream().findFirst().flatMap(Violation::location));
    }
}
