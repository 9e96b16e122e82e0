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
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.host.internals.HandshakeSerializer;
import io.ringsim.host.internals.HandshakeSerializer.Contacted;
import io.ringsim.host.internals.HandshakeSerializer.Misaddressed;
import io.ringsim.host.internals.HandshakeSerializer.QuarantinedBy;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.BlockingIo;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Brings the hosts of a ring into one Akka cluster, regardless of their start order. Hosts find each other with {@link
 * HostGreeting}s, which go to every seed that is not in the sender's cluster.
 *
 * <p>A host <i>has members</i> if one of its nodes is a member of the ring, and it <i>serves</i> once one of its nodes has
 * become NORMAL. A <i>guest</i> is a host that runs in the actor system and the cluster of an application.
 *
 * <ol>
 *   <li>The {@link FormatGate} holds a host back while hosts of another format run the ring. A directory of an earlier
 *       format is then migrated.
 *   <li>A host without a ring takes part in a {@link FoundingRound}, or adopts the ring of a host that serves.
 *   <li>It joins the cluster of a host of its ring. If there is none, a host with members starts one. A host without
 *       members never does. If the application forms the cluster, the host waits for that instead.
 *   <li>Once the host is up in the cluster, its nodes start.
 * </ol>
 *
 * <p>A partition downs no host: see {@link UnreachableHosts}. Hosts that start during a partition can form a second
 * cluster. That is no worse than the partition itself, because nodes persist the ring's members. When the clusters meet,
 * the hosts of the smaller cluster terminate their actor systems, in order to restart and join the larger cluster. Hosts
 * of different rings or formats never join each other.
 *
 * <p>A {@linkplain FormationSettings#isGuest guest} only greets the members of its application's cluster that have the
 * role, and reports an {@link Exit} to its host instead of terminating the actor system.
 *
 * <p>The {@link Greeter} exchanges the greetings, {@link ClusterEntry} takes the steps above, and {@link FormationConflicts} decides
 * when the host must exit.
 *
 * <p>A guest founds or joins a ring only when its member is up. It founds no ring while there is a sign
 * that one exists: a member with the role is unreachable, too many such members run no host, or another member has used
 * a ring.
 */
public final class ClusterFormation {
    /** The messages that the actor accepts. Other hosts keep greeting a host that has stopped. */
    public sealed interface Command extends DeadLetterSuppression
            permits Init,
                    Stop,
                    HostGreeting,
                    ArteryEvent,
                    RingSeen,
                    SeedList.Lookup,
                    Tick,
                    NodeEvent,
                    ClientsListed,
                    Removed {}

    /** Founds a ring with this host and all ringless hosts that it has heard, regardless of their number. */
    public record Init(ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    private record ArteryEvent(HandshakeSerializer.Event event) implements Command {}

    /** Stops the actor, which is not a child of its host. */
    public enum Stop implements Command {
        INSTANCE
    }

    /**
     * What the running nodes of this host know about the ring.
     *
     * @param view the view of a node that is a member of the ring, or empty if no such node runs
     */
    public record RingSeen(Optional<RingView> view) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    private record NodeEvent(Node.Event event) implements Command {}

    private record ClientsListed(Receptionist.Listing listing) implements Command {}

    private record Removed(MemberRemoved event) implements Command {}

    /** What the actor reports to its host. */
    public sealed interface Progress {}

    /** The host's nodes cannot start yet. The same reason is not reported twice in a row. */
    public record Waiting(String reason) implements Progress {}

    /** The host has joined the cluster of its ring, so its nodes can start. */
    public enum Joined implements Progress {
        INSTANCE
    }

    /** The directory now has the current format. The actor stops, and the host starts another, which reads it anew. */
    public enum Migrated implements Progress {
        INSTANCE
    }

    /** Raises the format of a host's directory. Blocks on the disk. */
    public interface Migration {
        void run() throws IOException;
    }

    /** The reason why a host cannot continue. */
    public sealed interface Exit extends Progress, CoordinatedShutdown.Reason {}

    /** The shutdown reason of a host that must restart to rejoin the cluster. */
    public enum Rejoin implements Exit {
        INSTANCE
    }

    /** The shutdown reason of a host whose directory belongs to the wrong ring, is an old copy or is unreadable, and that must not restart. */
    public record Refused(String message) implements Exit {}

    /** Returns the error message if the system terminated because its host must not use its directory. */
    public static Optional<String> refusal(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(Refused.class::isInstance)
                .map(reason -> ((Refused) reason).message());
    }

    /** The time between two ticks. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The name of the file in which a host stores its ring's identity. */
    public static final String IDENTITY = "ring-identity";

    /** The members of an application's cluster register here once they have seen a ring, which proves that one exists. */
    public static final ServiceKey<Void> CLIENTS = ServiceKey.create(Void.class, "ringsim-clients");

    static final String NAME = "ring-formation";

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Clock clock;
    private final ActorRef<Progress> host;
    private final FormationPeers peers;
    private final RingFounder founder;
    private final UnreachableHosts unreachable;
    private final FormationConflicts conflicts;
    private final FormatGate gate;
    private final ClusterEntry entry;
    private final Greeter greeter;
    private final akka.actor.ActorRef arteryEvents;

    /** The reason of the last {@link Waiting}, which is not reported twice. */
    private String lastReason = "";

    /**
     * Starts the actor as a system actor of a clustered actor system. Its seeds are {@code akka.cluster.seed-nodes}, or
     * else {@code ringsim.host.seeds}.
     *
     * @param disk the host's disk, which stores the identity of its ring
     * @param migration present if the directory has an earlier format. The actor then writes nothing else, and joins nothing
     * @param hosts the host of each node
     * @param subscribeToNodes subscribes the given actor to the events of the host's nodes
     * @throws akka.actor.InvalidActorNameException if the actor of the previous host has not terminated yet
     */
    public static ActorRef<Command> start(
            ActorSystem<?> system,
            Disk disk,
            FormationSettings settings,
            Optional<Migration> migration,
            Hosts hosts,
            ActorRef<Progress> host,
            Consumer<ActorRef<Node.Event>> subscribeToNodes)
            throws IOException {
        var peers = FormationPeers.of(system, settings, disk);
        Behavior<Command> formation = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            subscribeToNodes.accept(context.messageAdapter(Node.Event.class, NodeEvent::new));
            var actor = new ClusterFormation(context, timers, peers, hosts, host, migration.isPresent());
            return migration.map(actor::migrating).orElseGet(() -> actor.entering(Optional.empty()));
        }));
        return system.systemActorOf(formation, NAME, BlockingIo.DISPATCHER);
    }

    private ClusterFormation(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FormationPeers peers,
            Hosts hosts,
            ActorRef<Progress> host,
            boolean hasEarlierFormat) {
        context.setLoggerName(ClusterFormation.class);
        this.context = context;
        this.timers = timers;
        this.clock = Clock.of(context.getSystem());
        this.host = host;
        this.peers = peers;
        this.founder = peers.founder();
        this.unreachable = new UnreachableHosts(context.getSystem(), hosts, context.getLog());
        this.conflicts = new FormationConflicts(context, peers, host);
        this.gate = new FormatGate(hasEarlierFormat);
        this.entry = new ClusterEntry(context, peers, conflicts);
        this.greeter = new Greeter(context, peers, entry, hasEarlierFormat);
        this.arteryEvents =
                Adapter.toClassic(context.messageAdapter(HandshakeSerializer.Event.class, ArteryEvent::new));
        if (peers.seeds().needsLookups()) {
            context.spawn(seedLookups(peers.seeds(), context.getSelf()), "dns", BlockingIo.DISPATCHER);
        }
        subscribe();
        timers.startTimerWithFixedDelay(Tick.INSTANCE, INTERVAL);
        context.getSelf().tell(Tick.INSTANCE);
    }

    private static Behavior<Tick> seedLookups(SeedList seeds, ActorRef<Command> formation) {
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
        events.subscribe(arteryEvents, Contacted.class);
        events.subscribe(arteryEvents, Misaddressed.class);
        events.subscribe(arteryEvents, QuarantinedBy.class);
    }

    /** Only exchanges greetings, until the {@link FormatGate} lets the directory be migrated. Then stops. */
    private Behavior<Command> migrating(Migration migration) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onMessageEquals(Tick.INSTANCE, () -> onTickMigrating(migration))
                .onMessage(SeedList.Lookup.class, lookup -> onLookup(lookup, () -> onTickMigrating(migration)))
                .onMessage(HostGreeting.class, this::hasNoPeerAddress, ignored -> Behaviors.same())
                .onMessage(HostGreeting.class, this::onGreetingMigrating)
                .onMessage(Init.class, init -> refuse(init, "this host has not migrated its directory: " + lastReason))
                .onMessage(ArteryEvent.class, seen -> seen.event() instanceof Misaddressed, this::onArteryEvent)
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Looks for the ring and its cluster until the host's nodes can start, and then switches to {@link #joined}. */
    private Behavior<Command> entering(Optional<RingView> ring) {
        return inAnyState(this::entering)
                .onMessageEquals(Tick.INSTANCE, () -> onTickEntering(ring))
                .onMessage(SeedList.Lookup.class, lookup -> onLookup(lookup, () -> onTickEntering(ring)))
                .onMessage(HostGreeting.class, greeting -> onGreetingEntering(greeting, ring))
                .build();
    }

    /** Keeps looking for other clusters of the ring, and guides new hosts. */
    private Behavior<Command> joined(Optional<RingView> ring) {
        return inAnyState(this::joined)
                .onMessageEquals(Tick.INSTANCE, () -> onTickJoined(ring))
                .onMessage(SeedList.Lookup.class, lookup -> onLookup(lookup, () -> onTickJoined(ring)))
                .onMessage(HostGreeting.class, this::onGreetingJoined)
                .build();
    }

    /**
     * Returns the handlers that both states share.
     *
     * @param state creates the behavior of the current state, when the nodes have reported a change
     */
    private BehaviorBuilder<Command> inAnyState(Function<Optional<RingView>, Behavior<Command>> state) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onMessage(HostGreeting.class, this::hasNoPeerAddress, ignored -> Behaviors.same())
                .onMessage(RingSeen.class, seen -> state.apply(seen.view()))
                .onMessage(NodeEvent.class, this::onNodeEvent)
                .onMessage(Init.class, this::onInit)
                .onMessage(ArteryEvent.class, this::onArteryEvent)
                .onMessage(Removed.class, this::onRemoved)
                .onMessage(ClientsListed.class, this::onClients);
    }

    private Behavior<Command> onTickMigrating(Migration migration) {
        peers.expire(clock.now());
        peers.greetingRecipients(/* hasJoined= */ false).forEach(greeter::greet);
        var obstacle = entry.awaitApplication().or(this::formatObstacle);
        if (obstacle.isPresent()) {
            reportWaiting(obstacle.get());
            return Behaviors.same();
        }
        try {
            migration.run();
        } catch (IOException failure) {
            reportWaiting(ClusterEntry.describeWriteFailure(failure));
            return Behaviors.same();
        }
        host.tell(Migrated.INSTANCE);
        return Behaviors.stopped();
    }

    private Behavior<Command> onGreetingMigrating(HostGreeting greeting) {
        greeter.record(greeting);
        greeter.maybeAnswer(greeting);
        return Behaviors.same();
    }

    private Optional<String> formatObstacle() {
        return gate.obstacle(
                greeter.answerFor(peers.self()), peers.heardHosts().ofAllFormats(), peers.expectedHosts(), clock.now());
    }

    private Behavior<Command> onTickEntering(Optional<RingView> ring) {
        peers.expire(clock.now());
        boolean hasJoined = tryEnter();
        checkAndGreet(ring, hasJoined);
        return hasJoined ? joined(ring) : Behaviors.same();
    }

    private Behavior<Command> onTickJoined(Optional<RingView> ring) {
        peers.expire(clock.now());
        savePeersAndIdentity(founder.offer());
        checkAndGreet(ring, /* hasJoined= */ true);
        if (ring.isPresent() && peers.runTimes().tick()) {
            announceRunTime();
        }
        return Behaviors.same();
    }

    /**
     * Saves this host's run-time counter, and sends it to the other hosts. Does nothing if the host is exiting: a host
     * that was refused as an old copy must not advance its counter, or its next start could pass the check.
     */
    private void announceRunTime() {
        if (conflicts.isExiting()) {
            return;
        }
        try {
            peers.runTimes().save();
        } catch (IOException failure) {
            reportWaiting(ClusterEntry.describeWriteFailure(failure));
        }
        var recipients = peers.otherMembers();
        if (peers.settings().isGuest()) {
            recipients.retainAll(peers.knownHosts().addresses()); // The other members may run no host.
        }
        recipients.forEach(greeter::sendAnswer);
    }

    private Behavior<Command> onGreetingEntering(HostGreeting greeting, Optional<RingView> ring) {
        boolean hasJoined = acceptGreeting(greeting) && tryEnter();
        greeter.maybeAnswer(greeting);
        return hasJoined ? joined(ring) : Behaviors.same();
    }

    private Behavior<Command> onGreetingJoined(HostGreeting greeting) {
        if (acceptGreeting(greeting)) {
            savePeersAndIdentity(founder.offer());
        }
        greeter.maybeAnswer(greeting);
        return Behaviors.same();
    }

    /**
     * Takes the steps of {@link ClusterEntry} that are possible now, and reports {@link Waiting} or {@link Joined} to
     * the host. A step whose write fails is repeated at the next tick.
     *
     * @return whether the host has joined
     */
    private boolean tryEnter() {
        if (conflicts.isExiting()) {
            return false;
        }
        var previousOffer = founder.offer();
        Optional<String> obstacle;
        try {
            obstacle = entry.awaitApplication().or(this::formatObstacle);
            if (obstacle.isEmpty()) {
                obstacle = entry.enter();
            }
        } catch (IOException failure) {
            obstacle = Optional.of(ClusterEntry.describeWriteFailure(failure));
        }
        if (obstacle.isPresent()) {
            reportWaiting(obstacle.get());
            announceOfferIfChanged(previousOffer);
            return false;
        }
        Adapter.toClassic(context.getSystem()).getEventStream().unsubscribe(arteryEvents, Contacted.class);
        context.getLog().info("joined the ring {}", founder.ring());
        host.tell(Joined.INSTANCE);
        savePeersAndIdentity(previousOffer);
        return true;
    }

    /**
     * Saves the addresses of the other hosts and, if it was lost, the ring's identity. This host needs both to find its
     * ring after a restart.
     */
    private void savePeersAndIdentity(Optional<FoundingOffer> previousOffer) {
        try {
            if (peers.isMember()) {
                peers.knownHosts().remember(peers.otherHosts());
                entry.recoverIdentity();
            }
        } catch (IOException failure) {
            reportWaiting(ClusterEntry.describeWriteFailure(failure));
        }
        announceOfferIfChanged(previousOffer);
    }

    /** Greets all hosts that were heard recently, if this host's offer differs from the given one. */
    private void announceOfferIfChanged(Optional<FoundingOffer> previousOffer) {
        if (!founder.offer().equals(previousOffer)) {
            greeter.greetHeardHosts();
        }
    }

    private void reportWaiting(String reason) {
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            context.getLog().info("waiting: {}", reason);
            host.tell(new Waiting(reason));
        }
    }

    /** Handles unreachable members and previous incarnations of this host, and sends the periodic greetings. */
    private void checkAndGreet(Optional<RingView> ring, boolean hasJoined) {
        if (!peers.settings().isGuest() && peers.isMember()) {
            unreachable.check(ring, clock.now());
            peers.cluster().state().getMembers().forEach(conflicts::rejoinIfPredecessor);
            for (var peerGreeting : peers.greetingsOfThisRing().toList()) {
                if (unreachable.introduceIfUnknown(peerGreeting)) {
                    greeter.greet(peerGreeting.from());
                }
            }
        }
        peers.greetingRecipients(hasJoined).forEach(greeter::greet);
    }

    /** Updates the addresses of the seeds. After their first lookup, runs a tick at once to greet them. */
    private Behavior<Command> onLookup(SeedList.Lookup lookup, Supplier<Behavior<Command>> onTick) {
        boolean isFirst = !peers.seeds().isResolved();
        peers.seeds().update(lookup);
        return isFirst ? onTick.get() : Behaviors.same();
    }

    private boolean hasNoPeerAddress(HostGreeting greeting) {
        return !SeedList.isAddress(greeting.from()) || greeting.from().equals(peers.self());
    }

    /**
     * Records a greeting, and checks it for conflicts that make this host exit.
     *
     * @return false if the sender is refused
     */
    private boolean acceptGreeting(HostGreeting peerGreeting) {
        if (!greeter.record(peerGreeting)) {
            return false;
        }
        conflicts.compareWith(peerGreeting, greeter.answerFor(peerGreeting.from()));
        if (peerGreeting.standing() == Standing.SERVING && !peerGreeting.hasOtherRingThan(founder.ring())) {
            peers.runTimes().onServing(peerGreeting.runTimes());
        }
        return true;
    }

    /** Refuses the request, postpones it while the host still waits for greetings, or proposes a ring. */
    private Behavior<Command> onInit(Init init) {
        var delay = entry.initDelay();
        if (founder.offer().isEmpty()) {
            var reason = founder.ring().isEmpty() && !founder.hasMembers()
                    ? "this host is set to replace nodes of an existing ring"
                    : "this host already belongs to a ring";
            return refuse(init, reason);
        } else if (delay.compareTo(Duration.ZERO) > 0) {
            timers.startSingleTimer(init, delay);
            return Behaviors.same();
        }
        var obstacle = formatObstacle();
        if (obstacle.isPresent()) {
            return refuse(init, obstacle.get());
        }
        entry.init(init.replyTo());
        greeter.greetHeardHosts();
        return Behaviors.same();
    }

    private static Behavior<Command> refuse(Init init, String reason) {
        init.replyTo().tell(new Operation.Refused(reason));
        return Behaviors.same();
    }

    private Behavior<Command> onArteryEvent(ArteryEvent seen) {
        var event = seen.event();
        var from = SeedList.addressOf(event.from());
        if (event instanceof Contacted) {
            onContacted(from);
        } else if (event instanceof Misaddressed request) {
            onMisaddressed(from, SeedList.addressOf(request.to()));
        } else if (event instanceof QuarantinedBy) {
            conflicts.onQuarantined(from, greeter.answerFor(from));
        }
        return Behaviors.same();
    }

    /** Greets a host that connects to this one. It may belong to a ring that still counts this address as a member. */
    private void onContacted(String from) {
        if (founder.offer().isPresent() && !peers.heardHosts().contains(from)) {
            greeter.greet(from);
        }
    }

    /** Tells the requesting host that the address it has used is an alias of this host's listen address. */
    private void onMisaddressed(String from, String alias) {
        if (from.equals(peers.self())) {
            peers.seeds().recordAlias(alias, peers.self());
        } else {
            greeter.greetWithAlias(from, alias);
        }
    }

    private Behavior<Command> onRemoved(Removed removed) {
        conflicts.rejoinIfPredecessor(removed.event().member());
        return Behaviors.same();
    }

    private Behavior<Command> onClients(ClientsListed listed) {
        entry.onClients(listed.listing());
        return Behaviors.same();
    }

    /** Announces that this host serves, when the first of its nodes becomes NORMAL. */
    private Behavior<Command> onNodeEvent(NodeEvent seen) {
        if (!greeter.isServing() && seen.event() instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            greeter.startServing();
            announceRunTime();
            greeter.greetHeardHosts();
        }
        return Behaviors.same();
    }
}
