package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.ChangeProgress;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationPreconditions;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.dispatch.OperationSteps;
import io.ringsim.operation.logged.ReplicationDriver;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.spi.Handoff;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts a node's operations as child actors, and handles their reports. Runs on the node's actor. */
final class NodeOperations {
    final RepairInterruptions interruptions;

    private final NodeWiring node;
    private final LocalNodeState state;
    private final OperationSlot slot;
    private final StreamerNotices notices;

    private int operationCount;
    private @Nullable ActorRef<Operation.Command> replicationDriver;

    /** The progress that the last operation has handed back, from which the next one may resume a logged change. */
    private Optional<ChangeProgress> progress = Optional.empty();

    NodeOperations(NodeWiring node) {
        this.node = node;
        this.state = node.state;
        this.slot = new OperationSlot(node.context);
        this.interruptions = new RepairInterruptions(slot, node.repairs, this::begin);
        this.notices = new StreamerNotices(
                node.self, node.streamer, node.settings.operations().rules().has(Improvement.RESUMES_STREAMS));
        notices.onRingChanged(state.knowledge());
    }

    void onCancelledByOperator(String reason) {
        slot.runningRequest().ifPresent(_ -> notices.onCancelledByOperator());
        slot.tell(new Operation.Cancel(reason));
    }

    /** Forwards a command to the running operation, if any. */
    void tell(Operation.Command command) {
        slot.tell(command);
    }

    private void begin(Node.Operate command) {
        var request = command.request();
        if (request instanceof Join && node.lifecycle.isMemberInSurvey()) {
            node.lifecycle.become(Mode.NORMAL); // StorageService#joinRing
            command.replyTo().tell(new Operation.Completed(List.of()));
            return;
        }
        var preconditions = new OperationPreconditions(
                node.self,
                node.settings.location(),
                state.mode().role(),
                state.record().stage(),
                slot.runningRequest());
        var rejection = preconditions.rejectionReason(request);
        if (rejection.isPresent()) {
            command.replyTo().tell(new Operation.Refused(Operation.Cause.WRONG_STATE, rejection.get()));
            return;
        }
        operationCount++;
        maybeResetProgress(request);
        node.startup.onOperationStarted(request, state.record());
        boolean isConcurrent = request.kind().has(OperationKind.Effect.CONCURRENT);
        var context = isConcurrent
                ? newContext(slot.spawnOutcomeForwarder(command.replyTo()), Optional.empty())
                : newContext(
                        node.context.messageAdapter(Operation.Report.class, Node.WrappedOperationEvent::new), progress);
        var steps = context.withFailureHandling(OperationSteps.create(context, request, state.knowledge()));
        if (isConcurrent) {
            node.context.spawnAnonymous(steps);
        } else {
            slot.begin(request, operationCount, steps, command.replyTo());
        }
    }

    /** Applies {@code cassandra.reset_bootstrap_progress} as {@code StorageService#bootstrap} does, and a resumption does not. */
    private void maybeResetProgress(Request request) {
        boolean beginsJoin =
                (request instanceof Bootstrap || request instanceof Replace) && state.mode() != Mode.JOINING;
        if (beginsJoin && node.settings.operations().resetBootstrapProgress().orElse(false)) {
            state.forgetStreamedRanges();
        }
    }

    private OperationContext newContext(ActorRef<Operation.Report> owner, Optional<ChangeProgress> earlierProgress) {
        var actors = new OperationContext.Actors(
                node.membership,
                node.streamer,
                node.store,
                node.repairs,
                node.bootstrapTokens,
                node::getOrSpawnRemovals,
                node.context.messageAdapter(MetadataRequest.class, Node.AskMetadata::new),
                node.context.messageAdapter(Handoff.class, Node.HandOff::new));
        return new OperationContext(
                node.self,
                state.mode() == Mode.JOINING,
                node.self + "-" + state.generation() + "-" + operationCount,
                node.settings.operations(),
                state.record().withGeneration(state.startGeneration()),
                actors,
                earlierProgress,
                owner);
    }

    /** Passes a new view to the running operation, and to the driver of changes of replication, which starts when due. */
    void onRingChanged(RingKnowledge knowledge) {
        notices.onRingChanged(knowledge);
        slot.tell(new Operation.RingChanged(knowledge));
        if (replicationDriver != null) {
            replicationDriver.tell(new Operation.RingChanged(knowledge));
        } else if (ReplicationDriver.isDueOn(node.self, knowledge)) {
            var context = newContext(node.context.getSystem().ignoreRef(), Optional.empty());
            replicationDriver = node.context.spawn(ReplicationDriver.create(context, knowledge), "replication-driver");
            node.context.watch(replicationDriver);
        }
    }

    /** Reports that a replica serves its old copy of some ranges, if the running operation can have caused that. */
    void onOldCopyServed(MissingData stale) {
        var request = slot.runningRequest();
        if (request.flatMap(Request::deadNode).isPresent()) {
            slot.addStaleCopy(stale);
            publish(new Operation.Step(stale.toString(), List.of(stale), /* isWarning= */ false));
        } else if (request.orElse(null) instanceof Alter || request.orElse(null) instanceof Decommission) {
            publish(new Operation.Step(stale.toString(), List.of(), /* isWarning= */ true));
        }
    }

    void onReport(Operation.Report report) {
        switch (report) {
            case Operation.Filled filled -> onFilled(filled);
            case Operation.PersistState request -> onPersistState(request);
            case Operation.EndedWithProgress ended -> onEnded(ended.outcome(), Optional.of(ended.progress()));
            case Operation.Ended ended -> onEnded(ended.outcome(), Optional.empty());
            case Operation.Event event -> publish(event);
        }
    }

    /**
     * Notifies the replicas that a repair or rebuild has given them the data of some ranges. This is skipped until the
     * metadata log has changed the topology, because no replica can be waiting for such data before then.
     */
    private void onFilled(Operation.Filled filled) {
        if (state.knowledge().topologyEpoch() > 0) {
            var message = new MetadataMessage.Filled(filled.ranges(), filled.sources());
            filled.replicas()
                    .forEach(replica -> node.network.send(node.self, replica, MetadataMessage.CHANNEL, message));
        }
    }

    private void onPersistState(Operation.PersistState request) {
        // Watchers receive only the tokens of a state that the operation saves.
        publish(new Operation.Checkpoint(request.tokens()));
        if (!state.isDrained()) {
            if (node.metadataLog.letsOperationsSetStage()) {
                state.setStageAndTokens(request);
            }
            state.saveProgress(request);
        }
    }

    private void onEnded(Operation.Outcome reported, Optional<ChangeProgress> lastProgress) {
        progress = lastProgress;
        var outcome = slot.withStaleCopies(reported);
        publish(new Operation.Ended(outcome));
        notices.onOperationEnded(slot.runningRequest().orElseThrow().kind(), outcome);
        node.lifecycle.onOperationEnded();
        interruptions.end(outcome);
    }

    private void publish(Operation.Event event) {
        node.watcher.tell(
                new Node.OperationProgressed(node.self, slot.runningRequest().orElseThrow(), event));
    }
}
