package io.ringsim.operation.step;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.ChangeProgress;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.service.BootstrapTokenService;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.service.Repairs;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.schema.Schema;
import io.ringsim.spi.FailureHook;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The context of an operation: its node, the settings, and the actors that its steps use.
 *
 * @param isJoining whether the node is already JOINING, so that the operation resumes an earlier attempt
 * @param planId the id of the stream plan, unique per node and generation
 * @param record the node's persisted state when the operation starts
 * @param progress the progress of the last logged topology change of this process, when the operation starts
 * @param owner receives the operation's events and outcome
 */
public record OperationContext(
        NodeId node,
        boolean isJoining,
        String planId,
        OperationSettings settings,
        NodeRecord record,
        Actors actors,
        Optional<ChangeProgress> progress,
        ActorRef<? super Operation.Report> owner) {
    /**
     * The actors of the node to which the steps send commands.
     *
     * @param tokenService the bootstrap token service; present only if tokens are chosen by load
     * @param removals supplies the actor that handles node removals; only the node's actor may call the supplier, while it
     *     creates the steps
     * @param metadata the node's metadata log
     */
    public record Actors(
            ActorRef<Membership.Command> membership,
            ActorRef<RangeStreamer.Command> streamer,
            ActorRef<LocalStore.Command> store,
            ActorRef<Repairs.Command> repairs,
            Optional<ActorRef<BootstrapTokenService.Command>> tokenService,
            Supplier<ActorRef<Removals.Command>> removals,
            ActorRef<MetadataRequest> metadata,
            ActorRef<Handoff> coordinator) {}
    /** Returns whether the operation skips the ranges that earlier attempts received. */
    public boolean isResumable() {
        boolean resets = settings.resetBootstrapProgress().orElse(false);
        return settings.resumable() && !(resets && settings.rules().resetsProgressAtEachFetch());
    }

    /** Returns the newest schema that the node knew when the operation started. A member always has one. */
    public Schema schema() {
        return record.metadata().schema().orElseThrow();
    }

    /**
     * Returns the transfers that still have to run. Cassandra looks up a range and its receiver, whatever the source
     * was ({@code system.available_ranges}, {@code system.transferred_ranges}).
     */
    List<Transfer> remainingTransfers(List<Transfer> planned) {
        var skippedKeys = new HashSet<List<?>>();
        for (var transfer : record.done()) {
            boolean maySkip = transfer.to().equals(node) ? isResumable() : settings.resumable();
            if (maySkip) {
                skippedKeys.add(resumeKey(transfer));
            }
        }
        return planned.stream()
                .filter(transfer -> !skippedKeys.contains(resumeKey(transfer)))
                .toList();
    }

    /** Returns the key by which a planned transfer matches a completed one. The source counts only if the node forgets streamed ranges. */
    private List<?> resumeKey(Transfer transfer) {
        return settings.forgetsStreamedRanges()
                ? List.of(transfer)
                : List.of(transfer.keyspace(), transfer.range(), transfer.to());
    }

    /**
     * Returns whether the transfers must not be fetched, because resuming is disabled and the node has already received ranges of
     * the same keyspaces. This is the check in Cassandra 5.0's {@code RangeStreamer#fetchAsync}.
     */
    public boolean abortsFetchOf(List<Transfer> transfers) {
        var keyspaces = transfers.stream().map(Transfer::keyspace).collect(Collectors.toSet());
        return settings.requiresResumeDecision()
                && record.done().stream()
                        .anyMatch(transfer -> transfer.to().equals(node) && keyspaces.contains(transfer.keyspace()));
    }

    /** Wraps the steps, so that an exception cancels the operation's streams, stops a running cleanup, and fails the operation. */
    public Behavior<Operation.Command> withFailureHandling(Behavior<Operation.Command> steps) {
        return FailureHook.around(Operation.Command.class, steps, reason -> {
            actors.streamer().tell(new RangeStreamer.Cancel(planId, reason));
            actors.store().tell(Maintenance.StopCleanup.INSTANCE);
            owner.tell(new Operation.Ended(new Operation.Failed(reason, List.of())));
        });
    }
}
