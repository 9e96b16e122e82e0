package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteType;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.TreeMap;

/**
 * Coordinates one TRUNCATE, as a schema change that gives the table a new incarnation. As in Cassandra, the client gets
 * a timeout unless every ring member acknowledges the truncation.
 */
record TruncateCoordinator(
        NodeId self,
        TableId table,
        List<NodeId> members,
        ActorRef<? super Coordinator.ProposeSchema> node,
        WaitingClient<WriteOutcome> client) {
    /** Proposes the change, and proposes it again if another schema change comes first. */
    Behavior<SchemaOutcome> propose(Schema from) {
        if (from.table(table).isEmpty()) {
            return end(new NotCoordinated("unconfigured table " + table.table()));
        }
        return Behaviors.setup(context -> {
            node.tell(new Coordinator.ProposeSchema(from, from.truncated(table), context.getSelf()));
            return Behaviors.receiveMessage(outcome -> outcome instanceof SchemaOutcome.Outdated outdated
                    ? propose(outdated.current())
                    : end(of(outcome)));
        });
    }

    private WriteOutcome of(SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Unavailable minority && minority.alive() < minority.required()) {
            return new Unavailable(ConsistencyLevel.ALL, members.size(), minority.alive());
        }
        if (outcome instanceof SchemaOutcome.Failure failure && !(outcome instanceof SchemaOutcome.TimedOut)) {
            var reasons = new TreeMap<NodeId, Rejection>();
            reasons.put(self, new Rejection.Other(failure.reason()));
            return new WriteOutcome.WriteFailed(ConsistencyLevel.ALL, 0, members.size(), WriteType.SIMPLE, reasons);
        }
        var applied = members.stream()
                .filter(member -> outcome instanceof SchemaOutcome.Changed changed
                        && !changed.late().contains(member))
                .sorted()
                .toList();
        return applied.size() == members.size()
                ? new WriteOutcome.Written(applied)
                : new WriteOutcome.WriteTimedOut(
                        ConsistencyLevel.ALL, applied.size(), members.size(), WriteType.SIMPLE);
    }

    private Behavior<SchemaOutcome> end(WriteOutcome outcome) {
        client.tell(outcome);
        return Behaviors.stopped();
    }
}
