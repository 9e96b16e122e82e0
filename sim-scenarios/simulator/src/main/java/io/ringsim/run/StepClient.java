package io.ringsim.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.process.PendingRequest;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The client that sends the requests of {@code read} and {@code write} steps, and logs their outcomes. */
final class StepClient {

    /** The clustering key of the row that steps use. Workloads neither write nor read this row. */
    private static final Bytes ROW = Bytes.utf8("step");

    private static final Bytes COLUMN = Bytes.utf8("value");

    private final RunningRing ring;
    private final Duration timeout;
    private final RunSchedule schedule;
    private final RunListener listener;
    private final Map<RunEvent.RequestSent, PendingRequest<?>> openRequests = new LinkedHashMap<>();
    private final Map<Integer, Duration> endTimes = new HashMap<>();
    private final Consumer<AcknowledgedWrite> onAcknowledged;

    /** The action that reports each write to {@link #onAcknowledged} once it has been acknowledged, by request id. */
    private final Map<Integer, Runnable> acknowledgementReports = new HashMap<>();

    private int requestCount;
    private long lastTimestampMicros;

    StepClient(
            RunningRing ring,
            RunSchedule schedule,
            RunListener listener,
            Duration timeout,
            Consumer<AcknowledgedWrite> onAcknowledged) {
        this.onAcknowledged = onAcknowledged;
        this.ring = ring;
        this.timeout = timeout;
        this.schedule = schedule;
        this.listener = listener;
    }

    /** Sends the request of a read or write step. The other client steps send nothing, and end at once. */
    StepProgress start(ClientStep step) {
        var now = ring.now();
        if (!(step instanceof ClientStep.Send send)) {
            return () -> Optional.of(now);
        }

        requestCount++;
        var sent = new RunEvent.RequestSent(now, send.node(), requestCount, send.name(), send.key(), send.text());
        listener.onEvent(sent);
        var coordinator = ring.nodes().stream()
                .filter(node -> node.id().equals(send.node()) && node.isRunning())
                .findFirst();
        if (coordinator.isPresent()) {
            openRequests.put(sent, send(send, coordinator.get(), sent.request()));
        } else {
            fail(sent, "connection refused: " + send.node() + " is not running");
        }
        schedule.scheduleAt(now.plus(timeout), () -> {
            if (openRequests.containsKey(sent)) {
                fail(sent, "client timeout: " + send.node() + " did not respond");
            }
        });
        return () -> Optional.ofNullable(endTimes.get(sent.request()));
    }

    private PendingRequest<?> send(ClientStep.Send step, RunningNode node, int requestId) {
        var key = Key.of(ring.design().partitioner(), Bytes.utf8(step.key()));
        if (step.value().isEmpty()) {
            return node.read(PartitionQuery.forClusterings(step.table(), key, List.of(ROW)), step.level());
        }

        return write(step, key, node, requestId);
    }

    private PendingRequest<?> write(ClientStep.Send step, Key key, RunningNode node, int requestId) {
        // As in a driver, the later of two writes at one instant wins.
        long nowMicros = ChronoUnit.MICROS.between(
                Instant.EPOCH, ring.simulation().clock().instant());
        lastTimestampMicros = Math.max(lastTimestampMicros + 1, nowMicros);
        long timestamp = lastTimestampMicros;
        var row =
                Row.of(ROW, Cell.live(COLUMN, timestamp, Bytes.utf8(step.value().orElseThrow())));

        var start = ring.now();
        Predicate<Partition> containsWrite = copy -> copy.rows().stream()
                .flatMap(stored -> stored.cell(COLUMN).stream())
                .anyMatch(cell -> cell.timestamp() >= timestamp);
        var partition = new PartitionId(step.table(), key);
        acknowledgementReports.put(
                requestId,
                () -> onAcknowledged.accept(new AcknowledgedWrite(
                        partition,
                        step.level(),
                        Optional.of(node.id()),
                        start,
                        ring.now(),
                        /* acknowledgedBy= */ List.of(),
                        /* sentTo= */ List.of(),
                        containsWrite)));
        return node.write(Mutation.of(step.table(), Partition.of(key, row)), step.level());
    }

    /** Logs the responses that have arrived, and returns whether there were any. */
    boolean pollResponses() {
        int openBefore = openRequests.size();
        if (openBefore > 0) {
            new LinkedHashMap<>(openRequests)
                    .forEach((sent, request) -> request.outcome().ifPresent(outcome -> onOutcome(sent, outcome)));
        }
        return openRequests.size() < openBefore;
    }

    private void onOutcome(RunEvent.RequestSent sent, Object outcome) {
        if (outcome instanceof WriteOutcome.Written written) {
            requireNonNull(acknowledgementReports.remove(sent.request())).run();
            succeed(
                    sent,
                    written.replicas().isEmpty()
                            ? "stored as a hint"
                            : "acknowledged by " + formatNames(written.replicas()));
        } else if (outcome instanceof ReadOutcome.Found found) {
            var value = found.partition().rows().stream()
                    .flatMap(row -> row.cell(COLUMN).stream())
                    .map(cell -> "'" + cell.value().toUtf8() + "'")
                    .findFirst();
            succeed(sent, value.orElse("no value") + " from " + formatNames(found.replicas()));
        } else {
            fail(sent, outcome.toString());
        }
    }

    private void succeed(RunEvent.RequestSent sent, String result) {
        end(sent, /* succeeded= */ true, result);
    }

    private void fail(RunEvent.RequestSent sent, String error) {
        end(sent, /* succeeded= */ false, error);
    }

    private void end(RunEvent.RequestSent sent, boolean succeeded, String result) {
        openRequests.remove(sent);
        endTimes.put(sent.request(), ring.now());
        listener.onEvent(new RunEvent.RequestEnded(ring.now(), sent.node(), sent.request(), succeeded, result));
    }

    private static String formatNames(List<NodeId> nodes) {
        return String.join(", ", nodes.stream().map(NodeId::value).toList());
    }
}
