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

    /** A row that workloads neither write nor read. */
    private static final Bytes ROW = Bytes.utf8("step");

    private static final Bytes COLUMN = Bytes.utf8("value");

    private final RunningRing ring;
    private final Duration timeout;
    private final RunSchedule schedule;
    private final RunListener listener;
    private final Map<RunEvent.RequestSent, PendingRequest<?>> openRequests = new LinkedHashMap<>();
    private final Map<Integer, Duration> endTimes = new HashMap<>();
    private final Consumer<AcknowledgedWrite> onAcknowledged;

    /** For each write that was sent, the report of its acknowledgement. */
    private final Map<Integer, Runnable> acknowledgementReports = new HashMap<>();

    private int requestCount;
    private long lastTimestamp;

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

    StepProgress start(ClientStep step) {
        var now = ring.now();
        if (!(step instanceof ClientStep.Send send)) {
            return () -> Optional.of(now);
        }

        requestCount++;
        var sent = new RunEvent.RequestSent(now, send.node(), requestCount, send.name(), send.key(), send.text());
        listener.onEvent(sent);
        ring.nodes().stream()
                .filter(node -> node.id().equals(send.node()) && node.isRunning())
                .findFirst()
                .ifPresentOrElse(
                        node -> openRequests.put(sent, send(send, node)),
                        () -> end(sent, false, "connection refused: " + send.node() + " is not running"));
        schedule.at(now.plus(timeout), () -> {
            if (openRequests.containsKey(sent)) {
                end(sent, false, "client timeout: " + send.node() + " did not respond");
            }
        });
        return () -> Optional.ofNullable(endTimes.get(sent.request()));
    }

    private PendingRequest<?> send(ClientStep.Send step, RunningNode node) {
        var key = Key.of(ring.design().partitioner(), Bytes.utf8(step.key()));
        if (step.value().isEmpty()) {
            return node.read(PartitionQuery.named(step.table(), key, List.of(ROW)), step.level());
        }

        // As in a driver, the later of two writes at one instant wins.
        lastTimestamp = Math.max(
                lastTimestamp + 1,
                ChronoUnit.MICROS.between(
                        Instant.EPOCH, ring.simulation().clock().instant()));
        var row = Row.of(
                ROW, Cell.live(COLUMN, lastTimestamp, Bytes.utf8(step.value().get())));

        var start = ring.now();
        long timestamp = lastTimestamp;
        Predicate<Partition> containsWrite = copy -> copy.rows().stream()
                .flatMap(stored -> stored.cell(COLUMN).stream())
                .anyMatch(cell -> cell.timestamp() >= timestamp);
        var partition = new PartitionId(step.table(), key);
        acknowledgementReports.put(
                requestCount,
                () -> onAcknowledged.accept(new AcknowledgedWrite(
                        partition,
                        step.level(),
                        Optional.of(node.id()),
                        start,
                        ring.now(),
                        List.of(),
                        List.of(),
                        containsWrite)));
        return node.write(Mutation.of(step.table(), Partition.of(key, row)), step.level());
    }

    /** Logs the responses that have arrived, and returns whether there were any. */
    boolean poll() {
        int before = openRequests.size();
        if (before > 0) {
            new LinkedHashMap<>(openRequests)
                    .forEach((sent, request) -> request.outcome().ifPresent(outcome -> end(sent, outcome)));
        }
        return openRequests.size() < before;
    }

    private void end(RunEvent.RequestSent sent, Object outcome) {
        if (outcome instanceof WriteOutcome.Written written) {
            requireNonNull(acknowledgementReports.remove(sent.request())).run();
            end(
                    sent,
                    true,
                    written.replicas().isEmpty() ? "stored as a hint" : "acknowledged by " + names(written.replicas()));
        } else if (outcome instanceof ReadOutcome.Found found) {
            var value = found.partition().rows().stream()
                    .flatMap(row -> row.cell(COLUMN).stream())
                    .map(cell -> "'" + cell.value().toUtf8() + "'")
                    .findFirst();
            end(sent, true, value.orElse("no value") + " from " + names(found.replicas()));
        } else {
            end(sent, false, outcome.toString());
        }
    }

    private void end(RunEvent.RequestSent sent, boolean succeeded, String result) {
        openRequests.remove(sent);
        endTimes.put(sent.request(), ring.now());
        listener.onEvent(new RunEvent.RequestEnded(ring.now(), sent.node(), sent.request(), succeeded, result));
    }

    private static String names(List<NodeId> nodes) {
        return String.join(", ", nodes.stream().map(NodeId::value).toList());
    }
}
