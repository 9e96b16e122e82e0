package io.ringsim.streaming;

import akka.actor.Cancellable;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.plugin.PluginException;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.PolicyAnswered;
import io.ringsim.streaming.StreamSession.PolicyOverdue;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one session to its node's policy. A plug-in runs on the {@link PolicyThread}, so the session never waits for
 * it. Each call starts when the previous answer has been applied, and so sees its effect. The session fails if the policy
 * throws, breaks a rule, or does not answer within half of the session's timeout. Only the session's actor may use it.
 */
final class PolicyCalls {
    private final ActorContext<Command> context;
    private final StreamSession.Setup setup;
    private final SessionLifecycle lifecycle;

    /** The unanswered calls. Only the first one has started. */
    private final Queue<Supplier<PolicyAnswered>> calls = new ArrayDeque<>();

    private int answerCount;
    private @Nullable Cancellable deadline;

    PolicyCalls(ActorContext<Command> context, StreamSession.Setup setup, SessionLifecycle lifecycle) {
        this.context = context;
        this.setup = setup;
        this.lifecycle = lifecycle;
    }

    /**
     * Calls the policy. The default policy cannot hang, and answers at once.
     *
     * @param call must use only thread-safe objects
     * @param onAnswer runs in the session's actor
     */
    <T> Behavior<Command> ask(Supplier<T> call, Function<T, Behavior<Command>> onAnswer) {
        if (!setup.settings().hasPolicyPlugin()) {
            return answer(call, onAnswer).nextStep().get();
        }
        calls.add(() -> answer(call, onAnswer));
        if (calls.size() == 1) {
            startNext();
        }
        return Behaviors.same();
    }

    private <T> PolicyAnswered answer(Supplier<T> call, Function<T, Behavior<Command>> onAnswer) {
        try {
            T answer = call.get();
            return new PolicyAnswered(() -> onAnswer.apply(answer));
        } catch (PluginException failure) {
            return new PolicyAnswered(() -> fail(failure));
        }
    }

    private void startNext() {
        var call = calls.element();
        var self = context.getSelf();
        var recorder = setup.wire().recorder();
        startDeadline();
        thread().execute(() -> {
            if (!recorder.record().hasEnded()) {
                self.tell(call.get());
            }
        });
    }

    private void startDeadline() {
        deadline = context.scheduleOnce(setup.policy().maxWait(), context.getSelf(), new PolicyOverdue(answerCount));
    }

    Behavior<Command> onAnswered(PolicyAnswered answer) {
        if (deadline != null) {
            deadline.cancel();
        }
        answerCount++;
        var next = answer.nextStep().get();
        calls.poll();
        if (!calls.isEmpty()) {
            startNext();
        }
        return next;
    }

    Behavior<Command> onOverdue(PolicyOverdue overdue) {
        if (calls.isEmpty() || overdue.answerCount() != answerCount) {
            return Behaviors.same();
        }
        var busyThread = thread().busyThread();
        if (busyThread.isEmpty()) {
            startDeadline(); // The policy is not at fault: the whole process has been paused.
            return Behaviors.same();
        }
        return fail(setup.policy().hangOf(busyThread.get()));
    }

    private Behavior<Command> fail(PluginException failure) {
        return lifecycle.failByPolicy(FailureCause.OTHER, String.valueOf(failure.getMessage()));
    }

    private PolicyThread thread() {
        return PolicyThread.ID.apply(context.getSystem());
    }
}
