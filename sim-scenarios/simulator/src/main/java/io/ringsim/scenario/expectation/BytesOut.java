package io.ringsim.scenario.expectation;

import static io.ringsim.scenario.expectation.ExpectationKind.key;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;

/** Expects the bytes that a node sent by streaming to be within bounds. */
public record BytesOut(NodeId node, Bounds bounds) implements Expectation {
    static final String KEY = "bytes_out";
    static final ExpectationKind<BytesOut> KIND = new ExpectationKind<>(
            BytesOut.class,
            Form.of(
                    BytesOut::new,
                    key(KEY, KeyType.NODE).from(BytesOut::node),
                    Bounds.form(KeyType.SIZE, "use max: 500GiB").from(BytesOut::bounds)));

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        return bounds.evaluateBytes(
                "bytes streamed from " + node, run.ring().streams().bytesOut(node));
    }
}
