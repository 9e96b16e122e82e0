package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;

/** Expects the total number of file retries in all stream sessions to be within bounds. */
public record Retries(Bounds bounds) implements Expectation {

    private static final Form<Bounds> BOUNDS = Bounds.form(KeyType.COUNT, "use retries: { max: 3 }");
    static final ExpectationKind<Retries> KIND = new ExpectationKind<>(
            Retries.class,
            key("retries", KeyType.mapping(BOUNDS).withSchema("bounds")).map(Retries::new, Retries::bounds));

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var sessions = run.ring().streams().entries();
        long all = sessions.stream()
                .mapToLong(session -> session.result().retries())
                .sum();
        var found = bounds.evaluate("retries", all);
        return sessions.isEmpty() ? new Finding(found.name(), false, true, "nothing was streamed") : found;
    }
}
