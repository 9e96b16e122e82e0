package io.ringsim.host.cluster;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.Member;
import io.ringsim.host.cluster.ClusterFormation.Exit;
import io.ringsim.host.cluster.ClusterFormation.Progress;
import io.ringsim.host.cluster.ClusterFormation.Refused;
import io.ringsim.host.cluster.ClusterFormation.Rejoin;
import io.ringsim.host.cluster.HandshakeSerializer.QuarantinedBy;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Ends a host that belongs to another ring than its peers or runs on an old copy of its directory, and restarts one that is cut off from the cluster of its ring. Runs in
 * the {@link ClusterFormation}.
 *
 * <p>A quarantined host restarts after it has received quarantine notices for 8 s, or for 30 s if it reaches a
 * majority. A downed host whose quarantine was forgotten restarts after 30 s, because the replies to its greetings do
 * not list it.
 */
final class FormationConflicts {
    /** The first and the last time at which a second cluster was observed without a longer silence. */
    private record Observed(Duration since, Duration last) {}

    private static final String TO_JOIN =
            ". To join the other ring instead, use another data-directory, and keep this one";

    /**
     * How long a second cluster must be observed before this host yields to it. This excludes a cluster that is still
     * forming.
     */
    private static final Duration CERTAIN_AFTER = Duration.ofSeconds(8);

    /** Replaces {@link #CERTAIN_AFTER} while gossip, or the restart of a smaller side, may still reunite the hosts. */
    private static final Duration LAST_RESORT_AFTER = Duration.ofSeconds(30);

    /** The silence after which a second cluster no longer counts as observed. */
    private static final Duration OTHER_EXPIRY = Duration.ofSeconds(6);

    /** Limits the log and the memory that greetings of invented rings can use. */
    private static final int OTHER_RINGS_MAX = 16;

    private final ActorContext<?> context;
    private final Clock clock;
    private final FormationPeers peers;
    private final ActorRef<Progress> host;
    private final SortedSet<String> otherRings = new TreeSet<>();

    private Optional<Observed> otherCluster = Optional.empty();
    private boolean isExiting;

    FormationConflicts(ActorContext<?> context, FormationPeers peers, ActorRef<Progress> host) {
        this.context = context;
        this.clock = Clock.of(context.getSystem());
        this.peers = peers;
        this.host = host;
    }

    boolean isExiting() {
        return isExiting;
    }

    /**
     * Terminates the host if it was given the seeds of another ring. A seed that has been in this host's ring is no such
     * evidence: that seed has lost its directory.
     */
    boolean refusesForeignSeed() {
        var foreign = peers.heard()
                .greetings()
                .filter(greeting ->
                        greeting.excludes(ring()) && !peers.known().addresses().contains(greeting.from()))
                .filter(greeting -> peers.seeds().hosts().contains(greeting.from()) || greeting.counts(peers.process()))
                .findFirst()
                .filter(any -> peers.ofThisRing().noneMatch(HostGreeting::hasMembers));
        foreign.ifPresent(greeting ->
                refuse(peers.differentRings(greeting) + "; give this host the seeds of its own ring" + TO_JOIN));
        return foreign.isPresent();
    }

    /**
     * Ends a guest if its cluster has another ring that serves already, or that has more hosts. The delay lets a ring that
     * must give way to this host do so first.
     */
    void yieldToOtherRing(Duration upSince) {
        var foreign = peers.heard()
                .greetings()
                .filter(greeting -> greeting.excludes(ring()))
                .toList();
        boolean prevails = foreign.size() > peers.otherHosts().size() + 1
                || foreign.stream().anyMatch(greeting -> greeting.standing() == Standing.SERVING);
        if (prevails && clock.now().minus(upSince).compareTo(CERTAIN_AFTER) >= 0) {
            refuse(peers.differentRings(foreign.get(0)) + "; restore this host's own data-directory" + TO_JOIN);
        }
    }

    /**
     * Restarts this host if the member is a previous incarnation of it. After a partition, both incarnations can be members.
     * Akka compares only addresses, so it applies the removal of the previous one to this process too: its cluster state
     * stays empty, and Distributed Data stops.
     */
    void rejoinIfPredecessor(Member member) {
        if (member.address().equals(peers.process().address())
                && member.uniqueAddress().longUid() != peers.process().longUid()) {
            rejoin("the cluster also had a previous incarnation of this host");
        }
    }

    /** Only a restart ends a quarantine. If it is mutual, the side that reaches no majority restarts first. */
    void onQuarantined(QuarantinedBy other, HostGreeting localGreeting) {
        if (!peers.settings().isGuest() && peers.otherMembers().contains(other.from())) {

            boolean isMajority =
                    2 * localGreeting.reachable() > localGreeting.members().size();
            rejoinOnceCertain(
                    other.from() + " has quarantined this host", isMajority ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
    }

    /** Checks whether the sender of a greeting has another ring, or another cluster of this ring. */
    void compareWith(HostGreeting peerGreeting, HostGreeting localGreeting) {
        if (peerGreeting.excludes(ring())) {
            onOtherRing(peerGreeting);
            return;
        } else if (peers.runTimes().isOldCopy(peerGreeting.runTimes())) {
            refuse("the data directory of this host is an old copy, and lacks acknowledged writes: "
                    + peerGreeting.from()
                    + " has seen the host run on a later state. Start it on its latest directory, or empty its directories and"
                    + " replace its nodes. To start without the lost writes instead, create the file accept-directories in the"
                    + " data directory, and then repair the nodes");
            return;
        } else if (peers.settings().isGuest()) {
            return; // only the application can change its cluster
        }

        // A host that started a cluster while another cluster admitted it is listed by both, but is a member of only
        // one.
        boolean isSameCluster = peerGreeting.counts(peers.process()) && localGreeting.countsSenderOf(peerGreeting);
        if (isSameCluster
                || localGreeting.members().isEmpty()
                || peerGreeting.members().isEmpty()) {
            return;
        }
        // Lists with common members come from one cluster. If only one host lists the other, then the other was
        // removed, or its join is still spreading. A removed host can reach all members, but none of them accepts
        // its gossip.
        boolean hasCommonMembers = localGreeting.members().stream()
                        .filter(peerGreeting.members()::contains)
                        .count()
                > 1;
        boolean isOneSided =
                hasCommonMembers && localGreeting.countsSenderOf(peerGreeting) != peerGreeting.counts(peers.process());
        boolean yields = isOneSided
                ? !peerGreeting.counts(peers.process())
                        && peers.cluster().state().getSeenBy().size() <= peerGreeting.reachable()
                : localGreeting.yieldsTo(peerGreeting);
        if (yields) {
            rejoinOnceCertain(
                    peerGreeting.from() + " is in another cluster of this ring, with " + peerGreeting.reachable()
                            + " hosts",
                    hasCommonMembers ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
    }

    /**
     * A sole seed that has lost its directory founds a ring if no other host runs. It gives way when the hosts with the data
     * return, unless it has met more hosts since.
     */
    private void onOtherRing(HostGreeting greeting) {
        boolean isSoleFounder = peers.founder()
                .accepted()
                .filter(proposal -> proposal.founders().size() == 1)
                .isPresent();
        boolean isSmaller = peers.known().addresses().isEmpty()
                || (isSoleFounder && peers.known().addresses().size() < greeting.reachable());
        if (greeting.remembersRecipient() && greeting.hasMembers() && isSmaller) {
            refuse(peers.differentRings(greeting)
                    + ", and had a host at this address. If this host lost its data directory,"
                    + " start it with a new data-directory and with ringsim.host.replace; the current directory has"
                    + " only what clients wrote since. Otherwise remove this address from the seeds of that ring");
        } else if (otherRings.size() < OTHER_RINGS_MAX && otherRings.add(greeting.ring())) {
            context.getLog()
                    .error(
                            "{}: the rings stay separate. Give each ring its own seeds. To move a host to the other"
                                    + " ring, give it a new data-directory, and keep the old one",
                            peers.differentRings(greeting));
        }
    }

    private void rejoinOnceCertain(String reason, Duration delay) {
        var now = clock.now();
        var since = otherCluster
                .filter(seen -> now.minus(seen.last()).compareTo(OTHER_EXPIRY) <= 0)
                .map(Observed::since)
                .orElse(now);
        otherCluster = Optional.of(new Observed(since, now));
        if (now.minus(since).compareTo(delay) >= 0) {
            rejoin(reason);
        }
    }

    private void rejoin(String reason) {
        if (!isExiting) {
            context.getLog().warn("{}: restarting to rejoin", reason);
        }
        exit(Rejoin.INSTANCE);
    }

    private void refuse(String message) {
        if (!isExiting && !peers.settings().isGuest()) {
            context.getLog().error("{}", message);
        }
        exit(new Refused(message));
    }

    private void exit(Exit reason) {
        if (!peers.settings().isGuest()) {
            CoordinatedShutdown.get(context.getSystem()).runAll(reason);
        } else if (!isExiting) {
            host.tell(reason);
        }
        isExiting = true;
    }

    private String ring() {
        return peers.founder().ring();
    }
}
