package io.ringsim.host.cluster;

import akka.actor.CoordinatedShutdown;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.ClusterEvent.MemberRemoved;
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
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.BlockingIo;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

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
 *
 * <p>This actor exchanges the greetings. {@link ClusterEntry} takes the steps above, and {@link FormationConflicts} decides
 * when the host must exit.
 *
 * <p>A guest founds or joins a ring only when its member is up. It founds none while a member with the role is
 * unreachable, half of them run no host, or any other member has used a ring.
 */
public final class ClusterFormation {
    /** The messages that the actor accepts. Other hosts keep greeting a host that has stopped. */
    public sealed interface Command extends DeadLetterSuppression
            permits Init,
                    AcceptAbsence,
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

    /** Makes the peers forget the absences of this host so far. */
    public enum AcceptAbsence implements Command {
        INSTANCE
    }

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

    /**
     * The time for which another host has run without this one.
     *
     * @param withHalf the part of the time in which at least half of the ring's hosts ran together. Only that part locks a host out
     */
    public record Absent(Duration time, Duration withHalf) implements Progress {
        public static final Absent NONE = new Absent(Duration.ZERO, Duration.ZERO);

        /** Returns the longer times of both reports. */
        public Absent max(Absent other) {
            return new Absent(
                    Collections.max(List.of(time, other.time)), Collections.max(List.of(withHalf, other.withHalf)));
        }
    }

    /** The reason why a host cannot continue. */
    public sealed interface Exit extends Progress, CoordinatedShutdown.Reason {}

    /** The shutdown reason of a host that must restart to rejoin the cluster. */
    public enum Rejoin implements Exit {
        INSTANCE
    }

    /** The shutdown reason of a host whose directory belongs to the wrong ring or is an old copy, and that must not restart. */
    public record Refused(String message) implements Exit {}

    /** Returns the error message if the system terminated because its host must not use its directory. */
    public static Optional<String> refusal(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(Refused.class::isInstance)
                .map(reason -> ((Refused) reason).message());
    }

    /**
     * What the host's nodes have reported.
     *
     * @param isServing whether one of them has become NORMAL
     */
    private record Nodes(RingSeen ring, boolean isServing) {
        static final Nodes NOT_STARTED = new Nodes(new RingSeen(Optional.empty(), RingFormat.FIRST), false);
    }

    /** The time between two ticks. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The name of the file in which a host stores its ring's identity. */
    public static final String IDENTITY = "ring-identity";

    /** The members of an application's cluster register here once they have seen a ring, which proves that one exists. */
    public static final ServiceKey<Void> CLIENTS = ServiceKey.create(Void.class, "ringsim-clients");

    private static final String NAME = "ring-formation";

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Clock clock;
    private final ActorRef<Progress> host;
    private final FormationPeers peers;
    private final Hosts hosts;
    private final RingFounder founder;
    private final UnreachableHosts unreachable;
    private final FormationConflicts conflicts;
    private final ClusterEntry entry;

    /** The reason of the last {@link Waiting}, which is not reported twice. */
    private String lastReason = "";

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
        var peers = FormationPeers.of(system, settings, disk);
        Behavior<Command> formation = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            nodes.accept(context.messageAdapter(Node.Event.class, NodeEvent::new));
            return new ClusterFormation(context, timers, peers, hosts, host).entering(Nodes.NOT_STARTED);
        }));
        return system.systemActorOf(formation, NAME, BlockingIo.DISPATCHER);
    }

    private ClusterFormation(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FormationPeers peers,
            Hosts hosts,
            ActorRef<Progress> host) {
        context.setLoggerName(ClusterFormation.class);
        this.context = context;
        this.timers = timers;
        this.clock = Clock.of(context.getSystem());
        this.host = host;
        this.peers = peers;
        this.hosts = hosts;
        this.founder = peers.founder();
        this.unreachable = new UnreachableHosts(context.getSystem(), hosts, context.getLog());
        this.conflicts = new FormationConflicts(context, peers, host);
        this.entry = new ClusterEntry(context, peers, conflicts);
        if (peers.seeds().needsLookups()) {
            context.spawn(lookingUp(peers.seeds(), context.getSelf()), "dns", BlockingIo.DISPATCHER);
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
        var subscriptions = peers.cluster().subscriptions();
        subscriptions.tell(Subscribe.create(context.messageAdapter(SelfUp.class, up -> Tick.INSTANCE), SelfUp.class));
        subscriptions.tell(
                Subscribe.create(context.messageAdapter(MemberRemoved.class, Removed::new), MemberRemoved.class));
        if (peers.settings().isGuest()) {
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

    /** Looks for the ring and its cluster until the host's nodes can start, and then switches to {@link #joined}. */
    private Behavior<Command> entering(Nodes nodes) {
        return inAnyState(nodes, this::entering)
                .onMessageEquals(Tick.INSTANCE, () -> onTickEntering(nodes))
                .onMessage(SeedList.Lookup.class, lookup -> resolve(lookup) ? onTickEntering(nodes) : Behaviors.same())
                .onMessage(HostGreeting.class, greeting -> onGreetingEntering(greeting, nodes))
                .build();
    }

    /** Keeps looking for other clusters of the ring, and guides new hosts. */
    private Behavior<Command> joined(Nodes nodes) {
        return inAnyState(nodes, this::joined)
                .onMessageEquals(Tick.INSTANCE, () -> onTickJoined(nodes))
                .onMessage(SeedList.Lookup.class, lookup -> resolve(lookup) ? onTickJoined(nodes) : Behaviors.same())
                .onMessage(HostGreeting.class, greeting -> onGreetingJoined(greeting, nodes))
                .build();
    }

    private BehaviorBuilder<Command> inAnyState(Nodes nodes, Function<Nodes, Behavior<Command>> state) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onMessage(HostGreeting.class, this::hasNoPeerAddress, ignored -> Behaviors.same())
                .onMessage(RingSeen.class, seen -> state.apply(new Nodes(seen, nodes.isServing())))
                .onMessage(NodeEvent.class, seen -> onNodeEvent(seen.event(), nodes, state))
                .onMessageEquals(AcceptAbsence.INSTANCE, () -> onAcceptAbsence(nodes))
                .onMessage(Init.class, init -> onInit(init, nodes))
                .onMessage(Contacted.class, contacted -> onContacted(contacted, nodes))
                .onMessage(Misaddressed.class, request -> onMisaddressed(request, nodes))
                .onMessage(QuarantinedBy.class, other -> onQuarantined(other, nodes))
                .onMessage(Removed.class, this::onRemoved)
                .onMessage(ClientsListed.class, this::onClients);
    }

    private Behavior<Command> onTickEntering(Nodes nodes) {
        peers.expire(clock.now());
        boolean hasJoined = enter(nodes);
        checkAndGreet(nodes, hasJoined);
        return hasJoined ? joined(nodes) : Behaviors.same();
    }

    private Behavior<Command> onTickJoined(Nodes nodes) {
        peers.expire(clock.now());
        savePeers(nodes, founder.offer());
        checkAndGreet(nodes, true);
        if (nodes.ring().view().isPresent() && countTick(nodes.ring().view().get())) {
            announceRunTime(nodes);
        }
        return Behaviors.same();
    }

    private boolean countTick(RingView view) {
        var detector = akka.cluster.Cluster.get(context.getSystem()).failureDetector();
        var reachable = new ArrayList<String>();
        for (var member : peers.cluster().state().getMembers()) {
            if (detector.isAvailable(member.address())) {
                reachable.add(HostGreeting.nameOf(member.uniqueAddress()));
            }
        }
        return peers.runTimes()
                .tick(
                        reachable,
                        view.ring().nodes().stream()
                                .map(this::hostOf)
                                .distinct()
                                .count());
    }

    /** The address of a host that has been down since this one started is unknown, but its nodes are named after it. */
    private String hostOf(NodeId node) {
        return hosts.hostOf(node)
                .map(SeedList::addressOf)
                .orElseGet(() -> node.value().replaceFirst("-\\d+$", ""));
    }

    private Behavior<Command> onAcceptAbsence(Nodes nodes) {
        try {
            peers.runTimes().renew();
            announceRunTime(nodes);
        } catch (IOException failed) {
            report(ClusterEntry.cannotWrite(failed));
        }
        return Behaviors.same();
    }

    /** A host that is refused must not advance its counter, or its next start could pass. */
    private void announceRunTime(Nodes nodes) {
        if (conflicts.isExiting()) {
            return;
        }
        try {
            peers.runTimes().save();
        } catch (IOException failed) {
            report(ClusterEntry.cannotWrite(failed));
        }
        var recipients = peers.otherMembers();
        if (peers.settings().isGuest()) {
            recipients.retainAll(peers.known().addresses()); // The other members may run no host.
        }
        recipients.forEach(other -> greet(other, true, "", nodes));
    }

    private Behavior<Command> onGreetingEntering(HostGreeting greeting, Nodes nodes) {
        boolean hasJoined = accept(greeting, nodes) && enter(nodes);
        answer(greeting, nodes);
        return hasJoined ? joined(nodes) : Behaviors.same();
    }

    private Behavior<Command> onGreetingJoined(HostGreeting greeting, Nodes nodes) {
        if (accept(greeting, nodes)) {
            savePeers(nodes, founder.offer());
        }
        answer(greeting, nodes);
        return Behaviors.same();
    }

    /** Takes the steps that are possible now, and returns whether the host has joined. A failed write is repeated at the next tick. */
    private boolean enter(Nodes nodes) {
        if (conflicts.isExiting()) {
            return false;
        }
        var offered = founder.offer();
        Optional<String> obstacle;
        try {
            obstacle = entry.enter();
        } catch (IOException failed) {
            obstacle = Optional.of(ClusterEntry.cannotWrite(failed));
        }
        if (obstacle.isPresent()) {
            report(obstacle.get());
            announceChangeOf(offered, nodes);
            return false;
        }
        Adapter.toClassic(context.getSystem())
                .getEventStream()
                .unsubscribe(Adapter.toClassic(context.getSelf()), Contacted.class);
        context.getLog().info("joined the ring {}", founder.ring());
        host.tell(Joined.INSTANCE);
        savePeers(nodes, offered);
        return true;
    }

    /** Saves the hosts and the identity by which this host finds its ring after a restart. */
    private void savePeers(Nodes nodes, Optional<FoundingOffer> offered) {
        try {
            if (peers.isMember()) {
                peers.known().remember(peers.otherHosts());
                entry.recoverIdentity();
            }
        } catch (IOException failed) {
            report(ClusterEntry.cannotWrite(failed));
        }
        announceChangeOf(offered, nodes);
    }

    private void announceChangeOf(Optional<FoundingOffer> offered, Nodes nodes) {
        if (!founder.offer().equals(offered)) {
            greetHeard(nodes);
        }
    }

    private void report(String reason) {
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            context.getLog().info("waiting: {}", reason);
            host.tell(new Waiting(reason));
        }
    }

    private void checkAndGreet(Nodes nodes, boolean hasJoined) {
        if (!peers.settings().isGuest() && peers.isMember()) {
            unreachable.check(nodes.ring().view(), clock.now());
            peers.cluster().state().getMembers().forEach(conflicts::rejoinIfPredecessor);
            for (var peerGreeting : peers.ofThisRing().toList()) {
                if (unreachable.introduceIfUnknown(peerGreeting)) {
                    greet(peerGreeting.from(), false, "", nodes);
                }
            }
        }
        peers.toGreet(hasJoined).forEach(other -> greet(other, false, "", nodes));
    }

    /** Updates the addresses of the seeds, and returns whether this is their first lookup. */
    private boolean resolve(SeedList.Lookup lookup) {
        boolean isFirst = !peers.seeds().isResolved();
        peers.seeds().update(lookup);
        return isFirst;
    }

    private boolean hasNoPeerAddress(HostGreeting greeting) {
        return !SeedList.isAddress(greeting.from()) || greeting.from().equals(peers.self());
    }

    private void answer(HostGreeting peerGreeting, Nodes nodes) {
        if (!peerGreeting.isAnswer()) {
            greet(peerGreeting.from(), true, "", nodes);
        }
    }

    /** Records a greeting. Returns false if its sender is refused, because of its format or its cluster name. */
    private boolean accept(HostGreeting peerGreeting, Nodes nodes) {
        peers.seeds().alias(peerGreeting.alias(), peerGreeting.from());
        var localGreeting = greeting(peerGreeting.from(), true, "", nodes);
        var refusal =
                peerGreeting.formatConflictWith(localGreeting).or(() -> peerGreeting.nameConflictWith(localGreeting));
        if (refusal.isEmpty()) {
            peers.heard().add(peerGreeting, clock.now());
            conflicts.compareWith(peerGreeting, localGreeting);
            compareRunTimes(peerGreeting, nodes);
        } else if (peers.heard().refuse(peerGreeting.from(), refusal.get(), clock.now())) {
            context.getLog().error("refusing a host: {}", refusal.get());
        }
        return refusal.isEmpty();
    }

    private void compareRunTimes(HostGreeting greeting, Nodes nodes) {
        if (greeting.standing() == Standing.SERVING && !greeting.excludes(founder.ring())) {
            greeting.process().ifPresent(process -> {
                // A process that was paused does not ask for a report, as one that starts does.
                if (greeting.isAnswer() && peers.runTimes().isReturning(process, greeting.runTimes())) {
                    greet(greeting.from(), true, "", nodes);
                }
                peers.runTimes().onServing(process, greeting.runTimes());
            });
        }
        var absence = peers.runTimes().absence(greeting.runTimes());
        if (!absence.equals(Absent.NONE)) {
            host.tell(absence);
        }
    }

    private Behavior<Command> onInit(Init init, Nodes nodes) {
        var delay = entry.initDelay();
        if (founder.offer().isEmpty()) {
            var reason = founder.ring().isEmpty() && !founder.hasMembers()
                    ? "this host is set to replace nodes of an existing ring"
                    : "this host already belongs to a ring";
            init.replyTo().tell(new Operation.Refused(reason));
        } else if (delay.compareTo(Duration.ZERO) > 0) {
            timers.startSingleTimer(init, delay);
        } else {
            entry.init(init.replyTo());
            greetHeard(nodes);
        }
        return Behaviors.same();
    }

    /** Greets a host that connects to this one. It may belong to a ring that still counts this address as a member. */
    private Behavior<Command> onContacted(Contacted contacted, Nodes nodes) {
        if (founder.offer().isPresent() && !peers.heard().contains(contacted.from())) {
            greet(contacted.from(), false, "", nodes);
        }
        return Behaviors.same();
    }

    private Behavior<Command> onMisaddressed(Misaddressed request, Nodes nodes) {
        if (request.from().equals(peers.self())) {
            peers.seeds().alias(request.to(), peers.self());
        } else {
            greet(request.from(), false, request.to(), nodes);
        }
        return Behaviors.same();
    }

    private Behavior<Command> onQuarantined(QuarantinedBy other, Nodes nodes) {
        conflicts.onQuarantined(other, greeting(other.from(), true, "", nodes));
        return Behaviors.same();
    }

    private Behavior<Command> onRemoved(Removed removed) {
        conflicts.rejoinIfPredecessor(removed.event().member());
        return Behaviors.same();
    }

    private Behavior<Command> onClients(ClientsListed listed) {
        entry.onClients(listed.listing());
        return Behaviors.same();
    }

    private Behavior<Command> onNodeEvent(Node.Event event, Nodes nodes, Function<Nodes, Behavior<Command>> state) {
        if (!nodes.isServing() && event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            var serving = new Nodes(nodes.ring(), true);
            announceRunTime(serving);
            greetHeard(serving);
            return state.apply(serving);
        }
        return Behaviors.same();
    }

    private void greetHeard(Nodes nodes) {
        peers.heard().greetings().forEach(peerGreeting -> greet(peerGreeting.from(), false, "", nodes));
    }

    /** Sends a greeting, unless it would hide that this host has just started a cluster. */
    private void greet(String other, boolean isAnswer, String alias, Nodes nodes) {
        if (SeedList.isAddress(other) && !entry.isStartingCluster()) {
            Adapter.toClassic(context.getSystem())
                    .actorSelection(peers.akkaAddress(other) + "/system/" + NAME)
                    .tell(greeting(other, isAnswer, alias, nodes), akka.actor.ActorRef.noSender());
        }
    }

    private HostGreeting greeting(String recipient, boolean isAnswer, String alias, Nodes nodes) {
        var members = new ArrayList<String>();
        int reachable = 0;
        if (peers.isMember()) {
            var state = peers.cluster().state();
            for (var member : state.getMembers()) {
                members.add(HostGreeting.nameOf(member.uniqueAddress()));
                reachable += state.getUnreachable().contains(member) ? 0 : 1;
            }
        }
        members.sort(null);
        return new HostGreeting(
                peers.self(),
                isAnswer,
                alias,
                members,
                reachable,
                peers.settings().cluster(),
                founder.ring(),
                standing(nodes),
                peers.known().addresses().contains(recipient),
                founder.offer(),
                RingFormat.supported(),
                nodes.ring().format(),
                peers.runTimes().reportFor(peers.heard().directoryIdOf(recipient)));
    }

    private Standing standing(Nodes nodes) {
        if (nodes.isServing()) {
            return Standing.SERVING;
        }
        return founder.hasMembers() ? Standing.MEMBER : Standing.NEW;
    }
}
