package io.ringsim.process;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeDisk;
import io.ringsim.hardware.NodeResource;
import io.ringsim.host.setting.Tuning;
import io.ringsim.node.Mode;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.sized.SizedDisk;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** The read-only view of a simulated node that a {@link RingInspector} gives. Not thread-safe. */
public interface NodeInspector {
    /** {@return the node's name} */
    NodeId id();

    /** {@return the node's datacenter and rack} */
    Location location();

    /** {@return the tokens that the node owns or will bootstrap with} */
    List<Token> tokens();

    /** {@return the node's current disk} */
    NodeDisk disk();

    /** {@return the last operation mode that the node reported, even if it has crashed since} */
    Mode mode();

    /** {@return whether the node's process is running} A paused node counts as running. */
    boolean isRunning();

    /** {@return whether the node's process terminated by itself and is about to be restarted automatically} */
    boolean isRestartPending();

    /** Returns the request that resumes the last bootstrap, replacement or decommission. */
    Request resumeRequest();

    /** {@return whether the node is paused} */
    boolean isPaused();

    /** {@return whether the node's clock has had no offset, and has not been set, since a time of the run} */
    boolean hadCorrectClockSince(Duration time);

    /** {@return the nodes of this node's process, including this node} They start, pause and stop together. */
    List<? extends NodeInspector> nodesInProcess();

    /** {@return the whole host that runs the node, or empty if the ring has no hosts} */
    Optional<SimulatedHost> host();

    /** {@return the last time at which the node's disk was replaced with an empty one} */
    Optional<Duration> lastDiskLoss();

    /** Returns whether the node has lost its disk, and has not become a serving member since. */
    boolean hasLostDisk();

    /** Returns whether the node is down because it could not start or join. */
    boolean hasExited();

    /** {@return the node's current or most recent operation, or empty if it has had none} */
    Optional<TrackedOperation> operation();

    /** {@return the settings that applied at a time of the run} */
    Tuning tuningAt(Duration time);

    /** {@return the settings that applied during a period, each by the time from which it applied} */
    NavigableMap<Duration, Tuning> tunings(Duration from, Duration until);

    /** {@return the ranges for which the node's store was asked to set aside its outdated data} */
    SetAsideHistory oldCopies();

    /** Returns the configured settings, with the node's own hardware. */
    RingSettings settings();

    /** {@return the mean number of SSTables that a read of a size-only table visits} */
    double sstablesPerRead();

    SizedDisk sizedDisk();

    /** {@return the nanoseconds during which the running process had work pending on its CPU, plus those on its disk} */
    long busyNanos();

    /**
     * {@return the cumulative service time that was asked of a resource, in nanoseconds} It grows faster than the clock
     * under overload.
     */
    long demandNanos(NodeResource resource);

    /** {@return the size of a backlog, or 0 while the node is not running} */
    long backlog(NodeBacklog backlog);

    /** {@return the number of times the process has been started} */
    int startCount();

    /** {@return whether the node is running as a coordinator and a replica} */
    boolean isServing();

    /** {@return whether workloads use the node as a coordinator} After a restart, gossip must settle first. */
    boolean acceptsClients();

    /** {@return whether the node accepts clients, and every other running member marks it up} */
    boolean isUp();

    /** {@return whether the node has not been decommissioned, removed or replaced} */
    boolean isPresent();

    /** {@return whether the node has lost its tokens to a node that has returned} Gossip and clients then ignore it. */
    boolean isDisplaced();

    /** {@return whether the node is a member that has started in write survey mode, and has not been told to join} */
    boolean isMemberInSurvey();

    /** {@return when the node last rejoined with its old data after a removal or replacement, if it ever did} */
    Optional<Duration> lastReturn();

    /** {@return whether the node has joined and not left, even if it is down or drained} */
    boolean ownsTokens();

    /** {@return whether the node has reported NORMAL, and has not left or been removed or replaced since} */
    boolean isMember();

    /** {@return whether a cleanup is rewriting an SSTable of a size-only table} */
    boolean isCleaning();

    /** {@return the size of the node's disk in bytes, or empty if it is unknown} */
    Optional<Long> capacity();

    /**
     * {@return whether every other running member marks the node down}
     *
     * @param ignored the members whose marks do not count; if no member remains, the node must have stopped
     */
    boolean isDown(Collection<NodeId> ignored);
}
