package io.ringsim.scenario.expectation;

import static io.ringsim.scenario.expectation.ExpectationKind.key;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;

/** Expects the bytes that a node received by streaming to be within bounds. */
public record BytesIn(NodeId node, Bounds bounds) implements Expectation {
    static final String KEY = "bytes_in";
    static final ExpectationKind<BytesIn> KIND = new ExpectationKind<>(
            BytesIn.class,
            Form.of(
                    BytesIn::new,
                    key(KEY, KeyType.NODE).from(BytesIn::node),
                    Bounds.form(KeyType.SIZE, "use max: 500GiB").from(BytesIn::bounds)));

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        return bounds.evaluateBytes(
                "bytes streamed to " + node, run.ring().streams().bytesIn(node));
    }
}
