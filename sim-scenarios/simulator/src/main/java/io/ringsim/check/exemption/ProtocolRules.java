package io.ringsim.check.exemption;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.history.RingHistory;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.Contact;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * The rules that differ between {@link TopologyProtocol}s, for the checks of client requests, replicas and streams. An
 * {@link Exemption} excuses an anomaly that the protocol is known to allow, so that a check does not fail on it.
 */
public sealed interface ProtocolRules permits LogRules, GossipRules {
    /**
     * The period after a range movement in which a node can still receive data of its former ranges without any fault.
     *
     * @param time the length of the period
     * @param cause a description of what delays the data
     */
    record LateData(Duration time, String cause) {}

    static ProtocolRules of(RingInspector ring) {
        return switch (ring.settings().operations().topologyProtocol()) {
            case LOG -> new LogRules(ring.settings());
            case GOSSIP -> new GossipRules();
        };
    }

    /**
     * Returns the rings that result from the pending topology changes of a view. A write must reach its consistency
     * level in these rings as well as in the current ring.
     */
    Collection<TokenRing> ringsAfter(RingView view);

    /**
     * Returns the ring view by which a coordinator may have chosen the replicas of a request.
     *
     * @param first the coordinator's view when the request began
     * @param later a view that the coordinator had while the request was open
     */
    RingView planningView(RingView first, RingView later);

    /**
     * Returns the contact unchanged if an outdated ring view can excuse an anomaly in this protocol. Otherwise, returns
     * the contact without the age of its ring view.
     */
    Contact withRelevantViewAge(Contact contact);

    /** Returns how long after a range movement a node can still receive data of its former ranges. */
    LateData lateData();

    /** Returns the rule that excuses writes which are missing after a dead node's ranges have been restored. */
    Rule ruleAfterRestore();

    /** Returns the causes with which a stream session can fail because one of its ends has an outdated ring. */
    Set<FailureCause> causesOfOutdatedRing();

    /** Returns an exemption if a read's coordinator had an outdated ring, so the read may have missed writes. */
    default Optional<Exemption> excuseReadOnStaleView(RingHistory rings, RequestRef read, PartitionId partition) {
        return Optional.empty();
    }

    /** Returns an exemption if a write was not sent to a replica because its coordinator had an outdated ring. */
    default Optional<Exemption> excuseWriteOnStaleView(ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        return Optional.empty();
    }

    /** Returns an exemption if a new replica may lack a write because the hint went only to a former replica. */
    default Optional<Exemption> excuseHintForFormerReplica(
            ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        return Optional.empty();
    }

    /**
     * Returns whether a repair may have used an outdated ring, because it began before its coordinator learned of a
     * finished topology change.
     */
    default boolean mayUseOldRing(RingHistory rings, TrackedOperation repair) {
        return false;
    }
}
