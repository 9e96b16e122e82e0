package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.RepairFailure;
import io.ringsim.operation.Operation.RepairResponded;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.service.Repairs;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.ReplicaHandover;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Takes each {@link ReplicationChange} from its start through the steps of a {@link LoggedChange}, one keyspace after
 * another. It is no operation: it runs beside the operations of its node, and repeats a failed attempt until the change has
 * finished or is taken back.
 *
 * <p>The log names the driver. If that node is down, the first live member takes over and streams everything again. Two
 * drivers at a time are safe, because each passes both barriers and relies only on its own streams.
 */
public final class ReplicationDriver {
    /** The delay before a takeover. A node that has just started needs a moment to mark its peers up. */
    private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(5);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    /** The delay after a failure grows with each further one, up to this multiple. */
    private static final int RETRY_FACTOR_MAX = 12;

    /** One change on one version of the ring, and the transfers that have completed for it. */
    private record Attempt(ReplicationChange change, int ringVersion, Set<Transfer> done) {
        boolean isValidIn(RingKnowledge knowledge) {
            return knowledge.ringVersion() == ringVersion
                    && knowledge.replicationChanges().stream().anyMatch(change::isSameAs);
        }
    }

    private final OperationContext operation;
    private final Steps steps;
    private final NodeId self;

    /** The last attempt of each keyspace. */
    private final SortedMap<String, Attempt> attempts = new TreeMap<>();

    /** The number of failures since a change has finished. It also selects the keyspace, so that one cannot block the others. */
    private int failureCount;

    /** The number of the latest request. */
    private int sequence;

    private ReplicationDriver(OperationContext operation, Steps steps) {
        this.operation = operation;
        this.steps = steps;
        this.self = operation.node();
    }

    /** Creates the actor, which needs every {@link RingChanged} of its node, and never stops. */
    public static Behavior<Command> create(OperationContext operation, RingKnowledge knowledge) {
        return Steps.begin(operation, steps -> new ReplicationDriver(operation, steps).idle(knowledge));
    }

    /** Returns whether a node has to drive the pending changes. */
    public static boolean isDueOn(NodeId node, RingKnowledge knowledge) {
        if (knowledge.replicationChanges().isEmpty() || !knowledge.ringDiscovered()) {
            return false;
        }
        var driver = knowledge.replicationChanges().get(0).driver();
        var isCandidate = knowledge.liveWithData(node);
        return isCandidate.test(driver)
                ? driver.equals(node)
                : knowledge.view().ring().nodes().stream()
                        .filter(isCandidate)
                        .findFirst()
                        .equals(Optional.of(node));
    }

    private Behavior<Command> idle(RingKnowledge knowledge) {
        return steps.awaitIndefinitely(
                latest -> isDueOn(self, latest),
                knowledge,
                due -> due.replicationChanges().get(0).driver().equals(self)
                        ? planning(due)
                        : steps.sleep(TAKEOVER_DELAY, due, this::takingOver));
    }

    private Behavior<Command> takingOver(RingKnowledge knowledge) {
        if (!isDueOn(self, knowledge)) {
            return idle(knowledge);
        }
        Probe.REPLICATION_CHANGE_TAKEN_OVER.reach();
        return propose(
                entry -> withEach(entry, change -> change.withDriver(self)), knowledge, (later, any) -> idle(later));
    }

    /** Chooses a change and its transfers, and waits until no write can succeed on the old replicas alone. */
    private Behavior<Command> planning(RingKnowledge knowledge) {
        var changes = knowledge.replicationChanges();
        var change = changes.get(failureCount % changes.size());
        attempts.values().removeIf(earlier -> !earlier.isValidIn(knowledge));
        var attempt = attempts.computeIfAbsent(
                change.keyspace(), any -> new Attempt(change, knowledge.ringVersion(), new HashSet<>()));
        var lack = ReplicationChange.lackOfReplicas(
                change.target(), knowledge.topology().orElseThrow());
        if (lack.isPresent()) {
            return failing(
                    knowledge, attempt, Failures.ofRefusal(new Refusal(Refusal.Kind.TOO_FEW_NODES, lack.get()), self));
        }
        var handover = new ReplicaHandover(
                knowledge.view().ring(),
                knowledge.keyspace(change.keyspace()).orElseThrow(),
                change.target().replication(),
                knowledge.liveWithData(self));
        var plan = handover.plan(self);
        if (plan instanceof Refusal refusal) {
            return failing(knowledge, attempt, Failures.ofRefusal(refusal, self));
        }
        var movement = (RangeMovement) plan;
        var remaining = movement.transfers().stream()
                .filter(transfer -> !attempt.done().contains(transfer))
                .toList();
        var barrier = handover.barrier();
        Next switchReads = streamed -> switching(streamed, attempt, movement, barrier);
        Next stream = fenced -> streaming(fenced, attempt, remaining, switchReads);
        return update(
                knowledge,
                attempt,
                pending -> pending.withObstacle(Optional.empty()),
                cleared -> fencing(cleared, attempt, barrier.withRequiredEnds(remaining), stream));
    }

    private Behavior<Command> fencing(RingKnowledge knowledge, Attempt attempt, ProgressBarrier barrier, Next next) {
        return steps.awaitBarrier(
                barrier,
                Optional.empty(),
                knowledge,
                later -> attempt.isValidIn(later) ? next.apply(later) : idle(later),
                (later, failure) -> failing(later, attempt, failure));
    }

    /** Asks each receiver to fetch its ranges, with one request for each source, so that a completed session is not repeated. */
    private Behavior<Command> streaming(RingKnowledge knowledge, Attempt attempt, List<Transfer> transfers, Next next) {
        var sessions = transfers.stream()
                .collect(Collectors.groupingBy(
                        transfer -> List.of(transfer.to(), transfer.from()), LinkedHashMap::new, Collectors.toList()));
        var pending = new TreeMap<Integer, List<Transfer>>();
        for (var session : sessions.values()) {
            sequence++;
            pending.put(sequence, session);
            operation
                    .actors()
                    .repairs()
                    .tell(new Repairs.SendRequest(
                            session.getFirst().to(),
                            sequence,
                            id -> new RepairMessage.Fetch(id, session),
                            steps.self()));
        }
        return awaitingReceivers(knowledge, attempt, pending, Optional.empty(), next);
    }

    /**
     * Waits for all receivers, even after one has failed, so that the next attempt repeats only what is missing.
     *
     * @param pending the transfers of each unanswered request, by its number; a response removes its entry
     */
    private Behavior<Command> awaitingReceivers(
            RingKnowledge knowledge,
            Attempt attempt,
            SortedMap<Integer, List<Transfer>> pending,
            Optional<Failure> failure,
            Next next) {
        var receivers =
                pending.values().stream().map(session -> session.getFirst().to());
        if (!attempt.isValidIn(knowledge) || receivers.noneMatch(knowledge.alive(self))) {
            operation.actors().repairs().tell(Repairs.AbortFetches.INSTANCE);
            if (failure.isPresent()) {
                return failing(knowledge, attempt, failure.get());
            }
            return pending.isEmpty() ? next.apply(knowledge) : idle(knowledge);
        }
        return Behaviors.receive(Command.class)
                .onMessage(RepairResponded.class, reply -> pending.containsKey(reply.sequence()), reply -> {
                    var transfers = pending.remove(reply.sequence());
                    if (reply.response() instanceof RepairFailure failed) {
                        return awaitingReceivers(knowledge, attempt, pending, Optional.of(failed.why()), next);
                    }
                    attempt.done().addAll(transfers);
                    return awaitingReceivers(knowledge, attempt, pending, failure, next);
                })
                .onMessage(
                        RingChanged.class,
                        change -> awaitingReceivers(change.knowledge(), attempt, pending, failure, next))
                .onAnyMessage(stale -> Behaviors.same())
                .build();
    }

    /** Makes reads use the new replicas too, and waits until no read can succeed on the old replicas alone. */
    private Behavior<Command> switching(
            RingKnowledge knowledge, Attempt attempt, RangeMovement movement, ProgressBarrier barrier) {
        return update(
                knowledge,
                attempt,
                pending -> pending.withSwitch(movement.missing()),
                switched -> fencing(switched, attempt, barrier, fenced -> finishing(fenced, attempt, movement)));
    }

    private Behavior<Command> finishing(RingKnowledge knowledge, Attempt attempt, RangeMovement movement) {
        var change = attempt.change();
        return propose(ifValid(attempt, change::finish), knowledge, (later, outcome) -> {
            if (later.keyspaces().contains(change.target())) {
                Probe.REPLICATION_CHANGE_FINISHED.reach();
                failureCount = 0;
                var log = steps.context().getLog();
                log.info("Keyspace {} has its new replication", change.keyspace());
                movement.missing().forEach(data -> log.warn("{}", data));
                return idle(later);
            }
            return steps.sleep(RETRY_DELAY, later, this::idle);
        });
    }

    /** Records why an attempt has failed, and waits before the next one. */
    private Behavior<Command> failing(RingKnowledge knowledge, Attempt attempt, Failure why) {
        if (!attempt.isValidIn(knowledge)) {
            return idle(knowledge);
        }
        Probe.REPLICATION_CHANGE_RETRIED.reach();
        failureCount++;
        var obstacle = Optional.of(Failures.toObstacle(why));
        if (knowledge.replicationChanges().stream()
                .noneMatch(change -> change.obstacle().equals(obstacle))) {
            steps.context().getLog().warn("{}", attempt.change().withObstacle(obstacle));
        }
        var delay = RETRY_DELAY.multipliedBy(Math.min(failureCount, RETRY_FACTOR_MAX));
        return update(
                knowledge,
                attempt,
                pending -> pending.withObstacle(obstacle),
                recorded -> steps.await(
                        latest -> !attempt.isValidIn(latest) || !latest.up().equals(recorded.up()),
                        delay,
                        recorded,
                        this::idle,
                        /* onTimeout= */ this::idle));
    }

    /** Edits the attempt's change in the log. Starts again if the log fails, or if the attempt is outdated. */
    private Behavior<Command> update(
            RingKnowledge knowledge, Attempt attempt, UnaryOperator<ReplicationChange> edit, Next next) {
        UnaryOperator<ReplicationChange> editOwn =
                change -> change.isSameAs(attempt.change()) ? edit.apply(change) : change;
        return propose(ifValid(attempt, entry -> withEach(entry, editOwn)), knowledge, (later, outcome) -> {
            if (outcome instanceof SchemaOutcome.Failure) {
                return steps.sleep(RETRY_DELAY, later, this::idle);
            }
            return attempt.isValidIn(later) ? next.apply(later) : idle(later);
        });
    }

    private static UnaryOperator<ClusterMetadata> ifValid(Attempt attempt, UnaryOperator<ClusterMetadata> edit) {
        return entry -> entry.topology().version() == attempt.ringVersion()
                        && entry.topology().replicationChanges().stream().anyMatch(attempt.change()::isSameAs)
                ? edit.apply(entry)
                : entry;
    }

    private static ClusterMetadata withEach(ClusterMetadata entry, UnaryOperator<ReplicationChange> edit) {
        var topology = entry.topology();
        return entry.with(topology.withReplicationChanges(
                topology.replicationChanges().stream().map(edit).toList()));
    }

    private Behavior<Command> propose(
            UnaryOperator<ClusterMetadata> edit,
            RingKnowledge knowledge,
            BiFunction<RingKnowledge, SchemaOutcome, Behavior<Command>> next) {
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeTopology((entry, voter) -> edit.apply(entry), replyTo),
                knowledge,
                next);
    }
}
