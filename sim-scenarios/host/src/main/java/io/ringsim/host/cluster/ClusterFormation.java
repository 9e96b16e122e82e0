package io.ringsim.host.cluster;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.Subscribe;
import io.ringsim.host.cluster.HandshakeSerializer.Contacted;
import io.ringsim.host.cluster.HandshakeSerializer.Misaddressed;
import io.ringsim.host.cluster.HandshakeSerializer.QuarantinedBy;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.metadata.RingFormat;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.BlockingIo;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings the hosts of a ring into one Akka cluster, regardless of their start order. Hosts find each other with {@link
 * HostGreeting}s, which go to every seed that is not in the sender's cluster.
 *
 * <ol>
 *   <li>A host without a ring takes part in a {@link FoundingRound}, or adopts the ring of a host that serves.
 *   <li>It joins the cluster of a host of its ring. If there is none, a host with members starts one. A host without
 *       members never does. If the application forms the cluster, the host waits for that instead.
 *   <li>Once the host is up in the cluster, its nodes start.
 * </ol>
 *
 * <p>A partition downs no host: see {@link UnreachableHosts}. Hosts that start during one can form a second cluster. That is
 * no worse than the partition, because nodes persist the ring's members. When the clusters meet, the hosts of the smaller one terminate their actor systems, to restart and
 * join the larger one. Hosts of different rings never join each other, and no host joins a ring whose format it does not
 * support.
 *
 * <p>A {@linkplain FormationSettings#isGuest guest} only greets the members of its application's cluster that have the
 * role, and reports an {@link Exit} to its host instead of terminating the actor system.
 */
public final class ClusterFormation extends AbstractBehavior<ClusterFormation.Command> {
    /** The messages that the actor accepts. */
    public sealed interface Command
            permits Init,
                    Stop,
                    HostGreeting,
                    Contacted,
                    Misaddressed,
                    QuarantinedBy,
                    RingSeen,
                    SeedList.Lookup,
                    Tick,
                    NodeEvent,
                    ClientsListed,
                    Removed {}

    /** Founds a ring with all hosts without one that have met, whatever their number. */
    public record Init(ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /** Stops the actor, which is not a child of its host. */
    public enum Stop implements Command {
        INSTANCE
    }

    /**
     * What the running nodes of this host know about the ring.
     *
     * @param view the view of a node that is a member of the ring, or empty if no such node runs
     * @param format the {@linkplain RingFormat agreed format}
     */
    public record RingSeen(Optional<RingView> view, int format) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    private record NodeEvent(Node.Event event) implements Command {}

    private record ClientsListed(Receptionist.Listing listing) implements Command {}

    private record Removed(MemberRemoved event) implements Command {}

    /** What the actor reports to its host. */
    public sealed interface Progress {}

    /** The host's nodes cannot start yet, for a reason that differs from the last one. */
    public record Waiting(String reason) implements Progress {}

    /** The host has joined the cluster of its ring, so its nodes can start. */
    public enum Joined implements Progress {
        INSTANCE
    }

    /** The reason why a host cannot continue. */
    public sealed interface Exit extends Progress, CoordinatedShutdown.Reason {}

    /** The shutdown reason of a host that must restart to rejoin the cluster. */
    public enum Rejoin implements Exit {
        INSTANCE
    }

    /** The shutdown reason of a host whose directory belongs to the wrong ring, and that must not restart. */
    public record OtherRing(String message) implements Exit {}

    /** Returns the error message if the system terminated because its host belongs to another ring. */
    public static Optional<String> refusal(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(OtherRing.class::isInstance)
                .map(reason -> ((OtherRing) reason).message());
    }

    /** The name of the file in which a host stores its ring's identity. */
    public static final String IDENTITY = "ring-identity";

    /** The members of an application's cluster register here once they have seen a ring, which proves that one exists. */
    public static final ServiceKey<Void> CLIENTS = ServiceKey.create(Void.class, "ringsim-clients");

    private static final String NAME = "ring-formation";

    private static final String NO_GUIDE =
            "no host that has the ring's data serves yet; start those hosts, or correct the seeds";

    private static final String TO_JOIN =
            ". To join the other ring instead, use another data-directory, and keep this one";

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * How long a second cluster must be observed before this host yields to it. This excludes a cluster that is still
     * forming.
     */
    private static final Duration CERTAIN_AFTER = Duration.ofSeconds(8);

    /** Replaces {@link #CERTAIN_AFTER} while gossip, or the restart of a smaller side, may still reunite the hosts. */
    private static final Duration LAST_RESORT_AFTER = Duration.ofSeconds(30);

    /** The silence after which a second cluster no longer counts as observed. */
    private static final Duration OTHER_EXPIRY = Duration.ofSeconds(6);

    /** How long a host with members that reaches no other such host waits before it starts a cluster. */
    private static final Duration ALONE_AFTER = Duration.ofSeconds(15);

    /** How long a host waits for further greetings before it acts on those that it has. */
    private static final Duration GREETINGS_TIMEOUT = Duration.ofSeconds(5);

    /** The first attempt of a restarted host only removes its previous incarnation from the cluster. */
    private static final Duration JOIN_RETRY = Duration.ofSeconds(3);

    /** Limits the log and the memory that greetings of invented rings can use. */
    private static final int OTHER_RINGS_MAX = 16;

    private final TimerScheduler<Command> timers;
    private final Clock clock;
    private final Cluster cluster;
    private final UniqueAddress process;
    private final String self;
    private final FormationSettings settings;
    private final ActorRef<Progress> host;
    private final RingFounder founder;
    private final KnownHosts known;
    private final HeardHosts heard = new HeardHosts();
    private final FoundingRound round;
    private final SeedList seeds;
    private final UnreachableHosts unreachable;

    /** Whether an application forms the cluster, with Akka's seed nodes or otherwise. */
    private final boolean isApplication;

    private final SortedSet<String> otherRings = new TreeSet<>();
    private List<String> clients = List.of();
    private Optional<RingView> view = Optional.empty();
    private int agreedFormat = RingFormat.FIRST;
    private String lastReason = "";
    private boolean hasStartedCluster;
    private boolean hasJoined;
    private boolean isServing;
    private boolean isExiting;
    private Duration aloneSince;
    private Duration nextJoin = Duration.ZERO;
    private Optional<Duration> upSince = Optional.empty();
    private Optional<Duration> otherSince = Optional.empty();
    private Duration otherLast = Duration.ZERO;

    /**
     * Starts the actor as a system actor of a clustered actor system. Its seeds are {@code akka.cluster.seed-nodes}, or
     * else {@code ringsim.host.seeds}.
     *
     * @param disk the host's disk, which stores the identity of its ring
     * @param hosts the host of each node
     * @param nodes subscribes the given actor to the events of the host's nodes
     * @throws akka.actor.InvalidActorNameException if the actor of the previous host has not terminated yet
     */
    public static ActorRef<Command> start(
            ActorSystem<?> system,
            Disk disk,
            FormationSettings settings,
            Hosts hosts,
            ActorRef<Progress> host,
            Consumer<ActorRef<Node.Event>> nodes)
            throws IOException {
        // Hosts may share a fixed random seed, and an embedded host may restart with another directory.
        var process = akka.cluster.Cluster.get(system).selfUniqueAddress();
        var founder = new RingFounder(
                disk,
                settings,
                Randomness.of(
                        system,
                        "ring identity of " + process + " " + Clock.of(system).nanos()));
        var known = new KnownHosts(disk);
        Behavior<Command> formation = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            nodes.accept(context.messageAdapter(Node.Event.class, NodeEvent::new));
            return new ClusterFormation(context, timers, settings, founder, known, hosts, host);
        }));
        return system.systemActorOf(formation, NAME, BlockingIo.DISPATCHER);
    }

    private ClusterFormation(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FormationSettings settings,
            RingFounder founder,
            KnownHosts known,
            Hosts hosts,
            ActorRef<Progress> host) {
        super(context);
        context.setLoggerName(ClusterFormation.class);
        var system = context.getSystem();
        var config = system.settings().config();
        this.timers = timers;
        this.clock = Clock.of(system);
        this.cluster = Cluster.get(system);
        this.process = akka.cluster.Cluster.get(system).selfUniqueAddress();
        this.self = SeedList.addressOf(process.address());
        this.settings = settings;
        this.founder = founder;
        this.known = known;
        this.host = host;
        this.unreachable = new UnreachableHosts(system, hosts, context.getLog());
        this.aloneSince = clock.now();
        this.round = new FoundingRound(
                founder, heard, self, clock.now(), config.getDuration("akka.cluster.seed-node-timeout"));
        var akkaSeeds = config.getStringList("akka.cluster.seed-nodes").stream()
                .map(seed -> SeedList.addressOf(AddressFromURIString.parse(seed)))
                .toList();
        var ownSeeds = config.getStringList("ringsim.host.seeds");
        this.isApplication = settings.isGuest() || !akkaSeeds.isEmpty() || ownSeeds.isEmpty();
        this.seeds = new SeedList(isApplication ? akkaSeeds : ownSeeds, self);
        if (seeds.needsLookups()) {
            context.spawn(lookingUp(seeds, context.getSelf()), "dns", BlockingIo.DISPATCHER);
        }
        subscribe();
        timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
        context.getSelf().tell(Tick.INSTANCE);
    }

    private static Behavior<Tick> lookingUp(SeedList seeds, ActorRef<Command> formation) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Tick.INSTANCE, Duration.ZERO);
            return Behaviors.receiveMessage(tick -> {
                formation.tell(seeds.lookUp());
                timers.startSingleTimer(Tick.INSTANCE, INTERVAL);
                return Behaviors.same();
            });
        });
    }

    private void subscribe() {
        var context = getContext();
        cluster.subscriptions()
                .tell(Subscribe.create(context.messageAdapter(SelfUp.class, up -> Tick.INSTANCE), SelfUp.class));
        cluster.subscriptions()
                .tell(Subscribe.create(context.messageAdapter(MemberRemoved.class, Removed::new), MemberRemoved.class));
        if (settings.isGuest()) {
            context.getSystem()
                    .receptionist()
                    .tell(Receptionist.subscribe(
                            CLIENTS, context.messageAdapter(Receptionist.Listing.class, ClientsListed::new)));
        }
        var events = Adapter.toClassic(context.getSystem()).getEventStream();
        events.subscribe(Adapter.toClassic(context.getSelf()), Contacted.class);
        events.subscribe(Adapter.toClassic(context.getSelf()), Misaddressed.class);
        events.subscribe(Adapter.toClassic(context.getSelf()), QuarantinedBy.class);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onMessage(HostGreeting.class, this::onGreeting)
                .onMessage(Contacted.class, this::onContacted)
                .onMessage(Misaddressed.class, this::onMisaddressed)
                .onMessage(QuarantinedBy.class, this::onQuarantined)
                .onMessage(RingSeen.class, this::onRingSeen)
                .onMessage(SeedList.Lookup.class, this::onLookup)
                .onMessage(ClientsListed.class, listed -> onClients(listed.listing()))
                .onMessage(Init.class, this::onInit)
                .onMessage(NodeEvent.class, wrapped -> onNodeEvent(wrapped.event()))
                .onMessage(
                        Removed.class,
                        removed -> rejoinIfPredecessor(removed.event().member()))
                .build();
    }

    private Behavior<Command> onTick() {
        var members = otherMembers();

        heard.expire(clock.now());
        seeds.retainAliases(other -> members.contains(other) || heard.contains(other));
        advance();
        if (settings.isGuest()) {
            members.stream().filter(this::needsGreeting).forEach(other -> greet(other, false, ""));
            return this;
        }
        if (isMember()) {
            unreachable.check(view, clock.now());
            cluster.state().getMembers().forEach(this::rejoinIfPredecessor);
        }
        var recipients = contacts();
        recipients.removeAll(members);
        recipients.removeAll(seeds.isResolved() ? seeds.unresolved() : seeds.entries());
        // A member that takes no part in gossip may have restarted in another cluster, or may have removed this host.
        var state = cluster.state();
        recipients.addAll(othersAmong(
                state.getMembers(),
                member -> state.getUnreachable().contains(member)
                        || !state.getSeenBy().contains(member.address())));
        if (!hasJoined || founder.ring().isEmpty()) {
            recipients.addAll(members);
            heard.greetings().forEach(theirs -> recipients.add(theirs.from()));
        }
        recipients.forEach(other -> greet(other, false, ""));
        return this;
    }

    /** A guest that has started only needs to learn whether a new host has adopted its ring. */
    private boolean needsGreeting(String member) {
        return !hasJoined
                || founder.ring().isEmpty()
                || heard.greetings()
                        .anyMatch(theirs ->
                                theirs.from().equals(member) && theirs.ring().isEmpty());
    }

    /** Returns the other hosts that this one looks for. The known hosts find a cluster that has a seed by themselves. */
    private SortedSet<String> contacts() {
        var contacts = seeds.hosts();
        boolean hasSeed = isMember() && (contacts.contains(self) || !Collections.disjoint(contacts, otherMembers()));
        if (!hasSeed && !isApplication) {
            contacts.addAll(known.addresses());
        }
        contacts.remove(self);
        return contacts;
    }

    /** Returns the other members of the cluster that may run a host. */
    private SortedSet<String> otherMembers() {
        return othersAmong(cluster.state().getMembers(), this::hasRole);
    }

    private SortedSet<String> othersAmong(Iterable<Member> members, Predicate<Member> filter) {
        var others = new TreeSet<String>();
        for (var member : members) {
            if (filter.test(member)) {
                others.add(SeedList.addressOf(member.address()));
            }
        }
        others.remove(self);
        return others;
    }

    private boolean hasRole(Member member) {
        return settings.role().map(member::hasRole).orElse(true);
    }

    /** Returns the members that are known to run a host of this ring. In a cluster of hosts, all do. */
    private Collection<String> otherHosts() {
        return settings.isGuest()
                ? ofThisRing()
                        .filter(theirs -> !theirs.ring().isEmpty())
                        .map(HostGreeting::from)
                        .toList()
                : otherMembers();
    }

    /** Without downing, one unreachable member keeps every new member of an application's cluster weakly up. */
    private boolean isUp() {
        var status = cluster.selfMember().status();
        return status.equals(MemberStatus.up()) || (settings.isGuest() && status.equals(MemberStatus.weaklyUp()));
    }

    private boolean isMember() {
        return !cluster.selfMember().status().equals(MemberStatus.removed());
    }

    /** Takes the steps that are possible now. A step whose write fails is repeated at the next tick. */
    private void advance() {
        var before = founder.offer();
        try {
            if (!hasJoined && !isExiting) {
                enter().ifPresent(this::report);
            }
            if (hasJoined && isMember()) {
                known.remember(otherHosts());
                recoverIdentity();
            }
        } catch (IOException failed) {
            report("cannot write to the data directory: " + failed.getMessage());
        }
        if (!founder.offer().equals(before)) {
            greetHeard();
        }
    }

    private void greetHeard() {
        heard.greetings().forEach(theirs -> greet(theirs.from(), false, ""));
    }

    private void report(String reason) {
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            getContext().getLog().info("waiting: {}", reason);
            host.tell(new Waiting(reason));
        }
    }

    /** Takes the steps that precede the start of the nodes. Returns why they cannot start, or empty if they start. */
    private Optional<String> enter() throws IOException {
        if (isUp()) {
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
        if (isMember()) {
            return startNodes();
        } else if (guide.isPresent() && !isApplication && !hasStartedCluster) {
            joinClusterOf(guide.get());
        } else if (founder.hasMembers() && !hasStartedCluster && isTimeToStartCluster()) {
            if (!refusesForeignSeed()) {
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
        var candidates = otherMembers();
        var silent =
                candidates.stream().filter(member -> !heard.contains(member)).toList();
        boolean mayRunNoHost = settings.initialHosts().isPresent()
                && (settings.role().isEmpty() || silent.size() * 2 <= candidates.size())
                && Collections.disjoint(silent, othersAmong(cluster.state().getUnreachable(), this::hasRole));
        if (!silent.isEmpty() && !mayRunNoHost) {
            return Optional.of(
                    "these members may have the data of an existing ring, but are unreachable or run no host: "
                            + String.join(", ", silent)
                            + "; call Ring.init there, or set ringsim.host.role and initial-hosts");
        }
        return hasHadTimeToHear()
                        || othersAmong(cluster.state().getMembers(), any -> true)
                                .isEmpty()
                ? Optional.empty()
                : Optional.of("looking for an existing ring in the cluster");
    }

    /** The seed nodes of an application need not run hosts, so they count only by default, and only if they have the role. */
    private FoundingRule foundingRule() {
        var hosts = seeds.hosts();
        hosts.removeAll(othersAmong(cluster.state().getMembers(), member -> !hasRole(member)));
        int written = settings.isGuest() ? hosts.size() : seeds.entries().size();
        if (isApplication && settings.initialHosts().isPresent()) {
            hosts.clear();
        }
        return new FoundingRule(settings.initialHosts(), written, hosts, seeds.openName(), settings.isGuest());
    }

    /** The proposer, which is the first host with members, starts the cluster. */
    private void onFounded() {
        getContext().getLog().info("founded the ring {}", founder.ring());
        aloneSince = clock.now();
        if (!isApplication && ofThisRing().noneMatch(HostGreeting::hasMembers)) {
            startCluster();
        }
    }

    private Stream<HostGreeting> ofThisRing() {
        return heard.greetings().filter(theirs -> !theirs.excludes(founder.ring()));
    }

    /**
     * Returns a host of the largest cluster of this ring. A host without members needs one that serves, because its nodes
     * would otherwise take an empty view for the whole ring.
     */
    private Optional<HostGreeting> guide() {
        return ofThisRing()
                .filter(theirs -> !theirs.members().isEmpty())
                .filter(theirs -> founder.hasMembers()
                        || (theirs.standing() == Standing.SERVING
                                && !theirs.ring().isEmpty()))
                .filter(theirs -> !isMember() || theirs.counts(process))
                .max(Comparator.comparingInt(HostGreeting::reachable));
    }

    private void joinClusterOf(HostGreeting guide) {
        aloneSince = clock.now();
        if (clock.now().compareTo(nextJoin) >= 0) {
            nextJoin = clock.now().plus(JOIN_RETRY);
            var hosts = ofThisRing()
                    .filter(theirs -> guide.counts(theirs.from()) && theirs.counts(guide.from()))
                    .map(theirs -> akkaAddress(theirs.from()))
                    .toList();
            cluster.manager().tell(new JoinSeedNodes(hosts));
        }
    }

    /**
     * Returns whether this host must start the cluster. Of the hosts with members that have met, the one with the lowest
     * address does. In an application's cluster, the n-th seed does so only after Akka's first seed has failed to.
     */
    private boolean isTimeToStartCluster() {
        var waited = clock.now().minus(aloneSince);
        if (isApplication) {
            int place = seeds.entries().indexOf(self);
            return place >= 0 && waited.compareTo(ALONE_AFTER.multipliedBy(place + 1L)) >= 0;
        }
        var first = ofThisRing().filter(HostGreeting::hasMembers).findFirst();
        if (first.filter(theirs -> theirs.from().compareTo(self) < 0).isPresent()) {
            return false;
        }
        // The last greeting of a founder that still shows its proposal is out of date: it may have a cluster by now.
        boolean hasHeardAll = seeds.isResolved()
                && contacts().stream().allMatch(heard::contains)
                && heard.offers().values().stream()
                        .allMatch(offer -> offer.accepted().isEmpty());
        return hasHeardAll || waited.compareTo(first.isPresent() ? GREETINGS_TIMEOUT : ALONE_AFTER) >= 0;
    }

    private void startCluster() {
        hasStartedCluster = true;
        getContext().getLog().info("starting the cluster, and continuing to look for other hosts");
        cluster.manager().tell(Join.create(process.address()));
    }

    /**
     * Terminates the host if it was given the seeds of another ring. A seed that has been in this host's ring is no such
     * evidence: that seed has lost its directory.
     */
    private boolean refusesForeignSeed() {
        var foreign = heard.greetings()
                .filter(theirs ->
                        theirs.excludes(founder.ring()) && !known.addresses().contains(theirs.from()))
                .filter(theirs -> seeds.hosts().contains(theirs.from()) || theirs.counts(process))
                .findFirst()
                .filter(any -> ofThisRing().noneMatch(HostGreeting::hasMembers));
        foreign.ifPresent(
                theirs -> refuse(differentRings(theirs) + "; give this host the seeds of its own ring" + TO_JOIN));
        return foreign.isPresent();
    }

    private String differentRings(HostGreeting theirs) {
        return "the directory of this host belongs to the ring " + founder.ring() + ", but " + theirs.from()
                + " belongs to the ring " + theirs.ring() + ", which has the same cluster-name";
    }

    private void refuse(String message) {
        if (!isExiting && !settings.isGuest()) {
            getContext().getLog().error("{}", message);
        }
        exit(new OtherRing(message));
    }

    private void exit(Exit reason) {
        if (!settings.isGuest()) {
            CoordinatedShutdown.get(getContext().getSystem()).runAll(reason);
        } else if (!isExiting) {
            host.tell(reason);
        }
        isExiting = true;
    }

    /**
     * Ends a guest if its cluster has another ring that serves already, or that has more hosts. The delay lets a ring that
     * must give way to this host do so first.
     */
    private void yieldToOtherRing() {
        var foreign = heard.greetings()
                .filter(theirs -> theirs.excludes(founder.ring()))
                .toList();
        boolean prevails = foreign.size() > otherHosts().size() + 1
                || foreign.stream().anyMatch(theirs -> theirs.standing() == Standing.SERVING);
        if (prevails && clock.now().minus(upSince.orElseThrow()).compareTo(CERTAIN_AFTER) >= 0) {
            refuse(differentRings(foreign.get(0)) + "; restore this host's own data-directory" + TO_JOIN);
        }
    }

    /** Starts the nodes once this host is up, and has had the time to notice a member that belongs to another ring. */
    private Optional<String> startNodes() {
        var joining = Optional.of("joining the other hosts of the ring");
        if (upSince.isEmpty() || !isUp()) {
            return joining;
        }
        var foreign = heard.greetings()
                .filter(theirs -> theirs.excludes(founder.ring()) && theirs.counts(process))
                .findFirst();
        if (foreign.isPresent()) {
            if (settings.isGuest()) {
                yieldToOtherRing();
            } else {
                refusesForeignSeed();
            }
            return foreign.map(this::differentRings);
        } else if (settings.isGuest() && guide().isEmpty() && heard.refusal().isPresent()) {
            return heard.refusal();
        } else if (isApplication && !otherMembers().isEmpty() && guide().isEmpty() && !hasHadTimeToHear()) {
            return joining;
        }
        hasJoined = true;
        Adapter.toClassic(getContext().getSystem())
                .getEventStream()
                .unsubscribe(Adapter.toClassic(getContext().getSelf()), Contacted.class);
        getContext().getLog().info("joined the ring {}", founder.ring());
        host.tell(Joined.INSTANCE);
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
    private void recoverIdentity() throws IOException {
        if (!founder.ring().isEmpty()) {
            return;
        }
        var named = heard.greetings()
                .filter(theirs -> theirs.counts(process) && !theirs.ring().isEmpty())
                .findFirst();
        var absent = foundingRule().seeds();
        int all = absent.size();
        absent.removeAll(otherMembers());
        absent.remove(self);
        if (named.isPresent()) {
            founder.settle(named.get().ring());
        } else if (isOldest() && hasHadTimeToHear() && absent.size() * 2 < Math.max(1, all)) {
            founder.rename();
        }
    }

    private boolean isOldest() {
        var own = cluster.selfMember();
        for (var member : cluster.state().getMembers()) {
            boolean isHost = !settings.isGuest() || heard.contains(SeedList.addressOf(member.address()));
            if (isHost && !member.equals(own) && member.isOlderThan(own)) {
                return false;
            }
        }
        return true;
    }

    private Behavior<Command> onInit(Init init) {
        var listening = round.listensFor(clock.now());
        if (founder.offer().isEmpty()) {
            init.replyTo()
                    .tell(new Operation.Refused(
                            founder.ring().isEmpty() && !founder.hasMembers()
                                    ? "this host is set to replace nodes of an existing ring"
                                    : "this host already belongs to a ring"));
        } else if (settings.isGuest() && !hasHadTimeToHear()) {
            timers.startSingleTimer(init, INTERVAL);
        } else if (listening.compareTo(Duration.ZERO) > 0) {
            timers.startSingleTimer(init, listening);
        } else {
            try {
                round.init(init.replyTo(), clock.now());
            } catch (IOException failed) {
                init.replyTo()
                        .tell(new Operation.Failed(
                                "cannot write to the data directory: " + failed.getMessage(), List.of()));
            }
            if (!founder.ring().isEmpty()) {
                onFounded();
            }
            greetHeard();
        }
        return this;
    }

    private Behavior<Command> onClients(Receptionist.Listing listing) {
        clients = listing.getAllServiceInstances(CLIENTS).stream()
                .map(client -> client.path().address())
                .filter(Address::hasGlobalScope)
                .map(SeedList::addressOf)
                .sorted()
                .toList();
        return this;
    }

    private Behavior<Command> onLookup(SeedList.Lookup lookup) {
        boolean isFirst = !seeds.isResolved();
        seeds.update(lookup);
        return isFirst ? onTick() : this;
    }

    /** Greets a host that connects to this one. It may belong to a ring that still counts this address as a member. */
    private Behavior<Command> onContacted(Contacted contacted) {
        if (founder.offer().isPresent() && !heard.contains(contacted.from())) {
            greet(contacted.from(), false, "");
        }
        return this;
    }

    private Behavior<Command> onMisaddressed(Misaddressed request) {
        if (request.from().equals(self)) {
            seeds.alias(request.to(), self);
        } else {
            greet(request.from(), false, request.to());
        }
        return this;
    }

    private Behavior<Command> onNodeEvent(Node.Event event) {
        if (!isServing && event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            isServing = true;
            greetHeard();
        }
        return this;
    }

    /**
     * Restarts this host if the member is a previous incarnation of it. After a partition, both incarnations can be members.
     * Akka compares only addresses, so it applies the removal of the previous one to this process too: its cluster state
     * stays empty, and Distributed Data stops.
     */
    private Behavior<Command> rejoinIfPredecessor(Member member) {
        if (member.address().equals(process.address()) && member.uniqueAddress().longUid() != process.longUid()) {
            rejoin("the cluster also had a previous incarnation of this host");
        }
        return this;
    }

    private void rejoin(String reason) {
        if (!isExiting) {
            getContext().getLog().warn("{}: restarting to rejoin", reason);
        }
        exit(Rejoin.INSTANCE);
    }

    /** Only a restart ends a quarantine. If it is mutual, the side that reaches no majority restarts first. */
    private Behavior<Command> onQuarantined(QuarantinedBy other) {
        if (!settings.isGuest() && otherMembers().contains(other.from())) {
            var own = greeting(other.from(), true, "");
            boolean isMajority = 2 * own.reachable() > own.members().size();
            rejoinOnceCertain(
                    other.from() + " has quarantined this host", isMajority ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
        return this;
    }

    private Behavior<Command> onRingSeen(RingSeen seen) {
        view = seen.view();
        agreedFormat = seen.format();
        return this;
    }

    private void refuseHost(String other, String reason) {
        if (heard.refuse(other, reason, clock.now())) {
            getContext().getLog().error("refusing a host: {}", reason);
        }
    }

    private Behavior<Command> onGreeting(HostGreeting theirs) {
        if (!SeedList.isAddress(theirs.from()) || theirs.from().equals(self)) {
            return this;
        }
        seeds.alias(theirs.alias(), theirs.from());
        boolean isSameRing = !theirs.ring().isEmpty() && theirs.ring().equals(founder.ring());
        var conflict = theirs.formatConflictWith(greeting(theirs.from(), true, ""));
        if (conflict.isPresent()) {
            refuseHost(theirs.from(), conflict.get());
        } else if (isSameRing || theirs.cluster().equals(settings.cluster())) {
            heard.add(theirs, clock.now());
            compareWith(theirs);
            advance();
        } else {
            refuseHost(
                    theirs.from(),
                    theirs.from() + " has the cluster-name and partitioner " + theirs.cluster() + ", and this host has "
                            + settings.cluster() + "; correct those settings, or the seeds");
        }
        if (!theirs.isAnswer()) {
            greet(theirs.from(), true, "");
        }
        return this;
    }

    private void compareWith(HostGreeting theirs) {
        if (theirs.excludes(founder.ring())) {
            onOtherRing(theirs);
            return;
        } else if (settings.isGuest()) {
            return; // only the application can change its cluster
        }
        var own = greeting(theirs.from(), true, "");
        // A host that started a cluster while another cluster admitted it is listed by both, but is a member of only
        // one.
        boolean isSameCluster = theirs.counts(process) && own.countsSenderOf(theirs);
        if (isSameCluster || own.members().isEmpty() || theirs.members().isEmpty()) {
            return;
        }
        // Lists with common members come from one cluster. If only one host lists the other, then the other was
        // removed, or
        // its join is still spreading. A removed host can reach all members, but none of them accepts its gossip.
        boolean hasCommonMembers =
                own.members().stream().filter(theirs.members()::contains).count() > 1;
        boolean isOneSided = hasCommonMembers && own.countsSenderOf(theirs) != theirs.counts(process);
        boolean yields = isOneSided
                ? !theirs.counts(process) && cluster.state().getSeenBy().size() <= theirs.reachable()
                : own.yieldsTo(theirs);
        if (yields) {
            rejoinOnceCertain(
                    theirs.from() + " is in another cluster of this ring, with " + theirs.reachable() + " hosts",
                    hasCommonMembers ? LAST_RESORT_AFTER : CERTAIN_AFTER);
        }
    }

    /**
     * A sole seed that has lost its directory founds a ring if no other host runs. It gives way when the hosts with the data
     * return, unless it has met more hosts since.
     */
    private void onOtherRing(HostGreeting theirs) {
        boolean isSoleFounder =
                founder.accepted().filter(own -> own.founders().size() == 1).isPresent();
        boolean isSmaller = known.addresses().isEmpty()
                || (isSoleFounder && known.addresses().size() < theirs.reachable());
        if (theirs.remembersRecipient() && theirs.hasMembers() && isSmaller) {
            refuse(differentRings(theirs) + ", and had a host at this address. If this host lost its data directory,"
                    + " start it with a new data-directory and with ringsim.host.replace; the current directory has"
                    + " only what clients wrote since. Otherwise remove this address from the seeds of that ring");
        } else if (otherRings.size() < OTHER_RINGS_MAX && otherRings.add(theirs.ring())) {
            getContext()
                    .getLog()
                    .error(
                            "{}: the rings stay separate. Give each ring its own seeds. To move a host to the other"
                                    + " ring, give it a new data-directory, and keep the old one",
                            differentRings(theirs));
        }
    }

    private void rejoinOnceCertain(String reason, Duration delay) {
        var now = clock.now();
        if (now.minus(otherLast).compareTo(OTHER_EXPIRY) > 0) {
            otherSince = Optional.empty();
        }
        otherLast = now;
        var since = otherSince.orElse(now);
        otherSince = Optional.of(since);
        if (now.minus(since).compareTo(delay) >= 0) {
            rejoin(reason);
        }
    }

    /** Sends a greeting, unless it would hide that this host has just started a cluster. */
    private void greet(String other, boolean isAnswer, String alias) {
        if (SeedList.isAddress(other) && (!hasStartedCluster || isMember())) {
            Adapter.toClassic(getContext().getSystem())
                    .actorSelection(akkaAddress(other) + "/system/" + NAME)
                    .tell(greeting(other, isAnswer, alias), akka.actor.ActorRef.noSender());
        }
    }

    private Address akkaAddress(String other) {
        int colon = other.lastIndexOf(':');
        return new Address(
                process.address().protocol(),
                process.address().system(),
                other.substring(0, colon),
                Integer.parseInt(other.substring(colon + 1)));
    }

    private HostGreeting greeting(String recipient, boolean isAnswer, String alias) {
        var members = new ArrayList<String>();
        int reachable = 0;
        if (isMember()) {
            var state = cluster.state();
            for (var member : state.getMembers()) {
                members.add(HostGreeting.nameOf(member.uniqueAddress()));
                reachable += state.getUnreachable().contains(member) ? 0 : 1;
            }
        }
        members.sort(null);
        return new HostGreeting(
                self,
                isAnswer,
                alias,
                members,
                reachable,
                settings.cluster(),
                founder.ring(),
                isServing ? Standing.SERVING : founder.hasMembers() ? Standing.MEMBER : Standing.NEW,
                known.addresses().contains(recipient),
                founder.offer(),
                RingFormat.supported(),
                agreedFormat);
    }
}
