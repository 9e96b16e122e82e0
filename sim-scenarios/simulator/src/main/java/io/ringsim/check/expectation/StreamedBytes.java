package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;

/** Expects the bytes that a node received or sent by streaming to be within bounds. */
public record StreamedBytes(boolean isIncoming, NodeId node, Bounds bounds) implements Expectation {
    static final ExpectationKind<StreamedBytes> IN = kind("bytes_in", true);
    static final ExpectationKind<StreamedBytes> OUT = kind("bytes_out", false);

    private static ExpectationKind<StreamedBytes> kind(String name, boolean isIncoming) {
        var form = Form.of(
                (node, bounds) -> new StreamedBytes(isIncoming, node, bounds),
                key(name, KeyType.NODE).from(StreamedBytes::node),
                Bounds.form(KeyType.SIZE, "use max: 500GiB").from(StreamedBytes::bounds));
        return new ExpectationKind<>(StreamedBytes.class, form, bytes -> bytes.isIncoming == isIncoming);
    }

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var streams = run.ring().streams();
        return isIncoming
                ? bounds.evaluateBytes("bytes streamed to " + node, streams.bytesIn(node))
                : bounds.evaluateBytes("bytes streamed from " + node, streams.bytesOut(node));
    }
}
