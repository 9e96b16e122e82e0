package io.ringsim.check.client;

import io.ringsim.check.CheckTally;
import io.ringsim.check.DataLocator;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReplicaRules;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.data.Partition;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.RunHistory;
import io.ringsim.operation.ClearSnapshot;
import io.ringsim.operation.Replace;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.workload.History;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.TableRequests;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the data on each replica's disk after the clients have stopped. A quorum read hides a write that one replica
 * lacks. Inspecting the disks reveals every write that was lost in transit, on disk or in a merge. Each write also
 * leaves a marker, so a later write cannot hide the loss.
 */
public final class ReplicaData {
    /**
     * Why a check asks whether a replica has a write. Both parts are needed only if it has not.
     *
     * @param exemption returns why the replica may lack the write nevertheless
     */
    private record Requirement(Supplier<String> reason, Supplier<Optional<Exemption>> exemption) {}

    /** An acknowledged write that a replica lacks. */
    private record MissingWrite(
            Attempt write, NodeId replica, StoredData stored, Requirement requirement, Optional<Exemption> exemption) {}

    /** A key on one replica. */
    private record KeyOnReplica(NodeId replica, int key) {}

    /**
     * The data that a replica has for a key.
     *
     * @param value the value, encoded as in {@link Found#value}
     * @param marks the numbers of the writes whose markers are present
     * @param oldestMark the lowest timestamp among those writes
     */
    private record StoredData(long value, NavigableSet<Long> marks, long oldestMark) {}

    private final RingInspector ring;
    private final RunningWorkload clients;
    private final History history;

    /** The ring as a running member sees it; empty if no member is running. */
    private final Optional<TokenRing> members;

    private final TokenRing latest;
    private final ReplicationStrategy replication;
    private final ReplicaRules rules;
    private final RegisterWrites registerWrites;
    private final Map<Long, Write> writes = new TreeMap<>();
    private final Map<Integer, NavigableSet<Version>> deletions = new TreeMap<>();
    private final Map<Integer, List<NodeId>> replicas = new TreeMap<>();
    /** The cached disk reads. An entry is empty if the disk cannot be inspected. */
    private final Map<KeyOnReplica, Optional<StoredData>> diskReads = new HashMap<>();

    ReplicaData(RunHistory run, RunningWorkload clients, RegisterWrites registerWrites) {
        this.ring = run.ring();
        this.members = RingInvariants.referenceView(ring).map(RingView::ring);
        this.latest = run.rings().latest();
        this.replication =
                run.rings().replications().latest(clients.table().table().keyspace());
        this.rules = new ReplicaRules(run);
        this.registerWrites = registerWrites;
        this.clients = clients;
        this.history = clients.history();
        for (var attempt : history.attempts()) {
            if (attempt.request() instanceof Write write && !(attempt.result() instanceof Refused)) {
                writes.put(write.number(), write);
                if (write.version().isDeletion()) {
                    deletions
                            .computeIfAbsent(write.key(), any -> new TreeSet<>())
                            .add(write.version());
                }
            }
        }
    }

    /** Finds replicas that lack an acknowledged write although nothing prevented its delivery. */
    public CheckResult missed() {
        String expiry = hintExpiry();
        return findMissingWrites(
                ViolationKind.WRITE_NOT_DELIVERED,
                (write, replica) -> Optional.of(new Requirement(
                        () -> describeDelivery(write, replica, expiry),
                        () -> rules.mayHaveMissed(registerWrites.stored(write), replica))));
    }

    private String describeDelivery(Attempt write, NodeId replica, String hintExpiry) {
        var receivers = write.replicas().isEmpty() ? "only a hint had it" : write.replicas() + " acknowledged it";
        var hazard = rules.hazard(registerWrites.stored(write), replica);
        return receivers + hintExpiry + hazard.map(cause -> "; " + cause).orElse("");
    }

    /** Describes the hints that have expired, if any. Expiry exempts no write: the replica is stale until a repair. */
    private String hintExpiry() {
        long expired = ring.requests().expiredHints();
        var gcGrace = ring.design().rowTables().stream()
                .filter(table -> table.id().equals(clients.table().table()))
                .map(table -> ", gc_grace " + Amounts.duration(table.gcGrace()))
                .findFirst()
                .orElse("");
        return expired == 0
                ? ""
                : "; " + Amounts.count(expired, "hint") + " expired in this run (max_hint_window "
                        + Amounts.duration(ring.settings().requests().hints().window()) + gcGrace + ")";
    }

    /** Finds replicas that lack a write that they acknowledged. */
    public CheckResult dropped() {
        return findMissingWrites(
                ViolationKind.WRITE_NOT_DURABLE,
                (write, replica) -> registerWrites.isAcknowledgedBy(write, replica)
                        ? Optional.of(new Requirement(
                                () -> "this replica had acknowledged the write",
                                () -> rules.mayHaveLost(registerWrites.stored(write), replica)))
                        : Optional.empty());
    }

    /** Finds replicas that lack a write that was acknowledged before a repair of one of the key's replicas. */
    public CheckResult missedByRepairs() {
        var repairs =
                ring.operations().stream().filter(TrackedOperation::hasRepaired).toList();
        if (repairs.isEmpty()) {
            return new CheckTally().result();
        }
        return findMissingWrites(ViolationKind.WRITE_NOT_REPAIRED, (write, replica) -> {
            var later = repairs.stream()
                    .filter(repair -> replicas(write.request().key()).contains(repair.node())
                            && repair.started().compareTo(write.ended()) > 0)
                    .toList();
            return later.isEmpty() ? Optional.empty() : Optional.of(afterRepairs(write, replica, later));
        });
    }

    /** Returns the requirement of the first repair that no rule excuses, or else of the last one. */
    private Requirement afterRepairs(Attempt write, NodeId replica, List<TrackedOperation> repairs) {
        Function<TrackedOperation, Optional<Exemption>> exemption =
                repair -> rules.mayBeUnrepaired(registerWrites.stored(write), replica, repair);
        Supplier<TrackedOperation> decisive = () -> repairs.stream()
                .filter(repair -> exemption.apply(repair).isEmpty())
                .findFirst()
                .orElse(repairs.get(repairs.size() - 1));
        return new Requirement(
                () -> decisive.get().node() + " was repaired at "
                        + Amounts.timestamp(decisive.get().started()),
                () -> exemption.apply(decisive.get()));
    }

    /** Checks that each completed snapshot is on its disk, with the writes that its node had acknowledged before. */
    public CheckResult missedBySnapshots() {
        var tally = new CheckTally();
        for (var operation : ring.operations()) {
            operation
                    .request(TakeSnapshot.class)
                    .filter(request -> operation.isCompleted()
                            && request.scope().includes(clients.table().table()))
                    .ifPresent(request -> checkSnapshot(request, operation.started(), tally));
        }
        return tally.result();
    }

    private void checkSnapshot(TakeSnapshot request, Duration started, CheckTally tally) {
        var node = ring.node(request.node());
        var name = request.scope().name();
        var disk = (RowsNodeDisk) node.disk();
        var snapshot = disk.snapshot(name);
        if (snapshot.isEmpty()) {
            if (mayBeGone(request)) {
                tally.skip("a snapshot was cleared, has expired, or was on a lost disk");
            } else {
                tally.violation(
                        Violation.of(ViolationKind.SNAPSHOT_LOST, node + " has lost its snapshot " + name, node.id()));
            }
            return;
        }

        var table = clients.table();
        var owned = Coverage.of(snapshot.get().spec().ranges().stream()
                .filter(keyspaceRanges ->
                        keyspaceRanges.keyspace().equals(table.table().keyspace()))
                .flatMap(keyspaceRanges -> keyspaceRanges.ranges().stream())
                .toList());
        for (var attempt : history.attempts()) {
            if (!(attempt.request() instanceof Write write) || !wasAcknowledgedBefore(attempt, node.id(), started)) {
                continue;
            }
            var key = table.keys().get(write.key());
            if (!owned.contains(key.token())) {
                continue;
            }

            tally.examined(1);
            var stored = stored(disk.read(snapshot.get(), table.table(), key));
            if (lacks(stored, write)) {
                var message = "in its snapshot " + name + ", " + describeMissingWrite(node.id(), stored, attempt);
                var violation = Violation.of(ViolationKind.SNAPSHOT_INCOMPLETE, message, node.id())
                        .withRequests(List.of(attempt.ref()))
                        .withKeys(List.of(history.keys().get(write.key())));
                tally.add(violation, rules.mayHaveLost(registerWrites.stored(attempt), node.id()));
            }
        }
    }

    private boolean mayBeGone(TakeSnapshot snapshot) {
        var node = ring.node(snapshot.node());
        boolean isClearedOrReplaced = ring.operations().stream()
                .filter(operation -> operation.node().equals(node.id()))
                .anyMatch(operation -> operation.is(ClearSnapshot.class) || operation.is(Replace.class));
        return !snapshot.ttl().isZero() || node.hasLostDisk() || isClearedOrReplaced;
    }

    private boolean wasAcknowledgedBefore(Attempt write, NodeId replica, Duration time) {
        return write.result() instanceof Acknowledged
                && write.ended().compareTo(time) < 0
                && registerWrites.isAcknowledgedBy(write, replica);
    }

    /** Finds logged batches that were only partly applied. A batch with a write that a deletion may have removed cannot be judged. */
    public CheckResult torn() {
        var tally = new CheckTally();
        for (var attempt : history.attempts()) {
            if (!(attempt.request() instanceof Write write) || write.together().isEmpty()) {
                continue;
            }
            if (members.isEmpty()) {
                return RingInvariants.noRunningMember();
            }
            var parts = new ArrayList<>(write.together());
            parts.add(write);
            if (parts.stream().anyMatch(this::isDeleted)) {
                tally.skip("later deletions hide whether some batches were applied");
                continue;
            }
            tally.examined(1);
            long present = parts.stream().filter(this::isOnAnyNode).count();
            if (present > 0 && present < parts.size()) {
                var message = "the batch that client " + attempt.client() + " wrote through " + attempt.coordinator()
                        + " at " + Amounts.timestamp(attempt.began()) + " is incomplete: only " + present + " of "
                        + parts.size() + " writes were applied";
                tally.add(
                        Violation.of(ViolationKind.BATCH_TORN, message, attempt.coordinator())
                                .withRequests(List.of(attempt.ref()))
                                .at(locateMissing(attempt, parts)),
                        rules.mayBeTorn(parts.stream()
                                .map(part -> registerWrites.stored(attempt, part))
                                .toList()));
            }
        }
        return tally.result();
    }

    private boolean isOnAnyNode(Write write) {
        return replicas(write.key()).stream()
                .flatMap(replica -> storedData(replica, write.key()).stream())
                .anyMatch(storedData -> storedData.marks().contains(write.number()));
    }

    /**
     * Finds the replicas that lack acknowledged writes, and reports the last missing write for each replica and key.
     *
     * @param requirements returns empty if the check is not about the write on that replica
     */
    private CheckResult findMissingWrites(
            ViolationKind kind, BiFunction<Attempt, NodeId, Optional<Requirement>> requirements) {
        if (members.isEmpty()) {
            return RingInvariants.noRunningMember();
        }
        var tally = new CheckTally();
        var last = new TreeMap<String, MissingWrite>();
        for (var attempt : history.attempts()) {
            if (!(attempt.request() instanceof Write write && attempt.result() instanceof Acknowledged)) {
                continue;
            }
            for (var replica : replicas(write.key())) {
                var requirement = requirements.apply(attempt, replica);
                if (requirement.isEmpty()) {
                    continue;
                }
                var stored = inspect(replica, write.key(), tally);
                tally.examined(stored.isPresent() ? 1 : 0);
                if (stored.isPresent() && lacks(stored.get(), write)) {
                    var exemption = requirement.get().exemption().get();
                    last.put(
                            replica + " " + write.key() + " " + exemption.isPresent(),
                            new MissingWrite(attempt, replica, stored.get(), requirement.get(), exemption));
                }
            }
        }
        last.values().forEach(missing -> tally.add(violation(kind, missing), missing.exemption()));
        return tally.result();
    }

    private Violation violation(ViolationKind kind, MissingWrite missing) {
        var write = missing.write();
        var replica = missing.replica();
        var message = describeMissingWrite(replica, missing.stored(), write) + "; "
                + missing.requirement().reason().get();
        var violation = Violation.of(kind, message, replica).withRequests(List.of(write.ref()));
        boolean isBeyondHints =
                kind == ViolationKind.WRITE_NOT_DELIVERED && ring.requests().expiredHints() > 0;
        return violation
                .withCause(isBeyondHints ? "hints have expired (max_hint_window)" : "")
                .at(locate(write, replica));
    }

    /** Returns the data of a running replica, or records why it cannot be inspected. */
    private Optional<StoredData> inspect(NodeId replica, int key, CheckTally tally) {
        boolean isRunning =
                ring.node(replica).isRunning() && !ring.node(replica).hasLostDisk();
        var storedData = isRunning ? storedData(replica, key) : Optional.<StoredData>empty();
        if (storedData.isEmpty()) {
            tally.skip(replica + (isRunning ? " cannot read the table" : " is down"));
        }
        return storedData;
    }

    private boolean lacks(StoredData storedData, Write write) {
        var version = write.version();
        if (isOlder(write.key(), storedData.value(), version)) {
            return true;
        }
        return version.isDeletion()
                ? TableRequests.deletesMarks(version) && storedData.oldestMark() <= version.timestamp()
                : !storedData.marks().contains(write.number()) && !isDeleted(write);
    }

    private boolean isDeleted(long mark, Version deletion) {
        var write = writes.get(mark);
        return write != null && write.version().timestamp() <= deletion.timestamp();
    }

    /** Returns whether a deletion may have removed the write's marker. */
    private boolean isDeleted(Write write) {
        return deletions.getOrDefault(write.key(), new TreeSet<>()).descendingSet().stream()
                .filter(TableRequests::deletesMarks)
                .limit(1)
                .anyMatch(newest -> isDeleted(write.number(), newest));
    }

    /** Locates a write. Its coordinator should have sent it, unless the replica got the key's range by a later stream. */
    private DataLocation locate(Attempt write, NodeId replica) {
        var table = clients.table();
        var key = table.keys().get(write.request().key());
        var locator = new DataLocator(ring, ringToCheck(), replication, table.table());
        var senders = locator.isDueFromCoordinator(write, replica)
                ? List.of(write.coordinator())
                : locator.sources(key.token(), replica);
        return locate(write.request().key()).sentBy(senders, replica);
    }

    private DataLocation locate(int key) {
        return DataLocation.of(clients.table().table(), clients.table().keys().get(key), ringToCheck(), replicas(key));
    }

    /** Locates the first write of a batch that no replica has. */
    private DataLocation locateMissing(Attempt batch, List<Write> parts) {
        var missing =
                parts.stream().filter(part -> !isOnAnyNode(part)).findFirst().orElseThrow();
        var location = locate(missing.key());
        for (var replica : location.replicas()) {
            location = location.sentBy(List.of(batch.coordinator()), replica);
        }
        return location;
    }

    private DataLocation locateRead(Attempt read, NodeId replica) {
        var key = clients.table().keys().get(read.request().key());
        return DataLocation.of(
                        clients.table().table(),
                        key,
                        ringToCheck(),
                        ringToCheck().nodes().stream()
                                .filter(read::wasKnownReplica)
                                .toList())
                .sentBy(List.of(read.coordinator()), replica);
    }

    private String describeMissingWrite(NodeId replica, StoredData storedData, Attempt write) {
        boolean hasValue = storedData.value() == write.request().number();
        return replica + " has " + describe(storedData.value()) + " for key "
                + history.keys().get(write.request().key()) + " and lacks " + (hasValue ? "the marker row of " : "")
                + version(write) + ", which client " + write.client() + " wrote through " + write.coordinator() + " at "
                + Amounts.timestamp(write.ended());
    }

    /**
     * Finds replicas that lack the value returned by the final read at ALL, which read repair should have written to
     * them.
     */
    public CheckResult unrepaired() {
        var tally = new CheckTally();
        for (var read : history.attempts()) {
            if (clients.isFinalRead(read)
                    && read.request().level() == ConsistencyLevel.ALL
                    && read.result() instanceof Found found) {
                checkContactedReplicas(read, found, tally);
            }
        }
        return tally.result();
    }

    private void checkContactedReplicas(Attempt read, Found found, CheckTally tally) {
        int key = read.request().key();
        // a range read also contacts the replicas of other keys
        var contacted = found.replicas().stream().filter(read::wasKnownReplica).toList();
        for (var replica : contacted) {
            var stored = storedData(replica, key);
            tally.examined(stored.isPresent() ? 1 : 0);
            if (stored.isPresent() && isBehind(key, stored.get().value(), found.value())) {
                var message = replica + " has " + describe(stored.get().value()) + " for key "
                        + history.keys().get(key)
                        + ", although " + describe(found.value()) + " was read from " + contacted + " at "
                        + Amounts.timestamp(read.ended()) + "; read repair should have updated it";
                tally.violation(Violation.of(ViolationKind.READ_NOT_REPAIRED, message, replica)
                        .withRequests(List.of(read.ref()))
                        .at(locateRead(read, replica)));
            }
        }
    }

    private boolean isBehind(int key, long storedValue, long returned) {
        if (returned == Found.NOTHING) {
            return storedValue != Found.NOTHING && isAcknowledged(storedValue);
        }
        var write = writes.get(returned);
        return write != null && isOlder(key, storedValue, write.version());
    }

    private boolean isAcknowledged(long number) {
        return history.attempts().stream()
                .anyMatch(attempt -> attempt.request().number() == number && attempt.result() instanceof Acknowledged);
    }

    /**
     * Returns whether the replica's value is older than the version. An absent value is not older if a deletion at
     * least as new may have been applied.
     */
    private boolean isOlder(int key, long storedValue, Version version) {
        var write = writes.get(storedValue);
        if (write != null) {
            return write.version().compareTo(version) < 0;
        }
        var deleted = deletions.get(key);
        return storedValue != Found.NOTHING || deleted == null || deleted.ceiling(version) == null;
    }

    private Optional<StoredData> storedData(NodeId replica, int key) {
        return diskReads.computeIfAbsent(new KeyOnReplica(replica, key), any -> readFromDisk(replica, key));
    }

    private Optional<StoredData> readFromDisk(NodeId replica, int key) {
        var table = clients.table();
        return ring.node(replica)
                .disk()
                .read(table.table(), table.keys().get(key))
                .map(this::stored);
    }

    private StoredData stored(Partition partition) {
        long now = ring.clock().instant().getEpochSecond();
        var marks = TableRequests.marks(partition, now);
        long oldest = marks.stream()
                .flatMap(mark -> Stream.ofNullable(writes.get(mark)))
                .mapToLong(write -> write.version().timestamp())
                .min()
                .orElse(Long.MAX_VALUE);
        return new StoredData(clients.table().number(partition, now), marks, oldest);
    }

    private TokenRing ringToCheck() {
        return members.orElse(latest);
    }

    private List<NodeId> replicas(int key) {
        return replicas.computeIfAbsent(key, any -> computeReplicas(key));
    }

    private List<NodeId> computeReplicas(int key) {
        var table = clients.table();
        return NaiveReplicas.of(
                replication, ringToCheck(), table.keys().get(key).token());
    }

    private static Version version(Attempt write) {
        return ((Write) write.request()).version();
    }

    private static String describe(long value) {
        if (value == Found.NOTHING) {
            return "nothing";
        }
        return value == Found.UNKNOWN ? "rows that match no write" : "value " + value;
    }
}
