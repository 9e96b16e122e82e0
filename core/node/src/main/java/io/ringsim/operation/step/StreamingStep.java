package io.ringsim.operation.step;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.Operation.Streamed;
import io.ringsim.operation.Operation.Streaming;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Finished;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The step that streams an operation's ranges. Completed transfers are persisted after each session, so that a later
 * attempt streams only the rest. The plan's outcome is passed to the operation's next step.
 */
public final class StreamingStep {
    private final Steps steps;
    private final OperationContext operation;
    private final String plan;
    private final Consumer<List<Transfer>> saveProgress;
    private final BiFunction<Finished, RingKnowledge, Behavior<Command>> next;

    private StreamingStep(
            Steps steps,
            OperationContext operation,
            String plan,
            Consumer<List<Transfer>> saveProgress,
            BiFunction<Finished, RingKnowledge, Behavior<Command>> next) {
        this.steps = steps;
        this.operation = operation;
        this.plan = plan;
        this.saveProgress = saveProgress;
        this.next = next;
    }

    /**
     * Starts streaming the transfers.
     *
     * @param command builds the plan from the reply address
     * @param alreadyStreamed the transfers of earlier attempts, which are persisted together with the new ones
     * @param stage the stage to persist with the tokens while streaming, in case the node restarts
     */
    public static Behavior<Command> begin(
            Steps steps,
            OperationContext operation,
            RingKnowledge knowledge,
            Function<ActorRef<RangeStreamer.Event>, RangeStreamer.Stream> command,
            List<Transfer> alreadyStreamed,
            Stage stage,
            List<Token> tokens,
            BiFunction<Finished, RingKnowledge, Behavior<Command>> next) {
        var stream = command.apply(steps.context().messageAdapter(RangeStreamer.Event.class, Streamed::new));
        operation.actors().streamer().tell(stream);
        Consumer<List<Transfer>> saveProgress =
                completed -> operation.owner().tell(new PersistState(stage, tokens, completed));
        return new StreamingStep(steps, operation, stream.plan(), saveProgress, next)
                .streaming(alreadyStreamed, knowledge);
    }

    /**
     * Starts a plan whose transfers are not persisted, so that no later rebuild skips them.
     *
     * @param command builds the plan from the reply address
     */
    public static Behavior<Command> beginUnsaved(
            Steps steps,
            OperationContext operation,
            RingKnowledge knowledge,
            Function<ActorRef<RangeStreamer.Event>, RangeStreamer.Stream> command,
            BiFunction<Finished, RingKnowledge, Behavior<Command>> next) {
        var stream = command.apply(steps.context().messageAdapter(RangeStreamer.Event.class, Streamed::new));
        operation.actors().streamer().tell(stream);
        return new StreamingStep(steps, operation, stream.plan(), any -> {}, next).streaming(List.of(), knowledge);
    }

    /** Waits for the stream plan to finish, tracking the completed transfers. */
    private Behavior<Command> streaming(List<Transfer> alreadyStreamed, RingKnowledge knowledge) {
        return Behaviors.receive(Command.class)
                .onMessage(Streamed.class, streamed -> onStreamed(streamed.event(), alreadyStreamed, knowledge))
                .onMessage(Cancel.class, this::onCancel)
                .onMessage(Operation.RingChanged.class, change -> streaming(alreadyStreamed, change.knowledge()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onStreamed(
            RangeStreamer.Event event, List<Transfer> alreadyStreamed, RingKnowledge knowledge) {
        operation.owner().tell(new Streaming(event));
        if (event instanceof Finished finished) {
            return next.apply(finished, knowledge);
        }
        if (event instanceof SessionEnded ended && !ended.result().done().isEmpty()) {
            var completed = new ArrayList<>(alreadyStreamed);
            completed.addAll(ended.result().done());
            saveProgress.accept(completed);
            return streaming(List.copyOf(completed), knowledge);
        }
        return Behaviors.same();
    }

    private Behavior<Command> onCancel(Cancel cancel) {
        steps.recordCancellation(cancel.why());
        operation.actors().streamer().tell(new RangeStreamer.Cancel(plan, cancel.reason()));
        return Behaviors.same();
    }
}
