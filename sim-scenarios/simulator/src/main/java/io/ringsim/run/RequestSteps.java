package io.ringsim.run;

import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.Optional;

/** Translates the requests of a Java test into the actions of a scenario file. */
final class RequestSteps {
    private RequestSteps() {}

    /** Returns the action that sends a request to the given node, after the steps of the scenario. */
    static OperatorAction of(Request request, NodeId receiver, Scenario scenario) {
        var node = request.node();
        if (request.kind().has(Effect.JOINS)
                && request.kind().has(Effect.STREAMS_GAINED_RANGES)
                && scenario.step(request.name(), node).isPresent()) {
            return new OperatorAction.Resume(node, Optional.empty());
        }
        if (request instanceof Bootstrap join) {
            return new OperatorAction.Bootstrap(
                    node, join.location(), Math.max(1, join.tokens().size()), join.tokens(), true);
        }
        if (request instanceof Join join) {
            return new OperatorAction.Bootstrap(
                    node, join.location(), join.tokens().size(), join.tokens(), false);
        }
        if (request instanceof Replace replace) {
            return new OperatorAction.Replace(node, replace.replaced(), replace.location());
        }
        return new OperatorAction.Requested(
                request,
                OperatorAction.Requested.of(request).values(),
                Optional.of(receiver).filter(any -> request.isRunByAnotherNode()));
    }
}
