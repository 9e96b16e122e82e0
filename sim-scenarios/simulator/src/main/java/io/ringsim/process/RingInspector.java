package io.ringsim.process;

import akka.actor.ActorPath;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.node.Node;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.Trace;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The view of a simulated ring that checks, histories, traces and reports get. No method sends a message, schedules an event
 * or draws a random number, so all can be called at any time. Some methods return mutable parts of the ring; on
 * those, observers may call only the methods that read or subscribe, which {@code ArchitectureTest} lists. Not
 * thread-safe.
 */
public interface RingInspector {
    /** {@return whether the nodes run on whole hosts, with the code that is deployed} */
    boolean hasHosts();

    /** {@return the membership protocol of the nodes} */
    MembershipKind membership();

    /** {@return whether the nodes have a storage engine, and not only size-only tables} A host always has one. */
    boolean storesRows();

    Deployment deployment();

    NodeProbes probes();

    /** {@return the node that an actor belongs to, or empty for an actor outside the nodes, such as a client} */
    Optional<NodeId> nodeOf(ActorPath actor);

    /** {@return whether a node's disk was emptied, and the node has not become a member again} */
    boolean hasLostDisk(NodeId id);

    /** Returns whether a node has restarted without the disk that it had as a member, and waits to be replaced. */
    boolean isMemberWithEmptyDisk(NodeId id);

    /**
     * Reports the content of all current and future disks to an observer.
     *
     * @param observer the observer, which replaces the previous one
     */
    void observeDisks(DiskObserver observer);

    RingSettings settings();

    NodeDisks disks();

    BackgroundTraffic traffic();

    /** {@return a node's state, read without a message} Empty if the node is down, or is still opening its storage. */
    Optional<Node.State> peekState(NodeInspector node);

    /** Passes the state of each running node to an observer, after each change, without changing the run. */
    void observeStates(Consumer<Node.State> observer);

    /**
     * {@return an immutable snapshot of each running node's state and ring view, ordered by node name} Paused nodes,
     * and nodes that are still opening their storage, are omitted.
     */
    List<Node.State> nodeStates();

    /**
     * {@return the keyspaces and their current replication, as seen by the running node with the newest metadata} Falls back to the
     * initial design if no node is running. Other nodes may disagree during a schema change.
     */
    List<Keyspace> keyspaces();

    /** Returns the clock of the simulation, which started before the ring's time zero. */
    Clock clock();

    Trace trace();

    /** Returns the failures of actors, except those that Akka restarts by design. */
    List<Simulation.Failure> actorFailures();

    /** Returns the paths of a node's actors, relative to its own. */
    List<String> actorsOf(NodeId id);

    boolean isShuttingDown(NodeId id);

    /** Registers a listener for all future node events. */
    void listen(RingObserver listener);

    CoordinatorReports coordinatorReports();

    /** {@return the virtual time since all initial members were up} */
    Duration now();

    /** {@return the initial design, which does not reflect later changes} */
    RingDesign design();

    /** {@return the simulated network, for injecting network faults} */
    SimulatedNetwork network();

    /**
     * {@return the node with the given ID}
     *
     * @throws IllegalArgumentException if the node does not exist
     */
    NodeInspector node(NodeId id);

    /** {@return the node with the given ID, or empty if it has not been added} */
    Optional<? extends NodeInspector> find(NodeId id);

    /**
     * {@return an unmodifiable view of all nodes ever added, including those that are down or have left, ordered by
     * name}
     */
    Collection<? extends NodeInspector> nodes();

    /** {@return an unmodifiable view of all requested operations, oldest first} */
    List<TrackedOperation> operations();

    /** {@return the keys of the workloads that have been started, then the keys of the initial rows} */
    List<Key> keys();

    /** {@return the {@link #keys} of one table} */
    List<Key> keys(TableId table);

    /** {@return the tables of the workloads that have been started, including those that their clients create} */
    List<TableId> workloadTables();

    /** {@return the results of all stream sessions, as reported by both ends} */
    StreamLedger streams();

    /** {@return a snapshot of the operations that have not ended, oldest first} */
    List<TrackedOperation> unfinishedOperations();

    /** Returns the CPU cost of the sections of a table that one node now streams to another. */
    NodeCpu.StreamCost streamCost(NodeId sender, NodeId receiver, TableId table);

    /** Returns how long a peer may ignore a node that it has evicted: the quarantine, and the time for gossip to spread. */
    default Duration maxQuarantine() {
        var ringDelay = settings().operations().ringDelay();
        var gossip = settings().gossip();
        var scaled = membership() == MembershipKind.GOSSIP ? gossip.scaledToRingDelay(ringDelay) : gossip;
        return scaled.timeouts().quarantine().plus(ringDelay);
    }

    /** Returns why a node does not serve a table in one of its ranges. All ranges count for a node that is down. */
    default Optional<String> damageOf(NodeInspector node) {
        var minimum = design().partitioner().minimum();
        var state = peekState(node).filter(known -> known.ring().isMember(node.id()));
        return node.disk()
                .damage(name -> state.flatMap(known -> known.schema().keyspace(name))
                        .map(definition -> definition
                                .keyspace()
                                .replication()
                                .rangesOf(state.orElseThrow().ring(), node.id()))
                        .orElse(List.of(new TokenRange(minimum, minimum))));
    }

    /**
     * Returns whether a node may have lacked ranges at a time, because a removal had finished without its fetch, or a
     * replacement or removal has reported them as missing. That holds from the start of the first such operation until the
     * node has completed a full repair after the last one.
     */
    default boolean mayLackRemovedRanges(NodeId node, Duration time) {
        var states = peekState(node(node))
                .map(Stream::of)
                .orElseGet(() -> nodes().stream().flatMap(other -> peekState(other).stream()));
        boolean isNamed = states.flatMap(state -> state.knowledge().topology().stream())
                .flatMap(topology -> topology.departures().stream())
                .anyMatch(departure -> departure.incomplete().contains(node));
        boolean recordsLosses =
                storesRows() && settings().operations().rules().has(Improvement.SALVAGES_CORRUPT_TABLES);
        var lastRemovalEnd = operations().stream()
                .filter(removal -> (isNamed && removal.leadsTo(Status.REMOVED))
                        || (recordsLosses && removal.hasLeftIncomplete(node)))
                .filter(removal -> removal.startedAt().compareTo(time) <= 0)
                .map(removal -> removal.endedAt().orElseGet(this::now))
                .max(Duration::compareTo);
        return lastRemovalEnd.isPresent()
                && operations().stream()
                        .filter(repair -> repair.node().equals(node) && repair.hasRepaired())
                        .noneMatch(repair -> repair.startedAt().compareTo(lastRemovalEnd.get()) >= 0
                                && repair.endedAt().orElseThrow().compareTo(time) < 0);
    }
}
