package io.ringsim.process;

import io.ringsim.ring.NodeId;
import io.ringsim.streaming.Pacer.Flow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Limits the files that one process sends at a time to the number of its cores, as Cassandra 4.0 and later do
 * ({@code StreamingMultiplexedChannel#fileTransferSemaphore}).
 *
 * <p>A Cassandra session takes a permit for each of several files, and sends them side by side. A simulated session
 * sends those files one after the other, and returns all their permits after the last. The two take the same time
 * only if the throttle is the bottleneck. Otherwise a simulated session takes one permit at a time, and its speed is
 * multiplied by {@linkplain #threadsOf the number of threads} that would receive its files.
 *
 * <p>Cassandra's threads queue again every second, so their order is arbitrary. Here, sessions take turns, and the last
 * file of a session goes first. That is the order of the recorded decommissions.
 */
final class FilePermits {
    private static final class Session {
        private final Flow flow;
        private int unsentFileCount;
        private int heldPermits;

        /** The files that the held permits still cover. It is negative if a bundle has exceeded the turn. */
        private int permittedFileCount;

        /** The CPU time of the receiver for all files. */
        private double totalCpuNanos;

        /** The CPU time of the receiver for the most expensive file. */
        private double largestFileCpuNanos;

        private boolean hasSent;
        private Runnable onPermit = () -> {};

        Session(Flow flow) {
            this.flow = flow;
        }
    }

    private final Predicate<Flow> takesSeveralPermits;
    private final Map<Flow, Session> sessions = new HashMap<>();
    private final Deque<Session> waitingSessions = new ArrayDeque<>();
    private final Consumer<Runnable> handshakeBarrier;

    /** The sessions that ask for their first permit, and are not in the queue yet. */
    private final List<Session> startingSessions = new ArrayList<>();

    private final List<Session> sendingSessions = new ArrayList<>();
    private final int cores;
    private int freePermits;

    /** The files of the largest bundle. Each turn covers so many, or sessions with smaller bundles would fall behind. */
    private int filesPerTurnMin;

    /**
     * Creates the permits of a process.
     *
     * @param handshakeBarrier runs a task once the other sessions of a stream plan have been prepared too
     */
    FilePermits(int cores, Predicate<Flow> takesSeveralPermits, Consumer<Runnable> handshakeBarrier) {
        this.handshakeBarrier = handshakeBarrier;
        this.cores = cores;
        this.freePermits = cores;
        this.takesSeveralPermits = takesSeveralPermits;
    }

    /** Records a file or a bundle that a session will send, with the CPU time that the receiver needs for it. */
    void onQueued(Flow flow, int fileCount, double cpuNanos) {
        var session = sessions.computeIfAbsent(flow, Session::new);
        session.unsentFileCount += fileCount;
        filesPerTurnMin = Math.max(filesPerTurnMin, fileCount);
        session.totalCpuNanos += cpuNanos;
        session.largestFileCpuNanos = Math.max(session.largestFileCpuNanos, cpuNanos / fileCount);
    }

    /**
     * Returns the mean number of threads with which a peer receives the files of a session. Each file has its own thread, so
     * a session takes at least as long as its largest file. The sessions share the permits.
     */
    double threadsOf(NodeId receiver) {
        for (var session : sendingSessions) {
            if (session.flow.to().equals(receiver) && session.largestFileCpuNanos > 0) {
                return Math.min(
                        session.totalCpuNanos / session.largestFileCpuNanos, (double) cores / sendingSessions.size());
            }
        }
        return 1;
    }

    /**
     * Acquires a permit for the next file of a flow, or else queues the flow's session.
     *
     * @param onPermit runs when a queued session gets its permit
     * @return true if the session was queued, false if the file may be sent at once
     */
    boolean acquireOrEnqueue(Flow flow, Runnable onPermit) {
        var session = sessions.get(flow);
        if (session == null || session.permittedFileCount > 0) {
            return false;
        }
        if (session.hasSent && freePermits > 0) {
            grant(session);
            return false;
        }
        session.onPermit = onPermit;
        if (!session.hasSent) {
            startingSessions.add(session);
            handshakeBarrier.accept(this::enqueueStarting);
        } else if (session.unsentFileCount == 1) {
            waitingSessions.addFirst(session);
        } else {
            waitingSessions.addLast(session);
        }
        return true;
    }

    /** Queues the starting sessions by receiver, because Cassandra opens sessions in an order fixed by the addresses. */
    private void enqueueStarting() {
        startingSessions.sort(Comparator.comparing(session -> session.flow.to()));
        waitingSessions.addAll(startingSessions);
        startingSessions.clear();
        grantToWaiting();
    }

    boolean isWaiting(Flow flow) {
        return waitingSessions.stream().anyMatch(session -> session.flow.equals(flow));
    }

    void onSent(Flow flow, int fileCount) {
        var session = sessions.get(flow);
        if (session != null) {
            session.hasSent = true;
            session.unsentFileCount -= fileCount;
            session.permittedFileCount -= fileCount;
            if (session.permittedFileCount <= 0) {
                release(session);
            }
        }
    }

    void onStopped(Flow flow) {
        var session = sessions.remove(flow);
        if (session != null) {
            startingSessions.remove(session);
            waitingSessions.remove(session);
            release(session);
        }
    }

    private void grant(Session session) {
        session.heldPermits =
                takesSeveralPermits.test(session.flow) ? Math.min(freePermits, session.unsentFileCount) : 1;
        int filesOfTurn = Math.max(session.heldPermits, filesPerTurnMin);
        session.permittedFileCount = Math.min(session.unsentFileCount, session.permittedFileCount + filesOfTurn);
        freePermits -= session.heldPermits;
        sendingSessions.add(session);
    }

    private void release(Session session) {
        sendingSessions.remove(session);
        freePermits += session.heldPermits;
        session.heldPermits = 0;
        grantToWaiting();
    }

    private void grantToWaiting() {
        while (freePermits > 0 && !waitingSessions.isEmpty()) {
            var next = waitingSessions.removeFirst();
            grant(next);
            next.onPermit.run();
        }
    }
}
