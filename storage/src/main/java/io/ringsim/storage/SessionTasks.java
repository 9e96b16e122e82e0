package io.ringsim.storage;

import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.table.Io;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs the disk tasks of incoming sessions, and lets the end of a session wait for them. Only then is it known which files the
 * session has sealed or committed. Thread-safe.
 */
final class SessionTasks {
    private final Io io;
    private final SortedMap<Session, Integer> runningCounts = new TreeMap<>();
    private final SortedMap<Session, Runnable> endings = new TreeMap<>();
    private boolean isStopping;

    SessionTasks(Io io) {
        this.io = io;
    }

    <T> void run(Session session, Io.TaskQueue queue, Io.Task<? extends T> task, Io.Outcome<T> then) {
        synchronized (this) {
            runningCounts.merge(session, 1, Integer::sum);
        }
        io.run(
                queue,
                task,
                Io.Outcome.<T>of(
                        result -> {
                            onFinished(session);
                            then.succeeded(result);
                        },
                        failure -> {
                            onFinished(session);
                            then.failed(failure);
                        }));
    }

    private void onFinished(Session session) {
        Runnable ending;
        synchronized (this) {
            boolean isLast =
                    runningCounts.computeIfPresent(session, (_, count) -> count == 1 ? null : count - 1) == null;
            ending = isLast ? endings.get(session) : null;
        }
        if (ending != null) {
            ending.run();
        }
    }

    /** Runs an action after the running tasks of a session. The caller must start no further task until {@link #onEnded}. */
    void end(Session session, Runnable ending) {
        boolean isIdle;
        synchronized (this) {
            endings.put(session, ending);
            isIdle = !runningCounts.containsKey(session);
        }
        if (isIdle) {
            ending.run();
        }
    }

    synchronized void onEnded(Session session) {
        endings.remove(session);
    }

    synchronized void onStoreStopping() {
        isStopping = true;
    }

    /** Returns whether a session or the store waits for the session's tasks. */
    synchronized boolean isEnding(Session session) {
        return isStopping || endings.containsKey(session);
    }
}
