package io.ringsim.host.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.operation.Operation;
import io.ringsim.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The steps by which a host founds or adopts a ring, and starts or joins the Akka cluster of that ring. Runs in the
 * {@link ClusterFormation} actor, whose Javadoc defines the terms.
 *
 * <p>A <i>guide</i> is a host of this ring that is already in a cluster. A new host adopts the identity of its guide's
 * ring, and joins its guide's cluster.
 */
final class ClusterEntry {
    private static final String NO_GUIDE =
            "no host that has the ring's data serves yet; start those hosts, or correct the seeds";

    /** How long a host with ring members waits before it starts a cluster, if it reaches no other host with members. */
    private static final Duration ALONE_AFTER = Duration.ofSeconds(15);

    /** How long a host waits for further greetings before it acts on those that it has. */
    private static final Duration GREETINGS_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The time between two attempts to join a cluster. A restarted host needs several, because its first attempt only
     * removes its previous incarnation from the cluster.
     */
    private static final Duration JOIN_RETRY = Duration.ofSeconds(3);

    private final ActorContext<?> context;
    private final Clock clock;
    private final FormationPeers peers;
    private final FormationSettings settings;
    private final RingFounder founder;
    private final SeedList seeds;
    private final HeardHosts heardHosts;
    private final FormationConflicts conflicts;
    private final FoundingRound round;

    /** The addresses of the cluster members that have used a ring, sorted. */
    private List<String> clients = List.of();

    private boolean hasStartedCluster;

    /** When this host started, founded its ring, or last saw a cluster that it could join. */
    private Duration aloneSince;

    private Duration nextJoinAt = Duration.ZERO;
    private Optional<Duration> upSince = Optional.empty();

    ClusterEntry(ActorContext<?> context, FormationPeers peers, FormationConflicts conflicts) {
        this.context = context;
        this.clock = Clock.of(context.getSystem());
        this.peers = peers;
        this.settings = peers.settings();
        this.founder = peers.founder();
        this.seeds = peers.seeds();
        this.heardHosts = peers.heardHosts();
        this.conflicts = conflicts;
        this.aloneSince = clock.now();
        var listeningTime = context.getSystem().settings().config().getDuration("akka.cluster.seed-node-timeout");
        this.round = new FoundingRound(founder, heardHosts, peers.self(), clock.now(), listeningTime);
    }

    /** Returns whether this host has started a cluster, but is not a member of it. */
    boolean isStartingCluster() {
        return hasStartedCluster && !peers.isMember();
    }

    void onClients(Receptionist.Listing listing) {
        clients = listing.getAllServiceInstances(ClusterFormation.CLIENTS).stream()
                .map(client -> client.path().address())
                .filter(Address::hasGlobalScope)
                .map(SeedList::addressOf)
                .sorted()
                .toList();
    }

    /**
     * Returns how long the caller must wait for greetings before it calls {@link #init}; zero or negative if not at
     * all.
     */
    Duration initDelay() {
        return settings.isGuest() && !hasWaitedForGreetings()
                ? ClusterFormation.INTERVAL
                : round.remainingListeningTime(clock.now());
    }

    /**
     * Proposes a ring, at an operator's request. The founders are this host and all ringless hosts that it has heard.
     */
    void init(ActorRef<? super Operation.Outcome> replyTo) {
        try {
            round.init(replyTo, clock.now());
        } catch (IOException failure) {
            replyTo.tell(new Operation.Failed(describeWriteFailure(failure), List.of()));
        }
        if (!founder.ring().isEmpty()) {
            onFounded();
        }
    }

    static String describeWriteFailure(IOException failure) {
        return "cannot write to the data directory: " + failure.getMessage();
    }

    /** Returns why a guest cannot look for its ring yet, or empty if the host can. Call this before each {@link #enter}. */
    Optional<String> awaitApplication() {
        if (peers.isUp()) {
            upSince = upSince.or(() -> Optional.of(clock.now()));
        } else if (settings.isGuest()) {
            return Optional.of(
                    "this actor system is not up in an Akka cluster; the application must join one, for example with akka.cluster.seed-nodes");
        }
        return Optional.empty();
    }

    /**
     * Takes as many of these steps as are possible now: founds or adopts a ring, joins or starts its cluster, and waits
     * until this host is up. The caller repeats the call until it returns empty.
     *
     * @return why the host's nodes cannot start yet, or empty if they can
     */
    Optional<String> enter() throws IOException {
        var foundingObstacle = founder.offer().isPresent() ? tryToFoundRing() : Optional.<String>empty();
        var guide = findGuide();
        if (!founder.hasMembers()) {
            if (guide.isEmpty()) {
                var reason = foundingObstacle.or(heardHosts::refusal).orElse(NO_GUIDE);
                return Optional.of(reason + describeUnresolvedSeeds());
            } else if (founder.ring().isEmpty()) {
                founder.settle(guide.get().ring());
            }
        }
        if (peers.isMember()) {
            return advanceAsMember();
        }
        if (!hasStartedCluster) {
            joinOrStartCluster(guide);
        }
        return Optional.of(
                heardHosts.refusal().orElse("joining the other hosts of the ring") + describeUnresolvedSeeds());
    }

    private void joinOrStartCluster(Optional<HostGreeting> guide) {
        if (guide.isPresent() && !peers.isApplication()) {
            maybeJoinClusterOf(guide.get());
        } else if (founder.hasMembers() && isTimeToStartCluster()) {
            boolean hasForeignSeed = conflicts.exitIfSeedIsForeign();
            if (!hasForeignSeed) {
                startCluster();
            }
        }
    }

    private String describeUnresolvedSeeds() {
        var names = seeds.unresolvedEntries();
        return names.isEmpty() ? "" : ". These seeds do not resolve: " + String.join(", ", names);
    }

    /** Advances the founding round. Returns why the ring is not founded yet, or empty if it is. */
    private Optional<String> tryToFoundRing() throws IOException {
        if (!seeds.isResolved()) {
            return Optional.of("looking up the seeds");
        }
        if (settings.isGuest() && !isProposalPending()) {
            var existingRingSign = signOfExistingRing();
            if (existingRingSign.isPresent()) {
                return existingRingSign;
            }
        }
        var reason = round.advance(foundingRule(), clock.now());
        if (reason.isEmpty()) {
            onFounded();
        }
        return reason;
    }

    private boolean isProposalPending() {
        return founder.acceptedProposal().isPresent() || hasPeerAcceptedProposal();
    }

    private boolean hasPeerAcceptedProposal() {
        return heardHosts.offers().values().stream()
                .anyMatch(offer -> offer.accepted().isPresent());
    }

    /**
     * Returns why a guest must not propose a ring, or empty if it may. The application's cluster may already have a
     * ring whose hosts are not running.
     */
    private Optional<String> signOfExistingRing() {
        if (!clients.isEmpty()) {
            return Optional.of(
                    "the ring exists already, because " + clients.get(0)
                            + " has used it; start the hosts that have its data. If all of that data is lost, call RingHost.foundRing()");
        }
        var candidates = peers.otherMembers();
        var silent = candidates.stream()
                .filter(member -> !heardHosts.contains(member))
                .toList();
        // With initial-hosts, silent members are assumed to run no host, provided that all of them are reachable. If a
        // role marks the members that may run hosts, at most half of those members may be silent.
        boolean canIgnoreSilent = settings.initialHosts().isPresent()
                && (settings.role().isEmpty() || silent.size() * 2 <= candidates.size())
                && Collections.disjoint(
                        silent, peers.othersAmong(peers.cluster().state().getUnreachable(), peers::hasRole));
        if (!silent.isEmpty() && !canIgnoreSilent) {
            return Optional.of(
                    "these members may have the data of an existing ring, but are unreachable or run no host: "
                            + String.join(", ", silent)
                            + "; call Ring.init there, or set ringsim.host.role and initial-hosts");
        }
        return hasWaitedForGreetings() || isOnlyMember()
                ? Optional.empty()
                : Optional.of("looking for an existing ring in the cluster");
    }

    private boolean isOnlyMember() {
        return peers.othersAmong(peers.cluster().state().getMembers(), any -> true)
                .isEmpty();
    }

    /**
     * Returns the founding rule for the current seeds. The seed nodes of an application need not run hosts. They are
     * therefore required as founders only if {@code initial-hosts} is not set, and members without the role never are.
     */
    private FoundingRule foundingRule() {
        var hosts = seeds.hosts();
        hosts.removeAll(peers.othersAmong(peers.cluster().state().getMembers(), member -> !peers.hasRole(member)));
        int seedEntryCount = settings.isGuest() ? hosts.size() : seeds.entries().size();
        if (peers.isApplication() && settings.initialHosts().isPresent()) {
            hosts.clear();
        }
        var initialHosts = settings.initialHosts();
        if (initialHosts.isEmpty() && seedEntryCount == 1 && seeds.openName().isEmpty() && !settings.mayFoundAlone()) {
            initialHosts = OptionalInt.of(2);
        }
        return new FoundingRule(initialHosts, seedEntryCount, hosts, seeds.openName(), settings.isGuest());
    }

    /**
     * Starts the cluster, unless the application forms it or another founder already has members. The proposer learns
     * first that the ring is founded, so it is the founder that starts the cluster.
     */
    private void onFounded() {
        context.getLog().info("founded the ring {}", founder.ring());
        aloneSince = clock.now();
        if (!peers.isApplication() && peers.greetingsOfThisRing().noneMatch(HostGreeting::hasMembers)) {
            startCluster();
        }
    }

    /**
     * Returns the greeting of a host in the largest cluster of this ring, or of this host's cluster if it is in one. A
     * host without members accepts only a guide that serves, because its nodes would otherwise mistake an empty view
     * for the whole ring.
     */
    private Optional<HostGreeting> findGuide() {
        return peers.greetingsOfThisRing()
                .filter(greeting -> !greeting.members().isEmpty())
                .filter(greeting -> founder.hasMembers() || isServingRing(greeting))
                .filter(greeting -> !peers.isMember() || greeting.listsMember(peers.process()))
                .max(Comparator.comparingInt(HostGreeting::reachable));
    }

    private static boolean isServingRing(HostGreeting greeting) {
        return greeting.standing() == Standing.SERVING && !greeting.ring().isEmpty();
    }

    /** Asks the hosts in the guide's cluster to admit this host, at most once in {@link #JOIN_RETRY}. */
    private void maybeJoinClusterOf(HostGreeting guide) {
        aloneSince = clock.now();
        if (clock.now().compareTo(nextJoinAt) >= 0) {
            nextJoinAt = clock.now().plus(JOIN_RETRY);
            var hosts = peers.greetingsOfThisRing()
                    .filter(greeting -> guide.listsMember(greeting.from()) && greeting.listsMember(guide.from()))
                    .map(greeting -> peers.akkaAddress(greeting.from()))
                    .toList();
            peers.cluster().manager().tell(new JoinSeedNodes(hosts));
        }
    }

    /**
     * Returns whether this host must start the cluster. Among the hosts with members that have heard each other, the
     * host with the lowest address starts it. In an application's cluster, the n-th seed waits n times {@link
     * #ALONE_AFTER}, so that Akka's first seed node and the earlier seeds can start the cluster first.
     */
    private boolean isTimeToStartCluster() {
        var waited = clock.now().minus(aloneSince);
        if (peers.isApplication()) {
            int seedIndex = seeds.entries().indexOf(peers.self());
            return seedIndex >= 0 && waited.compareTo(ALONE_AFTER.multipliedBy(seedIndex + 1L)) >= 0;
        }
        var lowestPeer =
                peers.greetingsOfThisRing().filter(HostGreeting::hasMembers).findFirst();
        if (lowestPeer.isPresent() && lowestPeer.get().from().compareTo(peers.self()) < 0) {
            return false;
        }
        // A greeting that still shows a proposal is out of date, because its sender may have started a cluster since.
        boolean hasHeardAll = seeds.isResolved()
                && peers.contacts().stream().allMatch(heardHosts::contains)
                && !hasPeerAcceptedProposal();
        return hasHeardAll || waited.compareTo(lowestPeer.isPresent() ? GREETINGS_TIMEOUT : ALONE_AFTER) >= 0;
    }

    private void startCluster() {
        hasStartedCluster = true;
        context.getLog().info("starting the cluster, and continuing to look for other hosts");
        peers.cluster().manager().tell(Join.create(peers.process().address()));
    }

    /**
     * Returns why the nodes of this cluster member cannot start, or empty if they can. The host must be up, and must
     * have had the time to notice a member that belongs to another ring. If there is such a member, this host may exit.
     */
    private Optional<String> advanceAsMember() {
        var joining = Optional.of("joining the other hosts of the ring");
        if (upSince.isEmpty() || !peers.isUp()) {
            return joining;
        }
        var foreign = heardHosts
                .greetings()
                .filter(greeting -> greeting.hasOtherRingThan(founder.ring()) && greeting.listsMember(peers.process()))
                .findFirst();
        if (foreign.isPresent()) {
            if (settings.isGuest()) {
                conflicts.yieldToOtherRing(upSince.get());
            } else {
                conflicts.exitIfSeedIsForeign();
            }
            return foreign.map(peers::describeRingMismatch);
        }

        if (findGuide().isPresent()) {
            return Optional.empty();
        }
        if (settings.isGuest() && heardHosts.refusal().isPresent()) {
            return heardHosts.refusal();
        }
        boolean mayStillBeGreeted =
                peers.isApplication() && !peers.otherMembers().isEmpty() && !hasWaitedForGreetings();
        return mayStillBeGreeted ? joining : Optional.empty();
    }

    private boolean hasWaitedForGreetings() {
        return upSince.filter(since -> clock.now().minus(since).compareTo(GREETINGS_TIMEOUT) >= 0)
                .isPresent();
    }

    /**
     * Restores the ring's identity on a host that has members but has lost the identity file. The host copies the
     * identity from another member of its cluster. If no member has one, the oldest member generates a new identity,
     * but only in a cluster that has a majority of the seeds, so that two clusters cannot both do so.
     */
    void recoverIdentity() throws IOException {
        if (!founder.ring().isEmpty()) {
            return;
        }
        var ringGreeting = heardHosts
                .greetings()
                .filter(greeting -> greeting.listsMember(peers.process())
                        && !greeting.ring().isEmpty())
                .findFirst();
        var absentSeeds = foundingRule().seeds();
        int seedCount = absentSeeds.size();
        absentSeeds.removeAll(peers.otherMembers());
        absentSeeds.remove(peers.self());
        boolean hasMostSeeds = absentSeeds.size() * 2 < Math.max(1, seedCount);
        if (ringGreeting.isPresent()) {
            founder.settle(ringGreeting.get().ring());
        } else if (peers.isOldest() && hasWaitedForGreetings() && hasMostSeeds) {
            founder.generateIdentity();
        }
    }
}
