package io.ringsim.process;

import io.ringsim.data.Amounts;
import io.ringsim.node.Mode;
import io.ringsim.operation.Drain;
import io.ringsim.operation.Operation;
import io.ringsim.ring.Improvement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A planned restart of one node, as an operator does it: {@code nodetool disablebinary}, {@code nodetool drain}, stop,
 * start, and wait until every member marks the node up.
 */
final class OrderlyRestart {
    /** The time that open client requests get to finish, and to store their hints, in profile {@code ringsim}. */
    private static final Duration CLIENT_GRACE = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final RunningRing ring;
    private final RunningNode node;
    private final Duration downtime;
    private final TrackedOperation operation;

    OrderlyRestart(RunningRing ring, RunningNode node, Duration downtime, TrackedOperation operation) {
        this.ring = ring;
        this.node = node;
        this.downtime = downtime;
        this.operation = operation;
    }

    /** Returns why the node cannot be restarted now, or empty if it can. */
    static Optional<String> refusalReason(RunningNode node) {
        for (var processNode : node.nodesInProcess()) {
            // The other nodes of a host restart together with this one, so their restarts are no conflict.
            var conflict = processNode
                    .operation()
                    .filter(other -> !other.isDone())
                    .filter(other -> processNode.equals(node) || !other.isRestart());
            if (conflict.isPresent()) {
                return Optional.of(conflict.get() + " is still running");
            }
        }
        return node.ownsTokens() ? Optional.empty() : Optional.of(node + " is not a member of the ring");
    }

    void begin() {
        node.setOpenToClients(false);
        report("stops accepting clients");
        // On SIGTERM, StorageService#drain announces the shutdown as soon as it has closed the client servers.
        boolean waitsForClients = ring.settings().operations().rules().has(Improvement.CLIENTS_LEAVE_BEFORE_DRAIN);
        scheduleStep(waitsForClients ? CLIENT_GRACE : Duration.ZERO, this::drain);
    }

    private void drain() {
        if (node.mode() == Mode.DRAINED || ring.deployment().drainsOnStop()) {
            stop();
            return;
        }
        ring.operationTracker()
                .send(node, new Drain(node.id()), outcome -> scheduleStep(Duration.ZERO, () -> onDrainEnded(outcome)));
    }

    private void onDrainEnded(Operation.Outcome outcome) {
        if (outcome instanceof Operation.Completed) {
            stop();
        } else if (node.mode() == Mode.DRAINED) {
            // Only a restart makes a drained node serve again.
            report("the drain did not flush: " + outcome.reason());
            stop();
        } else {
            node.setOpenToClients(true);
            fail("the drain did not complete: " + outcome.reason());
        }
    }

    private void stop() {
        report("stopped for " + Amounts.duration(downtime));
        // The restart of another node on the same host may already have stopped the process, or may start it first.
        if (node.isRunning()) {
            ring.processes().stopProcess(node, Shutdown.ORDERLY);
            ring.operationTracker()
                    .interrupt(node, "was stopped for a restart of its host", other -> !other.isRestart());
        }
        int startCountAtStop = node.startCount();
        scheduleStep(downtime, () -> {
            if (node.startCount() == startCountAtStop) {
                ring.processes().spawn(node);
            }
            report("started; waiting until gossip has settled and all members mark it up");
            awaitUp();
        });
    }

    private void awaitUp() {
        if (!node.isPresent()) {
            fail(node + " was removed from the ring while it was down");
        } else if (node.isUp() || node.isMemberInSurvey()) {
            ring.operationTracker().end(operation, new Operation.Completed(List.of()));
        } else {
            scheduleStep(POLL_INTERVAL, this::awaitUp);
        }
    }

    private void fail(String reason) {
        ring.operationTracker().end(operation, new Operation.Failed(reason, List.of()));
    }

    private void report(String text) {
        operation.onEvent(ring.now(), new Operation.Step(text));
        ring.operationTracker().onRestartStep(operation);
    }

    /** Schedules the next step. A crash of the node ends the operation, and so cancels the step. */
    private void scheduleStep(Duration delay, Runnable next) {
        ring.simulation().events().schedule(delay.toNanos(), () -> {
            if (!operation.isDone()) {
                next.run();
            }
        });
    }
}
