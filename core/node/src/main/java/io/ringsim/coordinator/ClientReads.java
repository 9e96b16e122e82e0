package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import java.util.Optional;

/** Starts client reads: single-partition reads and pages of range reads. */
final class ClientReads {
    private final Coordinator.Setup setup;
    private final ClientRequests requests;
    private final Replicas replicas;
    private final SerialRequests serial;

    ClientReads(Coordinator.Setup setup, ClientRequests requests, Replicas replicas, SerialRequests serial) {
        this.setup = setup;
        this.requests = requests;
        this.replicas = replicas;
        this.serial = serial;
    }

    void read(Coordinator.Read read, WaitingClient.OnObsolete onObsolete) {
        WaitingClient<ReadOutcome> client = requests.newClient(RequestListener.Kind.READ, read.replyTo(), onObsolete);
        var table = read.query().table();
        var rejection = requests.planner().readRejection(table, read.level(), read.ring());
        if (rejection.isPresent()) {
            client.tell(rejection.get());
            return;
        }
        if (read.level().isSerial()) {
            serial.read(read, client);
            return;
        }
        var round = PartitionRound.first(
                read.query(), requests.planner().table(table), setup.settings().tombstoneFailureThreshold());
        var token = read.query().key().token();
        var plan = requests.planner().planRead(table, token, read.level(), read.ring());
        startRead(round, plan, read.ring(), read.level(), requests.speculation(table), client);
        if (requests.shouldReadRepair()) {
            maybeStartBackgroundRepair(round, plan, read.ring());
        }
    }

    /** Starts a background read repair that includes the replicas that the client's read did not contact. */
    private void maybeStartBackgroundRepair(ReadRound round, ReadPlan clientPlan, RingSnapshot ring) {
        boolean isLocal = setup.settings().readRepair().isLocal();
        var localDatacenter = ring.view().location(setup.self()).datacenter();
        var plan = clientPlan.contactingAll(replica ->
                !isLocal || ring.view().location(replica).datacenter().equals(localDatacenter));
        if (plan.isPresent()) {
            startRead(round, plan.get(), ring, ConsistencyLevel.ANY, Optional.empty(), requests.discardingClient());
        }
    }

    private void startRead(
            ReadRound round,
            ReadPlan plan,
            RingSnapshot ring,
            ConsistencyLevel assertedLevel,
            Optional<ReadCoordinator.Speculation> speculation,
            WaitingClient<ReadOutcome> client) {
        var unavailable = plan.unavailable();
        if (unavailable.isPresent()) {
            client.tell(unavailable.get());
            return;
        }
        var timeout = client.remaining(setup.settings().readRequestTimeout());
        // A restarted read has less time left, so its speculation delay is shortened to fit the remaining timeout.
        boolean isRestarted = !client.onObsolete().elapsed().isZero();
        requests.spawnRead(new ReadCoordinator.Setup(
                requests.nextRequestId(),
                round,
                plan,
                ring,
                new ExpectedReplicas.Level(
                        assertedLevel, ring.view().location(setup.self()).datacenter()),
                replicas,
                timeout,
                isRestarted ? speculation.map(original -> original.cappedAtHalfOf(timeout)) : speculation,
                client,
                requests.coordinator()));
    }

    void readRange(Coordinator.ReadRange read, WaitingClient.OnObsolete onObsolete) {
        WaitingClient<ReadOutcome> client = requests.newClient(RequestListener.Kind.RANGE, read.replyTo(), onObsolete);
        var table = read.query().table();
        var rejection = requests.planner().readRejection(table, read.level(), read.ring());
        if (rejection.isPresent()) {
            client.tell(rejection.get());
            return;
        }
        var page = new RangeCoordinator.Setup(
                read.query(),
                requests.planner().table(table),
                requests.planner().subranges(read.query(), read.ring()),
                read.level(),
                read.ring(),
                client.remaining(setup.settings().rangeRequestTimeout()),
                client,
                replicas,
                requests.coordinator());
        requests.spawn("range-", RangeCoordinator.create(page));
    }

    void readPart(Coordinator.ReadPart part) {
        var query = part.query();
        var rejection = requests.planner().readRejection(query.table(), part.level(), part.ring());
        if (rejection.isPresent()) { // the table was dropped after the page was started
            part.replyTo().tell(rejection.get());
            return;
        }
        var client = requests.<ReadOutcome>internalClient(RequestListener.Kind.RANGE, part.replyTo());
        var plan = requests.planner().planRead(query.table(), query.range().right(), part.level(), part.ring());
        // As in Cassandra, a range read does not speculate.
        startRead(
                RangeRound.first(query, part.replicaLimit(), requests.planner().table(query.table())),
                plan,
                part.ring(),
                part.level(),
                Optional.empty(),
                client);
    }
}
