package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the checks of an operation to the system keyspaces that have their default replication. Those keyspaces can
 * reject the operation or add warnings. They hold almost no data, so their transfers are not part of the plan.
 */
final class SystemKeyspaceChecks {
    private SystemKeyspaceChecks() {}

    /** Plans an operation that fetches ranges, for the given keyspaces and then for the system keyspaces. */
    static MovementPlan fetch(
            List<Keyspace> keyspaces, SourceChoice choice, Function<List<Keyspace>, MovementPlan> planner) {
        return plan(keyspaces, choice, planner, SystemKeyspaceChecks::combineFetch);
    }

    private static MovementPlan combineFetch(RangeMovement movement, MovementPlan systemPlan) {
        return systemPlan instanceof RangeMovement systemMovement
                ? withWarnings(movement, systemMovement.warnings())
                : systemPlan;
    }

    /** Plans a decommission. A receiver that is down fails it only if there are rows to send ({@code StreamSession#start}). */
    static MovementPlan send(
            List<Keyspace> keyspaces, SourceChoice choice, Function<List<Keyspace>, MovementPlan> planner) {
        return plan(keyspaces, choice, planner, (movement, systemPlan) -> combineSend(movement, systemPlan, choice));
    }

    private static MovementPlan combineSend(RangeMovement movement, MovementPlan systemPlan, SourceChoice choice) {
        if (!(systemPlan instanceof RangeMovement systemMovement)) {
            return systemPlan;
        }
        var userReceivers = receiversOf(movement);
        var warnings = new ArrayList<MovementWarning>();
        for (var receiver : receiversOf(systemMovement)) {
            if (!choice.alive().test(receiver) && !userReceivers.contains(receiver)) {
                warnings.add(new MovementWarning.Other(
                        receiver + " is down but gains ranges of the system keyspaces: the operation fails if"
                                + " those ranges hold rows, such as roles or repair history"));
            }
        }
        return withWarnings(movement, warnings);
    }

    private static List<NodeId> receiversOf(RangeMovement movement) {
        return movement.transfers().stream().map(Transfer::to).distinct().toList();
    }

    /** Plans the given keyspaces. Unless that plan is rejected, combines it with a plan for the system keyspaces. */
    private static MovementPlan plan(
            List<Keyspace> keyspaces,
            SourceChoice choice,
            Function<List<Keyspace>, MovementPlan> planner,
            BiFunction<RangeMovement, MovementPlan, MovementPlan> combine) {
        var plan = planner.apply(keyspaces);
        var systemKeyspaces = choice.rules().unalteredSystemKeyspaces(keyspaces);
        return plan instanceof RangeMovement movement && !systemKeyspaces.isEmpty()
                ? combine.apply(movement, planner.apply(systemKeyspaces))
                : plan;
    }

    private static RangeMovement withWarnings(RangeMovement movement, List<MovementWarning> warnings) {
        return new RangeMovement(
                movement.node(),
                movement.transfers(),
                movement.missing(),
                Stream.concat(movement.warnings().stream(), warnings.stream())
                        .distinct()
                        .toList());
    }
}
