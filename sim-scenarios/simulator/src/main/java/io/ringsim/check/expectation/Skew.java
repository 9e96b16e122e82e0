package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.Key;
import io.ringsim.scenario.syntax.KeyType;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Expects the ratio of the largest effective ownership to the mean to be at most {@code max} in every datacenter. */
public record Skew(String keyspace, double max) implements Expectation {

    private static final KeyType<Double> RATIO =
            KeyType.of("{ \"type\": \"number\", \"minimum\": 1 }", Skew::ratio, String::valueOf);
    static final ExpectationKind<Skew> KIND = new ExpectationKind<>(
            Skew.class,
            Form.of(
                    Skew::new,
                    key("skew", KeyType.TEXT.checked(Skew::requireKeyspace)).from(Skew::keyspace),
                    Key.required("max", RATIO, "use max: 1.15").from(Skew::max)));
    private static final double MAX_RATIO = 1e6;

    private static void requireKeyspace(String name, ScenarioSymbols known) {
        if (!known.isKeyspace(name)) {
            throw new MalformedText("unknown keyspace " + name, Suggestion.remedy(name, known.keyspaceNames()));
        }
    }

    private static double ratio(String text) {
        double ratio;
        try {
            ratio = Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            ratio = Double.NaN;
        }
        if (!(ratio >= 1 && ratio < MAX_RATIO)) {
            throw new MalformedText(
                    "'" + text + "' is not a valid ratio of largest to mean ownership",
                    "use a number of at least 1, such as 1.15");
        }
        return ratio;
    }

    @Override
    public Premise premise() {
        return Premise.RING;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = String.format(Locale.ROOT, "skew of %s at most %.3f", keyspace, max);
        var members = run.members();
        var replicated = run.ring().keyspaces().stream()
                .filter(any -> any.name().equals(keyspace))
                .findFirst();
        if (members.isEmpty() || replicated.isEmpty()) {
            return new Finding(name, false, true, "no member is running");
        }
        double worst =
                worst(members.get(), members.get().ownership(replicated.get().replication()));
        return new Finding(name, worst <= max, true, String.format(Locale.ROOT, "%.3f", worst));
    }

    private static double worst(TokenRing members, SortedMap<NodeId, Double> owned) {
        var byDatacenter = new TreeMap<String, DoubleSummaryStatistics>();
        owned.forEach((node, share) -> byDatacenter
                .computeIfAbsent(members.location(node).datacenter(), any -> new DoubleSummaryStatistics())
                .accept(share));
        return byDatacenter.values().stream()
                .filter(shares -> shares.getAverage() > 0)
                .mapToDouble(shares -> shares.getMax() / shares.getAverage())
                .max()
                .orElse(1);
    }
}
