package io.ringsim.streaming;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The thread on which all nodes of a host call their {@link StreamPolicy}. It runs tasks and no actor, because an actor
 * that hangs would keep the host from stopping. Thread-safe.
 */
final class PolicyThread implements Extension, Executor {
    static final ExtensionId<PolicyThread> ID = new ExtensionId<>() {
        @Override
        public PolicyThread createExtension(ActorSystem<?> system) {
            return new PolicyThread(
                    system.dispatchers().lookup(DispatcherSelector.fromConfig("ringsim.streaming.policy-dispatcher")));
        }
    };

    private final Executor dispatcher;
    private volatile @Nullable Thread busy;

    private PolicyThread(Executor dispatcher) {
        this.dispatcher = dispatcher;
    }

    @Override
    public void execute(Runnable call) {
        dispatcher.execute(() -> run(call));
    }

    /** Synchronized, because the dispatcher of a simulation starts the next task while one is blocked. */
    private synchronized void run(Runnable call) {
        busy = Thread.currentThread();
        try {
            call.run();
        } finally {
            busy = null;
        }
    }

    /** Returns the thread if it is in a call. */
    Optional<Thread> busyThread() {
        return Optional.ofNullable(busy);
    }
}
