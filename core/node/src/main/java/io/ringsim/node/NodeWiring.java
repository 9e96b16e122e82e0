package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestMeter;
import io.ringsim.coordinator.Budgets;
import io.ringsim.coordinator.Coordinator;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.MemoryBudget;
import io.ringsim.network.Network;
import io.ringsim.node.log.MetadataLog;
import io.ringsim.operation.service.BootstrapTokenService;
import io.ringsim.operation.service.Removals;
import io.ringsim.operation.service.Repairs;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link Node}: its state, its metadata log and its child actors. Builds them in the order that a start
 * needs, and spawns the optional ones on first use. Runs on the node's actor.
 */
final class NodeWiring {
    /** The parts of a node that exist while the store loads the saved state. */
    record Loading(
            ActorContext<Node.Command> context,
            NodeSettings settings,
            Subsystems subsystems,
            ActorRef<? super Node.Event> watcher,
            StartupSteps startup,
            ActorRef<LocalStore.Command> store) {
        /** Spawns the store, which answers with {@link Node.RecordLoaded}. */
        static Loading begin(
                ActorContext<Node.Command> context,
                NodeSettings settings,
                Subsystems subsystems,
                ActorRef<? super Node.Event> watcher) {
            var startup = new StartupSteps(settings, subsystems.beginLaunch(context, settings.node()));
            startup.onConfigured();
            var store = subsystems.spawnStore(context, settings.node());
            context.watch(store);
            store.tell(new LocalStore.LoadRecord(context.messageAdapter(NodeRecord.class, Node.RecordLoaded::new)));
            return new Loading(context, settings, subsystems, watcher, startup, store);
        }
    }

    final ActorContext<Node.Command> context;
    final NodeId self;
    final NodeSettings settings;
    final Subsystems subsystems;
    final Network network;
    final ActorRef<? super Node.Event> watcher;
    final StartupSteps startup;

    final LocalNodeState state;
    final MetadataLog metadataLog;
    final NodeOperations operations;
    final NodeLifecycle lifecycle;

    final ActorRef<LocalStore.Command> store;
    final ActorRef<Membership.Command> membership;
    final ActorRef<RangeStreamer.Command> streamer;
    final ActorRef<Coordinator.Command> coordinator;
    final ActorRef<Repairs.Command> repairs;
    /** Present in profile 0.6 only. */
    final Optional<ActorRef<BootstrapTokenService.Command>> bootstrapTokens;

    private @Nullable ActorRef<Removals.Command> removals;

    NodeWiring(Loading loading, TimerScheduler<Node.Command> timers, NodeRecord storedRecord) {
        this.context = loading.context();
        this.settings = loading.settings();
        this.self = settings.node();
        this.subsystems = loading.subsystems();
        this.watcher = loading.watcher();
        this.startup = loading.startup();
        this.store = loading.store();
        var record = recordForThisStart(storedRecord);
        startup.onMetadataLoaded(storedRecord, record);
        startup.startGcInspector();
        this.network = subsystems.network();
        this.state = new LocalNodeState(settings, record, store, watcher);

        // The log comes before the actors, because it restores the view of the ring, and makes the store hold back
        // suspended ranges. Its effects use the actors only from the first message on.
        this.metadataLog = MetadataLog.start(
                context,
                timers,
                Node.WrappedMetadataEvent::new,
                settings.forLog(),
                network,
                store,
                state,
                new MetadataEffects(this));
        state.publishRing();

        var requests = new RequestMeter(subsystems.requestListener(), Clock.of(context.getSystem()));
        var identity =
                new Subsystems.Self(self, settings.location(), record, initialSchemaAnnouncement(record), requests);
        this.membership = subsystems.spawnMembership(context, identity);
        this.streamer = subsystems.spawnStreamer(
                context,
                identity,
                store,
                context.messageAdapter(RangeStreamer.Event.class, Node.WrappedStreamEvent::new));
        this.coordinator = spawnCoordinator(requests);
        List.of(membership, streamer, coordinator).forEach(context::watch);
        store.tell(new LocalStore.SaveRecord(record));
        this.repairs = spawnRepairs();
        context.watch(repairs);
        this.bootstrapTokens = settings.operations()
                .legacyDelays()
                .map(any -> context.spawn(BootstrapTokenService.create(self, network, store), "halving-tokens"));
        bootstrapTokens.ifPresent(context::watch);

        this.operations = new NodeOperations(this);
        this.lifecycle = new NodeLifecycle(this);
        startup.onMessagingStarted();
        subsystems.expose(self, state);
    }

    /** Returns the saved state with a new generation, without stale streaming progress, and with a founder's first entry. */
    private NodeRecord recordForThisStart(NodeRecord storedRecord) {
        var resumed = subsystems.resumesJoinAfterRestart()
                ? MetadataLog.recordAfterRestart(settings.operations(), storedRecord)
                : storedRecord.withDone(List.of());
        return withFoundingMetadata(resumed)
                .startedAt(Clock.of(context.getSystem()).instant());
    }

    private NodeRecord withFoundingMetadata(NodeRecord record) {
        if (settings.founding().isEmpty() || record.metadata().committed().isPresent()) {
            return record;
        }
        return record.with(
                SavedMetadata.ofFounder(settings.founding().get(), settings.configuredSchema(), record.peers()));
    }

    private String initialSchemaAnnouncement(NodeRecord record) {
        return record.metadata()
                .committed()
                .map(entry -> state.schemaAnnouncement(entry.history().newest()))
                .orElseGet(state::schemaVersion);
    }

    private ActorRef<Coordinator.Command> spawnCoordinator(RequestMeter requests) {
        var setup = new Coordinator.Setup(
                self,
                () -> state.published().generation(),
                network,
                store,
                state.schema(),
                context.messageAdapter(Coordinator.ForNode.class, Node.PeerRequest::new),
                () -> state.published().requests(),
                () -> state.published().ring(),
                requests,
                Budgets.of(MemoryBudget.share(context.getSystem())));
        return context.spawn(Coordinator.create(setup), Coordinator.NAME);
    }

    private ActorRef<Repairs.Command> spawnRepairs() {
        var owner = context.messageAdapter(Repairs.Streamed.class, Node.WrappedRepairEvent::new);
        var partitioner = settings.emptyView().ring().partitioner();
        var rules = settings.operations().rules();
        var setup = new Repairs.Setup(self, state.generation(), rules, partitioner, network, streamer, store, owner);
        return context.spawn(Repairs.create(setup), "repairs");
    }

    boolean hasSpawnedRemovals() {
        return removals != null;
    }

    /** Returns the actor for removals. It is spawned on first use, because most nodes never take part in a removal. */
    ActorRef<Removals.Command> getOrSpawnRemovals() {
        if (removals == null) {
            var owner = context.messageAdapter(Removals.Streamed.class, Node.WrappedRemovalEvent::new);
            var setup = new Removals.Setup(self, state.generation(), settings.operations(), network, streamer, owner);
            removals = context.spawn(Removals.create(setup), "removals");
            context.watch(removals);
        }
        return removals;
    }
}
