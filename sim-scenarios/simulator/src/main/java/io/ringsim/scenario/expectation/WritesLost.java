package io.ringsim.scenario.expectation;

import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.sim.RingClients;
import io.ringsim.workload.Anomaly;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expects the number of acknowledged writes that can no longer be read, for any reason, to be within bounds. */
public record WritesLost(Bounds bounds) implements Expectation {
    static final String KEY = "acknowledged_writes_lost";
    static final ExpectationKind KIND =
            new ExpectationKind(KEY, MappingSchema.EMPTY.requiredKey(KEY, """
        { "anyOf": [ { "$ref": "#/$defs/count" }, { "$ref": "#/$defs/bounds" } ],
          "description": "The number of acknowledged writes that are lost. Requires a workload." }\
        """), WritesLost::read);

    static Optional<WritesLost> read(ExpectationKeys keys) {
        var bounds =
                keys.keys().value(KEY).filter(Yaml.Mapping.class::isInstance).isPresent()
                        ? keys.keys().map(KEY).flatMap(limits -> {
                            var some = keys.bounds(limits, Units::count, "use acknowledged_writes_lost: 0");
                            limits.finish();
                            return some;
                        })
                        : keys.keys().read(KEY, Units::count).map(most -> new Bounds(0, most));
        if (bounds.isPresent() && !keys.known().hasClients()) {
            keys.keys()
                    .error(
                            KEY,
                            "the scenario has no workload, so no write can be lost",
                            "add workload: {}, or remove the expectation");
            return Optional.empty();
        }
        return bounds.map(WritesLost::new);
    }

    @Override
    public void write(InlineYaml expectation) {
        var limits = new InlineYaml();
        bounds.write(limits, Long::toString);
        expectation.put(KEY, limits.toString());
    }

    @Override
    public boolean allowsLostWrites() {
        return bounds.max() > 0;
    }

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.NONE : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var clients = run.clients();
        var lost = clients.stream()
                .flatMap(some -> some.anomalies().stream())
                .filter(Anomaly::isLoss)
                .toList();
        var found = bounds.evaluate("acknowledged writes lost", lost.size());
        var unread = clients.stream()
                .flatMap(some -> some.history().unread().stream())
                .toList();
        var count = unread.isEmpty()
                ? found.detail()
                : "the number is unknown, because the final read of " + Amounts.count(unread.size(), "key")
                        + " failed (first " + unread.get(0) + "); known to be lost: " + found.detail();
        var detail = Stream.concat(Stream.of(count), lost.stream().limit(1).map(Anomaly::toString))
                .collect(Collectors.joining("; "));
        boolean isKnown = unread.isEmpty() || bounds.max() == Long.MAX_VALUE;
        return new Finding(
                        found.name(),
                        found.holds() && isKnown,
                        found.isOpen() && !clients.stream().allMatch(RingClients::isDone),
                        detail)
                .about(lost.stream()
                        .limit(1)
                        .flatMap(first -> clients.stream().flatMap(some -> some.locationOf(first).stream()))
                        .findFirst());
    }
}
