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

/** The steps by which a host founds or adopts a ring, and starts or joins its cluster. Runs in the {@link ClusterFormation}. */
final class ClusterEntry {
    private static final String NO_GUIDE =
            "no host that has the ring's data serves yet; start those hosts, or correct the seeds";

    /** How long a host with members that reaches no other such host waits before it starts a cluster. */
    private static final Duration ALONE_AFTER = Duration.ofSeconds(15);

    /** How long a host waits for further greetings before it acts on those that it has. */
    private static final Duration GREETINGS_TIMEOUT = Duration.ofSeconds(5);

    /** The first attempt of a restarted host only removes its previous incarnation from the cluster. */
    private static final Duration JOIN_RETRY = Duration.ofSeconds(3);

    private final ActorContext<?> context;
    private final Clock clock;
    private final FormationPeers peers;
    private final FormationSettings settings;
    private final RingFounder founder;
    private final SeedList seeds;
    private final HeardHosts heard;
    private final FormationConflicts conflicts;
    private final FoundingRound round;

    private List<String> clients = List.of();
    private boolean hasStartedCluster;
    private Duration aloneSince;
    private Duration nextJoin = Duration.ZERO;
    private Optional<Duration> upSince = Optional.empty();

    ClusterEntry(ActorContext<?> context, FormationPeers peers, FormationConflicts conflicts) {
        this.context = context;
        this.clock = Clock.of(context.getSystem());
        this.peers = peers;
        this.settings = peers.settings();
        this.founder = peers.founder();
        this.seeds = peers.seeds();
        this.heard = peers.heard();
        this.conflicts = conflicts;
        this.aloneSince = clock.now();
        var listening = context.getSystem().settings().config().getDuration("akka.cluster.seed-node-timeout");
        this.round = new FoundingRound(founder, heard, peers.self(), clock.now(), listening);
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

    /** Returns how long {@link #init} must wait for greetings, which is not positive if it need not. */
    Duration initDelay() {
        return settings.isGuest() && !hasHadTimeToHear() ? ClusterFormation.INTERVAL : round.listensFor(clock.now());
    }

    /** Founds a ring with all hosts without one that have met. */
    void init(ActorRef<? super Operation.Outcome> replyTo) {
        try {
            round.init(replyTo, clock.now());
        } catch (IOException failed) {
            replyTo.tell(new Operation.Failed(cannotWrite(failed), List.of()));
        }
        if (!founder.ring().isEmpty()) {
            onFounded();
        }
    }

    static String cannotWrite(IOException failed) {
        return "cannot write to the data directory: " + failed.getMessage();
    }

    /** Takes the steps that precede the start of the nodes. Returns why they cannot start, or empty if they can. */
    Optional<String> enter() throws IOException {
        if (peers.isUp()) {
            upSince = upSince.or(() -> Optional.of(clock.now()));
        } else if (settings.isGuest()) {
            return Optional.of(
                    "this actor system is not up in an Akka cluster; the application must join one, for example with akka.cluster.seed-nodes");
        }
        var notFounder = founder.offer().isPresent() ? found() : Optional.<String>empty();
        var guide = guide();
        if (!founder.hasMembers()) {
            if (guide.isEmpty()) {
                var reason = notFounder.or(heard::refusal).orElse(NO_GUIDE);
                return Optional.of(reason + unresolved());
            } else if (founder.ring().isEmpty()) {
                founder.settle(guide.get().ring());
            }
        }
        if (peers.isMember()) {
            return lastObstacle();
        } else if (guide.isPresent() && !peers.isApplication() && !hasStartedCluster) {
            joinClusterOf(guide.get());
        } else if (founder.hasMembers() && !hasStartedCluster && isTimeToStartCluster()) {
            if (!conflicts.refusesForeignSeed()) {
                startCluster();
            }
        }
        return Optional.of(heard.refusal().orElse("joining the other hosts of the ring") + unresolved());
    }

    private String unresolved() {
        var names = seeds.unresolved();
        return names.isEmpty() ? "" : ". These seeds do not resolve: " + String.join(", ", names);
    }

    private Optional<String> found() throws IOException {
        if (!seeds.isResolved()) {
            return Optional.of("looking up the seeds");
        }
        var doubt = settings.isGuest()
                        && founder.accepted().isEmpty()
                        && heard.offers().values().stream()
                                .allMatch(offer -> offer.accepted().isEmpty())
                ? signOfExistingRing()
                : Optional.<String>empty();
        if (doubt.isPresent()) {
            return doubt;
        }
        var reason = round.advance(foundingRule(), clock.now());
        if (reason.isEmpty()) {
            onFounded();
        }
        return reason;
    }

    /** Returns why a guest must not propose a ring, because its cluster may have one whose hosts are not running. */
    private Optional<String> signOfExistingRing() {
        if (!clients.isEmpty()) {
            return Optional.of(
                    "the ring exists already, because " + clients.get(0)
                            + " has used it; start the hosts that have its data. If all of that data is lost, call RingHost.foundRing()");
        }
        var candidates = peers.otherMembers();
        var silent =
                candidates.stream().filter(member -> !heard.contains(member)).toList();
        boolean mayRunNoHost = settings.initialHosts().isPresent()
                && (settings.role().isEmpty() || silent.size() * 2 <= candidates.size())
                && Collections.disjoint(
                        silent, peers.othersAmong(peers.cluster().state().getUnreachable(), peers::hasRole));
        if (!silent.isEmpty() && !mayRunNoHost) {
            return Optional.of(
                    "these members may have the data of an existing ring, but are unreachable or run no host: "
                            + String.join(", ", silent)
                            + "; call Ring.init there, or set ringsim.host.role and initial-hosts");
        }
        return hasHadTimeToHear()
                        || peers.othersAmong(peers.cluster().state().getMembers(), any -> true)
                                .isEmpty()
                ? Optional.empty()
                : Optional.of("looking for an existing ring in the cluster");
    }

    /** The seed nodes of an application need not run hosts, so they count only by default, and only if they have the role. */
    private FoundingRule foundingRule() {
        var hosts = seeds.hosts();
        hosts.removeAll(peers.othersAmong(peers.cluster().state().getMembers(), member -> !peers.hasRole(member)));
        int written = settings.isGuest() ? hosts.size() : seeds.entries().size();
        if (peers.isApplication() && settings.initialHosts().isPresent()) {
            hosts.clear();
        }
        return new FoundingRule(settings.initialHosts(), written, hosts, seeds.openName(), settings.isGuest());
    }

    /** The proposer, which is the first host with members, starts the cluster. */
    private void onFounded() {
        context.getLog().info("founded the ring {}", founder.ring());
        aloneSince = clock.now();
        if (!peers.isApplication() && peers.ofThisRing().noneMatch(HostGreeting::hasMembers)) {
            startCluster();
        }
    }

    /**
     * Returns a host of the largest cluster of this ring. A host without members needs one that serves, because its nodes
     * would otherwise take an empty view for the whole ring.
     */
    private Optional<HostGreeting> guide() {
        return peers.ofThisRing()
                .filter(greeting -> !greeting.members().isEmpty())
                .filter(greeting -> founder.hasMembers()
                        || (greeting.standing() == Standing.SERVING
                                && !greeting.ring().isEmpty()))
                .filter(greeting -> !peers.isMember() || greeting.counts(peers.process()))
                .max(Comparator.comparingInt(HostGreeting::reachable));
    }

    private void joinClusterOf(HostGreeting guide) {
        aloneSince = clock.now();
        if (clock.now().compareTo(nextJoin) >= 0) {
            nextJoin = clock.now().plus(JOIN_RETRY);
            var hosts = peers.ofThisRing()
                    .filter(greeting -> guide.counts(greeting.from()) && greeting.counts(guide.from()))
                    .map(greeting -> peers.akkaAddress(greeting.from()))
                    .toList();
            peers.cluster().manager().tell(new JoinSeedNodes(hosts));
        }
    }

    /**
     * Returns whether this host must start the cluster. Of the hosts with members that have met, the one with the lowest
     * address does. In an application's cluster, the n-th seed does so only after Akka's first seed has failed to.
     */
    private boolean isTimeToStartCluster() {
        var waited = clock.now().minus(aloneSince);
        if (peers.isApplication()) {
            int place = seeds.entries().indexOf(peers.self());
            return place >= 0 && waited.compareTo(ALONE_AFTER.multipliedBy(place + 1L)) >= 0;
        }
        var first = peers.ofThisRing().filter(HostGreeting::hasMembers).findFirst();
        if (first.filter(greeting -> greeting.from().compareTo(peers.self()) < 0)
                .isPresent()) {
            return false;
        }
        // The last greeting of a founder that still shows its proposal is out of date: it may have a cluster by now.
        boolean hasHeardAll = seeds.isResolved()
                && peers.contacts().stream().allMatch(heard::contains)
                && heard.offers().values().stream()
                        .allMatch(offer -> offer.accepted().isEmpty());
        return hasHeardAll || waited.compareTo(first.isPresent() ? GREETINGS_TIMEOUT : ALONE_AFTER) >= 0;
    }

    private void startCluster() {
        hasStartedCluster = true;
        context.getLog().info("starting the cluster, and continuing to look for other hosts");
        peers.cluster().manager().tell(Join.create(peers.process().address()));
    }

    /** Returns empty once this host is up, and has had the time to notice a member that belongs to another ring. */
    private Optional<String> lastObstacle() {
        var joining = Optional.of("joining the other hosts of the ring");
        if (upSince.isEmpty() || !peers.isUp()) {
            return joining;
        }
        var foreign = heard.greetings()
                .filter(greeting -> greeting.excludes(founder.ring()) && greeting.counts(peers.process()))
                .findFirst();
        if (foreign.isPresent()) {
            if (settings.isGuest()) {
                conflicts.yieldToOtherRing(upSince.get());
            } else {
                conflicts.refusesForeignSeed();
            }
            return foreign.map(peers::differentRings);
        } else if (settings.isGuest() && guide().isEmpty() && heard.refusal().isPresent()) {
            return heard.refusal();
        } else if (peers.isApplication()
                && !peers.otherMembers().isEmpty()
                && guide().isEmpty()
                && !hasHadTimeToHear()) {
            return joining;
        }
        return Optional.empty();
    }

    private boolean hasHadTimeToHear() {
        return upSince.filter(since -> clock.now().minus(since).compareTo(GREETINGS_TIMEOUT) >= 0)
                .isPresent();
    }

    /**
     * Restores the identity of a host that has members but has lost the file. If no host has it, the cluster with most
     * seeds generates another, so there is only one.
     */
    void recoverIdentity() throws IOException {
        if (!founder.ring().isEmpty()) {
            return;
        }
        var named = heard.greetings()
                .filter(greeting ->
                        greeting.counts(peers.process()) && !greeting.ring().isEmpty())
                .findFirst();
        var absent = foundingRule().seeds();
        int namedCount = absent.size();
        absent.removeAll(peers.otherMembers());
        absent.remove(peers.self());
        if (named.isPresent()) {
            founder.settle(named.get().ring());
        } else if (peers.isOldest() && hasHadTimeToHear() && absent.size() * 2 < Math.max(1, namedCount)) {
            founder.rename();
        }
    }
}
