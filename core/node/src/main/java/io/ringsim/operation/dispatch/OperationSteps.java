package io.ringsim.operation.dispatch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.ClearSnapshot;
import io.ringsim.operation.CompactTables;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Drain;
import io.ringsim.operation.FlushMemtables;
import io.ringsim.operation.Join;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.StreamRanges;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.operation.gossiped.GossipedOperations;
import io.ringsim.operation.logged.LoggedOperations;
import io.ringsim.operation.maintenance.CleanupSteps;
import io.ringsim.operation.maintenance.LoadSnapshotSteps;
import io.ringsim.operation.maintenance.MetadataSteps;
import io.ringsim.operation.maintenance.RebuildSteps;
import io.ringsim.operation.maintenance.RepairSteps;
import io.ringsim.operation.maintenance.StoreSteps;
import io.ringsim.operation.maintenance.StreamRangesSteps;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.ReplicationWait;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.AssassinateSteps;
import io.ringsim.operation.topology.RemoveNodeSteps;
import io.ringsim.operation.topology.TopologyOperations;
import java.time.Duration;
import java.util.Optional;

/** Maps each {@link Request} to the steps that run it, under the node's {@link TopologyProtocol}. */
public final class OperationSteps {
    private OperationSteps() {}

    /** Creates the behavior of the actor that runs the request. Must be called on the node's actor. */
    public static Behavior<Command> create(OperationContext operation, Request request, RingKnowledge knowledge) {
        var removals = request instanceof RemoveNode
                ? Optional.of(operation.actors().removals().get())
                : Optional.<ActorRef<Removals.Command>>empty();
        return Steps.begin(operation, steps -> {
            Steps.Next begin = latest -> begin(operation, steps, request, latest, removals);
            var wait = new ReplicationWait(operation, steps, any -> true);
            return switch (request) {
                // A repair may be what a blocked change needs.
                case Repair _ -> wait.begin(knowledge, Duration.ZERO, begin, (later, _) -> begin.apply(later));
                case Decommission _, Rebuild _, Cleanup _, LoadSnapshot _ ->
                    wait.begin(
                            knowledge,
                            ReplicationWait.GRACE_PERIOD,
                            begin,
                            (later, why) -> steps.end(new Operation.Refused(why)));
                case JoinRequest _,
                        Move _,
                        RemoveNode _,
                        Assassinate _,
                        StreamRanges _,
                        TakeSnapshot _,
                        ClearSnapshot _,
                        FlushMemtables _,
                        CompactTables _,
                        Drain _,
                        Alter _,
                        UnsafeRecover _ -> begin.apply(knowledge);
            };
        });
    }

    private static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            Request request,
            RingKnowledge knowledge,
            Optional<ActorRef<Removals.Command>> removals) {
        var topology = topologyOperations(operation, steps);
        return switch (request) {
            case Bootstrap bootstrap -> topology.bootstrap(bootstrap, knowledge);
            case Join join -> topology.join(join, knowledge);
            case Replace replace -> topology.replace(replace, knowledge);
            case Decommission decommission -> topology.decommission(decommission, knowledge);
            case Move move -> topology.move(move, knowledge);
            case RemoveNode removal ->
                topology.refresh(
                        knowledge,
                        new RemoveNodeSteps(operation, steps, topology, removals.orElseThrow(), removal)::begin);
            case Assassinate assassinate ->
                topology.refresh(knowledge, new AssassinateSteps(operation, steps, topology, assassinate)::begin);
            case Rebuild rebuild -> RebuildSteps.begin(operation, steps, topology, rebuild, knowledge);
            case Repair repair -> RepairSteps.begin(operation, steps, topology, repair, knowledge);
            case StreamRanges ranges -> new StreamRangesSteps(operation, steps, topology, ranges).begin(knowledge);
            case Cleanup cleanup -> new CleanupSteps(operation, steps, topology, cleanup).begin(knowledge);
            case LoadSnapshot load -> LoadSnapshotSteps.begin(operation, steps, topology, load, knowledge);
            case TakeSnapshot snapshot -> new StoreSteps(operation, steps).takeSnapshot(snapshot, knowledge);
            case ClearSnapshot clear -> new StoreSteps(operation, steps).clearSnapshot(clear);
            case FlushMemtables _ -> new StoreSteps(operation, steps).flush();
            case CompactTables _ -> new StoreSteps(operation, steps).compact();
            case Drain drain -> new StoreSteps(operation, steps).drain(drain, knowledge);
            case Alter alter -> new MetadataSteps(operation, steps).alter(alter, knowledge);
            case UnsafeRecover recover -> new MetadataSteps(operation, steps).recover(recover, knowledge);
        };
    }

    private static TopologyOperations topologyOperations(OperationContext operation, Steps steps) {
        return switch (operation.settings().topologyProtocol()) {
            case LOG -> new LoggedOperations(operation, steps);
            case GOSSIP -> new GossipedOperations(operation, steps);
        };
    }
}
