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
 * @param invariant the invariant's name, as printed in reports; a former name is replaced by the current name
 */
public record Violated(String invariant) implements Expectation {
    static final String KEY = "violated";
    static final ExpectationKind KIND = new ExpectationKind(
            KEY,
            MappingSchema.EMPTY.requiredKey(KEY, "{ \"type\": \"string\" }"),
            keys -> keys.keys().read(KEY, name -> parse(name, keys.known().checks())));

    public Violated {
        invariant = currentName(invariant);
    }

    private static Violated parse(String name, List<String> checks) {
        var violated = new Violated(name);
        if (!checks.contains(violated.invariant)) {
            throw new MalformedText("'" + name + "' is not the name of a check", Suggestion.remedy(name, checks));
        }
        return violated;
    }

    /** Maps the former name of an invariant to its current name, so that existing scenario files keep working. */
    private static String currentName(String name) {
        return switch (name) {
            case "every node sees the same ring" -> "all nodes have the same ring view";
            case "every node knows who is alive" -> "failure detection is accurate";
            case "only faults damage files" -> "only faults corrupt files";
            case "both ends of a session agree" -> "both ends of a stream session agree";
            case "every request ends" -> "no request stays in flight";
            case "clients read what they wrote" -> "client reads are consistent with writes";
            case "replicas keep what they acknowledged" -> "acknowledged writes are durable";
            case "logged batches are written whole" -> "logged batches are atomic";
            case "repairs bring replicas up to date" -> "repair brings replicas up to date";
            case "reads bring replicas up to date" -> "read repair brings replicas up to date";
            case "writes go to present and future replicas" -> "writes go to current and pending replicas";
            case "a failed operation leaves the ring as it was" -> "membership matches operation outcomes";
            case "streams fail only for a reason" -> "streams fail only after a fault";
            case "members are not forgotten", "members are not dropped from the ring" ->
                "healthy nodes are not evicted";
            case "nodes stream no faster than they may" -> "streaming respects the throughput limit";
            case "no session waits longer than its timeout" -> "stream sessions time out on silent peers";
            case "a joiner copies the replica it relieves" -> "bootstrap streams from the displaced replica";
            case "operations complete, or end as expected" -> "operations complete or end as expected";
            case "no actor fails" -> "no actor throws an exception";
            case "nodes answer every request" -> "every request gets a response";
            default -> name;
        };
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
