package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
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
        return plan(
                keyspaces,
                choice,
                planner,
                (movement, system) ->
                        system instanceof RangeMovement small ? withWarnings(movement, small.warnings()) : system);
    }

    /** Plans a decommission. A receiver that is down fails it only if there are rows to send ({@code StreamSession#start}). */
    static MovementPlan send(
            List<Keyspace> keyspaces, SourceChoice choice, Function<List<Keyspace>, MovementPlan> planner) {
        return plan(keyspaces, choice, planner, (movement, system) -> {
            if (!(system instanceof RangeMovement small)) {
                return system;
            }
            return withWarnings(
                    movement,
                    small.transfers().stream()
                            .map(Transfer::to)
                            .distinct()
                            .filter(choice.alive().negate())
                            .filter(down -> movement.transfers().stream()
                                    .noneMatch(transfer -> transfer.to().equals(down)))
                            .map(down -> new MovementWarning.Other(
                                    down + " is down but gains ranges of the system keyspaces: the operation fails if"
                                            + " those ranges hold rows, such as roles or repair history"))
                            .toList());
        });
    }

    /**
     * Plans a rebuild from one datacenter. Altering the system keyspaces is part of adding a datacenter, so a ring with
     * several datacenters cannot be assumed to have the defaults, and their rejection is only a warning.
     */
    static MovementPlan rebuild(
            List<Keyspace> keyspaces, SourceChoice choice, Function<List<Keyspace>, MovementPlan> planner) {
        return plan(
                keyspaces,
                choice,
                planner,
                (movement, system) -> withWarnings(
                        movement,
                        system instanceof RangeMovement small
                                ? small.warnings()
                                : List.of(
                                        new MovementWarning.Other(
                                                "if the system keyspaces still use SimpleStrategy, the rebuild fails with \"Unable to find"
                                                        + " sufficient sources\": alter them to NetworkTopologyStrategy first"))));
    }

    private static MovementPlan plan(
            List<Keyspace> keyspaces,
            SourceChoice choice,
            Function<List<Keyspace>, MovementPlan> planner,
            BiFunction<RangeMovement, MovementPlan, MovementPlan> combine) {
        var plan = planner.apply(keyspaces);
        var system = choice.rules().unalteredSystemKeyspaces(keyspaces);
        return plan instanceof RangeMovement movement && !system.isEmpty()
                ? combine.apply(movement, planner.apply(system))
                : plan;
    }

    private static RangeMovement withWarnings(RangeMovement movement, List<? extends MovementWarning> warnings) {
        return new RangeMovement(
                movement.node(),
                movement.transfers(),
                movement.missing(),
                Stream.concat(movement.warnings().stream(), warnings.stream())
                        .distinct()
                        .toList());
    }
}
