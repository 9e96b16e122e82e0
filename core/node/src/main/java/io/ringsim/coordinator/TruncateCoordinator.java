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
 *
 * @param schemaProposer the actor of this node, which proposes schema changes on the coordinator's behalf
 */
record TruncateCoordinator(
        NodeId self,
        TableId table,
        List<NodeId> members,
        ActorRef<? super Coordinator.ProposeSchema> schemaProposer,
        WaitingClient<WriteOutcome> client) {
    /** Proposes the change, and proposes it again if another schema change comes first. */
    Behavior<SchemaOutcome> propose(Schema baseSchema) {
        if (baseSchema.table(table).isEmpty()) {
            return end(new NotCoordinated("unconfigured table " + table.table()));
        }
        return Behaviors.setup(context -> {
            schemaProposer.tell(
                    new Coordinator.ProposeSchema(baseSchema, baseSchema.truncate(table), context.getSelf()));
            return Behaviors.receiveMessage(outcome -> outcome instanceof SchemaOutcome.Outdated outdated
                    ? propose(outdated.current())
                    : end(toWriteOutcome(outcome)));
        });
    }

    /** Translates the final outcome of the schema change into that of a write at consistency level ALL. */
    private WriteOutcome toWriteOutcome(SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Changed changed) {
            // The change is committed, but the client gets a timeout if any member has not applied it in time.
            var applied = members.stream()
                    .filter(member -> !changed.late().contains(member))
                    .sorted()
                    .toList();
            return applied.size() == members.size()
                    ? new WriteOutcome.Written(applied, changed.warnings())
                    : timedOut(applied.size());
        }
        if (outcome instanceof SchemaOutcome.TimedOut) {
            // The change may still take effect, but no member is known to have applied it.
            return timedOut(/* applied= */ 0);
        }
        if (outcome instanceof SchemaOutcome.Unavailable unavailable) {
            // If a majority of the voters responded, the change failed because too few could store their votes.
            boolean isMajorityAlive = unavailable.alive() >= unavailable.required();
            return isMajorityAlive
                    ? failed(unavailable.reason())
                    : new Unavailable(ConsistencyLevel.ALL, members.size(), unavailable.alive());
        }
        // Only a refusal remains, because propose() retries an outdated change.
        return failed(((SchemaOutcome.Refused) outcome).reason());
    }

    private WriteOutcome timedOut(int applied) {
        return new WriteOutcome.WriteTimedOut(ConsistencyLevel.ALL, applied, members.size(), WriteType.SIMPLE);
    }

    /** Returns a failure that no member has acknowledged, and attributes the reason to this node. */
    private WriteOutcome failed(String reason) {
        var reasons = new TreeMap<NodeId, Rejection>();
        reasons.put(self, new Rejection.Other(reason));
        return new WriteOutcome.WriteFailed(ConsistencyLevel.ALL, 0, members.size(), WriteType.SIMPLE, reasons);
    }

    private Behavior<SchemaOutcome> end(WriteOutcome outcome) {
        client.tell(outcome);
        return Behaviors.stopped();
    }
}
