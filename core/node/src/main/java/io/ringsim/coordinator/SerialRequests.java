package io.ringsim.coordinator;

import akka.actor.typed.DispatcherSelector;
import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.data.PartitionQuery;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Starts requests that use Paxos: conditional writes and serial reads. */
final class SerialRequests {
    /** The conditions of a client can take long to evaluate, and must not delay the node's other actors. */
    private static final DispatcherSelector DISPATCHER = DispatcherSelector.fromConfig("ringsim.paxos-dispatcher");

    private final Coordinator.Setup setup;
    private final ClientRequests requests;
    private final Replicas replicas;

    SerialRequests(Coordinator.Setup setup, ClientRequests requests, Replicas replicas) {
        this.setup = setup;
        this.requests = requests;
        this.replicas = replicas;
    }

    void writeIf(Coordinator.WriteIf write, WaitingClient.OnObsolete onObsolete) {
        WaitingClient<ConditionalOutcome> client =
                requests.newClient(RequestListener.Kind.WRITE, write.replyTo(), onObsolete);
        startPaxos(write.read(), write.casRequest(), write.serial(), write.commit(), write.ring(), client::tell);
    }

    /**
     * Runs a serial read as a Paxos round with an empty proposal, which linearizes the read with conditional writes.
     */
    void read(Coordinator.Read read, WaitingClient<ReadOutcome> client) {
        CasRequest readOnly = (current, timestamp) -> Optional.empty();
        startPaxos(
                read.query(),
                readOnly,
                read.level(),
                ConsistencyLevel.ANY,
                read.ring(),
                outcome -> client.tell(ReadOutcome.of(outcome)));
    }

    private void startPaxos(
            PartitionQuery query,
            CasRequest casRequest,
            ConsistencyLevel serial,
            ConsistencyLevel commit,
            RingSnapshot ring,
            Consumer<ConditionalOutcome> client) {
        var rejection = requests.planner().rejection(query.table(), ring);
        if (rejection.isPresent()) {
            client.accept(rejection.get());
            return;
        }
        var planner = requests.planner();
        var coordinatorLocation = ring.view().location(setup.self());
        Function<RingSnapshot, PaxosCoordinator.Plans> plansFor = snapshot -> new PaxosCoordinator.Plans(
                snapshot,
                planner.planPaxos(query, serial, coordinatorLocation, snapshot),
                planner.planWrite(
                        query.table().keyspace(), query.key().token(), commit, coordinatorLocation, snapshot));
        var plans = plansFor.apply(ring);
        var unavailable = plans.paxos().unavailable().or(plans.commit()::unavailable);
        if (unavailable.isPresent()) {
            client.accept(unavailable.get());
            return;
        }
        long id = requests.nextRequestId();
        requests.spawn(
                "paxos-",
                id,
                PaxosCoordinator.create(new PaxosCoordinator.Setup(
                        id,
                        query,
                        casRequest,
                        plans,
                        new Replanner<>(setup, ring, plansFor.andThen(Optional::of)),
                        replicas,
                        setup.settings().writeRequestTimeout(),
                        client,
                        requests.coordinator())),
                DISPATCHER);
    }
}
