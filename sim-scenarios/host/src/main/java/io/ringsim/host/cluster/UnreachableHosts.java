package io.ringsim.host.cluster;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterCoreDaemon;
import akka.cluster.Gossip;
import akka.cluster.GossipEnvelope;
import akka.cluster.InternalClusterAction;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import io.ringsim.network.remote.Hosts;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Handles the unreachable members of a cluster of hosts, in place of a split brain resolver. A host stays a member for as
 * long as the ring has a node on it, and the cluster keeps admitting and removing other hosts meanwhile.
 */
final class UnreachableHosts {
    /** How long a host that has never had a member of the ring may be unreachable. */
    private static final Duration EMPTY_HOST_TIMEOUT = Duration.ofHours(1);

    /** Bounds the time to recover from a partition. TCP retransmits at growing intervals of up to two minutes. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final Hosts hosts;
    private final Logger log;
    private final Map<UniqueAddress, Duration> silentSince = new TreeMap<>();
    private final Set<UniqueAddress> hadMembers = new TreeSet<>();
    private Duration lastReconnect = Duration.ZERO;

    UnreachableHosts(ActorSystem<?> system, Hosts hosts, Logger log) {
        this.cluster = Cluster.get(system);
        this.hosts = hosts;
        this.log = log;
    }

    /**
     * Takes the steps that are due. Must be called about once per second.
     *
     * @param ring the view of a local member of the ring; a host without one downs no other
     */
    void check(Optional<RingView> ring, Duration now) {
        var state = cluster.state();
        var members = CollectionConverters.asJava(state.members());
        // The reports of other hosts can be out of date, so only this host's failure detector counts.
        var silent = members.stream()
                .map(Member::uniqueAddress)
                .filter(host -> !cluster.failureDetector().isAvailable(host.address()))
                .toList();
        silentSince.keySet().retainAll(silent);
        silent.forEach(host -> silentSince.putIfAbsent(host, now));
        ring.ifPresent(view -> downUnused(members, view, now));
        if (now.minus(lastReconnect).compareTo(RECONNECT_INTERVAL) >= 0) {
            lastReconnect = now;
            silent.stream()
                    .filter(host -> isSilentFor(RECONNECT_INTERVAL, host, now))
                    .forEach(host -> ArteryAssociations.of(cluster.system())
                            .ifPresent(associations -> associations.reconnect(host.address())));
        }
        if (!state.getUnreachable().isEmpty()
                && cluster.selfAddress().equals(state.getLeader())
                && !cluster.selfMember().status().equals(MemberStatus.exiting())) {
            leadWithoutConvergence();
        }
    }

    /**
     * Asks a member to admit this host, if gossip cannot tell it of this host. Akka gossips to no member that any other one
     * reports as unreachable, so an end of a broken link does not learn of a host that has joined at the other end.
     *
     * @return whether the request was sent
     */
    boolean introduceIfUnknown(HostGreeting greeting) {
        if (greeting.members().isEmpty() || greeting.counts(cluster.selfUniqueAddress())) {
            return false;
        }
        for (var member : cluster.state().getUnreachable()) {
            if (greeting.process().equals(Optional.of(HostGreeting.nameOf(member.uniqueAddress())))) {
                var self = cluster.selfMember();
                var join = new InternalClusterAction.Join(self.uniqueAddress(), self.roles(), self.appVersion());
                cluster.system()
                        .actorSelection(cluster.clusterCore().path().toStringWithAddress(member.address()))
                        .tell(join, cluster.system().provider().ignoreRef());
                return true;
            }
        }
        return false;
    }

    private boolean isSilentFor(Duration time, UniqueAddress host, Duration now) {
        var since = silentSince.get(host);
        return since != null && now.minus(since).compareTo(time) >= 0;
    }

    /** Downs the silent hosts whose nodes were removed or replaced, have left, or now run at another address. */
    private void downUnused(Collection<Member> members, RingView ring, Duration now) {
        var owners = hostsOf(ring.ring().nodes());
        var joiners = hostsOf(ring.joining().keySet());
        hadMembers.retainAll(members.stream().map(Member::uniqueAddress).toList());
        for (var member : members) {
            var host = member.uniqueAddress();
            if (owners.contains(host.address())) {
                hadMembers.add(host);
            } else if (!joiners.contains(host.address())
                    && !member.status().equals(MemberStatus.down())
                    && isSilentFor(hadMembers.contains(host) ? Duration.ZERO : EMPTY_HOST_TIMEOUT, host, now)) {
                log.info("downing {}: it is unreachable, and the ring has no node on it", host.address());
                cluster.down(host.address());
            }
        }
    }

    private List<Address> hostsOf(Collection<NodeId> nodes) {
        return nodes.stream()
                .flatMap(node -> hosts.hostOf(node).stream())
                .distinct()
                .toList();
    }

    /**
     * Runs the leader's actions, which Akka suspends while any member is unreachable. A restarted host could not rejoin until
     * then, because its previous incarnation must be removed first. Convergence only protects singletons and shards, which
     * a host does not have; the changes of several leaders merge.
     *
     * <p>Akka has no message for this. Its daemon evaluates the content of a gossip envelope on its own thread, and ignores
     * an empty result.
     */
    private void leadWithoutConvergence() {
        var self = cluster.selfUniqueAddress();
        var daemon = (ActorRefWithCell) cluster.clusterCore();
        var envelope = GossipEnvelope.apply(
                self, self, FiniteDuration.create(1, TimeUnit.DAYS).fromNow(), () -> {
                    ((ClusterCoreDaemon) ((ActorCell) daemon.underlying()).actor()).leaderActionsOnConvergence();
                    return Gossip.empty();
                });
        daemon.tell(envelope, ActorRef.noSender());
    }
}
