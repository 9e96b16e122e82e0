package io.ringsim.host.cluster;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.Member;
import io.ringsim.host.cluster.ClusterFormation.Exit;
import io.ringsim.host.cluster.ClusterFormation.Progress;
import io.ringsim.host.cluster.ClusterFormation.Refused;
import io.ringsim.host.cluster.ClusterFormation.Rejoin;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides when a host must exit. A host stops for good if it belongs to another ring than its peers, or runs on an old
 * copy of its directory. It restarts if it is cut off from the cluster of its ring. Runs in the {@link
 * ClusterFormation} actor, whose Javadoc defines the terms.
 *
 * <p>A quarantined host restarts after it has received quarantine notices for 8 s, or for 30 s if it reaches a
 * majority. A downed host whose quarantine was forgotten restarts after 30 s, because the replies to its greetings do
 * not list it.
 */
final class FormationConflicts {
    /** The first and the latest time of a series of signs that this host is cut off from its ring's cluster. */
    private record Observation(Duration since, Duration last) {}

    private static final String JOIN_OTHER_RING_HINT =
            ". To join the other ring instead, use another data-directory, and keep this one";

    /**
     * How long a second cluster must be observed before this host yields to it. This excludes a cluster that is still
     * forming.
     */
    private static final Duration CERTAIN_AFTER = Duration.ofSeconds(8);

    /** Replaces {@link #CERTAIN_AFTER} while gossip, or the restart of a smaller side, may still reunite the hosts. */
    private static final Duration LAST_RESORT_AFTER = Duration.ofSeconds(30);

    /** The longest gap between two signs of one {@link Observation}. A later sign starts a new observation. */
    private static final Duration OBSERVATION_EXPIRY = Duration.ofSeconds(6);

    /** Limits the log and the memory that greetings of invented rings can use. */
    private static final int OTHER_RINGS_MAX = 16;

    private final ActorContext<?> context;
    private final Clock clock;
    private final FormationPeers peers;
    private final ActorRef<Progress> host;
    private final SortedSet<String> otherRings = new TreeSet<>();

    private Optional<Observation> otherCluster = Optional.empty();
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
     * Terminates the host if one of its seeds belongs to another ring, and no host with members of its own ring has
     * greeted it. A seed that was once in this host's ring does not count, because that seed has lost its directory.
     *
     * @return whether the host terminates
     */
    boolean exitIfSeedIsForeign() {
        var foreignSeed =
                peers.heardHosts().greetings().filter(this::isForeignSeed).findFirst();
        if (foreignSeed.isEmpty() || peers.greetingsOfThisRing().anyMatch(HostGreeting::hasMembers)) {
            return false;
        }
        refuse(peers.describeRingMismatch(foreignSeed.get()) + "; give this host the seeds of its own ring"
                + JOIN_OTHER_RING_HINT);
        return true;
    }

    private boolean isForeignSeed(HostGreeting greeting) {
        boolean isForeign = greeting.hasOtherRingThan(ring())
                && !peers.knownHosts().addresses().contains(greeting.from());
        return isForeign && (peers.seeds().hosts().contains(greeting.from()) || greeting.listsMember(peers.process()));
    }

    /**
     * Makes a guest exit if its cluster contains another ring that already serves, or that has more hosts. The guest
     * first waits until it has been up for {@link #CERTAIN_AFTER}, so that the other ring can exit first if it must.
     */
    void yieldToOtherRing(Duration upSince) {
        var foreign = peers.heardHosts()
                .greetings()
                .filter(greeting -> greeting.hasOtherRingThan(ring()))
                .toList();
        boolean isOtherRingStronger = foreign.size() > peers.otherHosts().size() + 1
                || foreign.stream().anyMatch(greeting -> greeting.standing() == Standing.SERVING);
        if (isOtherRingStronger && clock.now().minus(upSince).compareTo(CERTAIN_AFTER) >= 0) {
            refuse(peers.describeRingMismatch(foreign.get(0)) + "; restore this host's own data-directory"
                    + JOIN_OTHER_RING_HINT);
        }
    }

    /**
     * Restarts this host if the member is a previous incarnation of this host. After a partition, both incarnations can
     * be members. Akka compares only addresses, so it applies the removal of the previous incarnation to this process
     * too. The cluster state of this process then stays empty, and Distributed Data stops.
     */
    void rejoinIfPredecessor(Member member) {
        if (member.address().equals(peers.process().address())
                && member.uniqueAddress().longUid() != peers.process().longUid()) {
            rejoin("the cluster also had a previous incarnation of this host");
        }
    }

    /**
     * Restarts this host if a member keeps it quarantined, because only a restart ends a quarantine. If two sides have
     * quarantined each other, the side that reaches no majority restarts first.
     */
    void onQuarantined(String other, HostGreeting localGreeting) {
        if (!peers.settings().isGuest() && peers.otherMembers().contains(other)) {
            boolean isMajority =
                    2 * localGreeting.reachable() > localGreeting.members().size();
            rejoinOnceCertain(other + " has quarantined this host", isMajority ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
    }

    /**
     * Makes this host exit if a greeting shows that it must yield to another ring, that its directory is an old copy,
     * or that it must yield to another cluster of its ring.
     */
    void compareWith(HostGreeting peerGreeting, HostGreeting localGreeting) {
        if (peerGreeting.hasOtherRingThan(ring())) {
            onOtherRing(peerGreeting);
        } else if (peers.runTimes().isOldCopy(peerGreeting.runTimes())) {
            refuse("the data directory of this host is an old copy, and lacks acknowledged writes: "
                    + peerGreeting.from()
                    + " has seen the host run on a later state. Start it on its latest directory, or empty its directories and"
                    + " replace its nodes. To start without the lost writes instead, create the file accept-directories in the"
                    + " data directory, and then repair the nodes");
        } else if (!peers.settings().isGuest()) { // only the application can change the cluster of a guest
            compareClusters(peerGreeting, localGreeting);
        }
    }

    /** Restarts this host if the sender stays in another cluster of this ring, to which this host's cluster must yield. */
    private void compareClusters(HostGreeting peerGreeting, HostGreeting localGreeting) {
        // A host that started a cluster while another cluster admitted it is listed by both, but is a member of one.
        boolean isSameCluster = peerGreeting.listsMember(peers.process()) && localGreeting.listsSenderOf(peerGreeting);
        boolean areBothInCluster =
                !localGreeting.members().isEmpty() && !peerGreeting.members().isEmpty();
        if (isSameCluster || !areBothInCluster) {
            return;
        }
        // Lists with common members come from one cluster. If only one host lists the other, then the other was
        // removed, or its join is still spreading. A removed host can reach all members, but none of them accepts
        // its gossip.
        long commonMemberCount = localGreeting.members().stream()
                .filter(peerGreeting.members()::contains)
                .count();
        boolean hasCommonMembers = commonMemberCount > 1;
        boolean isOneSided = hasCommonMembers
                && localGreeting.listsSenderOf(peerGreeting) != peerGreeting.listsMember(peers.process());
        boolean mustYield = isOneSided ? appearsRemovedBy(peerGreeting) : localGreeting.yieldsTo(peerGreeting);
        if (mustYield) {
            rejoinOnceCertain(
                    peerGreeting.from() + " is in another cluster of this ring, with " + peerGreeting.reachable()
                            + " hosts",
                    hasCommonMembers ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
    }

    /** Returns whether the sender does not list this host, and reaches as many members as have seen this host's gossip. */
    private boolean appearsRemovedBy(HostGreeting peerGreeting) {
        return !peerGreeting.listsMember(peers.process())
                && peers.cluster().state().getSeenBy().size() <= peerGreeting.reachable();
    }

    /**
     * Handles a greeting from another ring. Normally the rings stay separate, and this is logged once.
     *
     * <p>However, a sole seed that has lost its directory founds a new ring if no other host runs. When the hosts with
     * the data return, they remember its address, and the seed exits unless its new ring has become as large as theirs.
     */
    private void onOtherRing(HostGreeting greeting) {
        boolean isSoleFounder = peers.founder()
                .acceptedProposal()
                .filter(proposal -> proposal.founders().size() == 1)
                .isPresent();
        boolean isSmaller = peers.knownHosts().addresses().isEmpty()
                || (isSoleFounder && peers.knownHosts().addresses().size() < greeting.reachable());
        if (greeting.remembersRecipient() && greeting.hasMembers() && isSmaller) {
            refuse(peers.describeRingMismatch(greeting)
                    + ", and had a host at this address. If this host lost its data directory,"
                    + " start it with a new data-directory and with ringsim.host.replace; the current directory has"
                    + " only what clients wrote since. Otherwise remove this address from the seeds of that ring");
        } else if (otherRings.size() < OTHER_RINGS_MAX && otherRings.add(greeting.ring())) {
            context.getLog()
                    .error(
                            "{}: the rings stay separate. Give each ring its own seeds. To move a host to the other"
                                    + " ring, give it a new data-directory, and keep the old one",
                            peers.describeRingMismatch(greeting));
        }
    }

    /** Records a sign that this host is cut off, and restarts the host once such signs have lasted for the delay. */
    private void rejoinOnceCertain(String reason, Duration delay) {
        var now = clock.now();
        var since = otherCluster
                .filter(observation -> now.minus(observation.last()).compareTo(OBSERVATION_EXPIRY) <= 0)
                .map(Observation::since)
                .orElse(now);
        otherCluster = Optional.of(new Observation(since, now));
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
