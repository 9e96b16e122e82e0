package io.ringsim.cql.statement;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestTrace;
import io.ringsim.client.TracedRequest;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import java.util.function.Function;

/**
 * One step in the execution of a statement: either the final response, or a request to the node with a continuation for
 * its reply. Steps are plain values; the caller that runs them holds the reference to the node.
 */
public sealed interface StatementStep {
    /** The final step, which holds the response to the client. */
    record Done(CqlResponse response) implements StatementStep {
        @Override
        public StatementStep withTracing(RequestTrace trace) {
            return this;
        }
    }

    /** Returns this step with tracing enabled for its request to the node and for all later steps. */
    StatementStep withTracing(RequestTrace trace);

    /** A request to the node that expects exactly one reply. */
    record Ask<O>(Class<O> replyType, Function<ActorRef<O>, Node.Command> request, Function<O, StatementStep> then)
            implements StatementStep {
        @Override
        public StatementStep withTracing(RequestTrace trace) {
            return new Ask<>(
                    replyType,
                    replyTo -> wrapForTracing(request.apply(replyTo), trace),
                    outcome -> then.apply(outcome).withTracing(trace));
        }

        /** Returns true if the request changes nothing, so that the statement may be abandoned after it. */
        public boolean isRead() {
            return replyType == ReadOutcome.class || replyType == TracedRequest.Known.class;
        }

        private static Node.Command wrapForTracing(Node.Command command, RequestTrace trace) {
            return command instanceof ClientCommand client ? new ClientCommand.Traced(client, trace) : command;
        }

        /** Returns the next step, given the node's reply. */
        public StatementStep resume(Object outcome) {
            return then.apply(replyType.cast(outcome));
        }
    }
}
