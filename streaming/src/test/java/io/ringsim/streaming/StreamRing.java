package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.storage.sized.InitialFiles;
import io.ringsim.storage.sized.SizedDisk;
import io.ringsim.storage.sized.SizedRing;
import io.ringsim.storage.sized.SizedStorage;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.storage.sized.StorageSettings;
import io.ringsim.storage.sized.TableLayout;
import io.ringsim.storage.sized.TableShape;
import io.ringsim.streaming.StreamMessage.Chunk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Test nodes that stream to each other in a simulation. */
final class StreamRing implements AutoCloseable {
    static final Duration AN_HOUR = Duration.ofHours(1);
    static final TableId ORDERS = new TableId("shop", "orders");
    static final TableId ITEMS = new TableId("shop", "items");

    /** A running node: its two actors and the events that it reported. */
    record Running(
            ActorRef<Void> actor, ActorRef<LocalStore.Command> store, ActorRef<RangeStreamer.Command> streamer) {}

    final Simulation simulation;
    final SimulatedNetwork network;
    final SortedMap<NodeId, SizedDisk> disks = new TreeMap<>();
    final SortedMap<NodeId, Running> up = new TreeMap<>();
    final SortedMap<NodeId, List<RangeStreamer.Event>> seen = new TreeMap<>();
    final List<StreamMessage> wire = new ArrayList<>();

    /** Transforms each chunk in transit, to inject corruption. The identity function means no corruption. */
    UnaryOperator<Chunk> noise = UnaryOperator.identity();

    /** The number of further incoming files that the store of a node reports as corrupt, at their first write. */
    final SortedMap<NodeId, Integer> corruptWritesLeft = new TreeMap<>();

    /** Whether sent messages are recorded. */
    boolean recording = true;

    /** Tests whether a node owns the given ranges. */
    BiPredicate<NodeId, KeyspaceRanges> owned = (node, ranges) -> true;

    /** The node that is in another datacenter. */
    NodeId remote = node(0);

    private final ActorSystem<Consumer<ActorContext<?>>> system;
    private final StreamingSettings streaming;
    private final Function<NodeId, Behavior<LocalStore.Command>> stores;

    StreamRing(long seed, StreamingSettings streaming, StorageSettings storage) {
        this(seed, streaming, storage, NetworkSettings.defaults());
    }

    StreamRing(long seed, StreamingSettings streaming, StorageSettings storage, NetworkSettings links) {
        this(seed, streaming, links, (ring, node) -> SizedStorage.create(ring.disk(node), storage));
    }

    /** Creates a ring whose nodes use custom stores instead of size-only ones. */
    StreamRing(
            long seed,
            StreamingSettings streaming,
            NetworkSettings links,
            BiFunction<StreamRing, NodeId, Behavior<LocalStore.Command>> stores) {
        this.simulation = Simulation.seeded(seed);
        this.network = new SimulatedNetwork(simulation.clock(), simulation.events(), simulation.randomness(), links);
        this.streaming = streaming;
        this.stores = node -> stores.apply(this, node);
        this.system = simulation.start("nodes", Behaviors.receive((context, task) -> {
            task.accept(context);
            return Behaviors.same();
        }));
    }

    static StreamRing seeded(long seed) {
        return new StreamRing(seed, StreamingSettings.profile21(), StorageSettings.defaults());
    }

    /** Returns a copy of the chunk with one bit of its content flipped. */
    static Chunk flipped(Chunk chunk, int offset, int bit) {
        var bytes = chunk.content().toArray();
        bytes[offset] ^= (byte) (1 << bit);
        return new Chunk(
                chunk.session(),
                chunk.table(),
                chunk.sequence(),
                chunk.offset(),
                chunk.length(),
                chunk.isPaced(),
                false,
                Bytes.wrap(bytes));
    }

    static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    static TokenRange range(long left, long right) {
        return new TokenRange(new LongToken(left), new LongToken(right));
    }

    /** Returns a transfer that fetches a range of the keyspace {@code shop}. */
    static Transfer move(NodeId from, NodeId to, long left, long right) {
        return new Transfer("shop", range(left, right), from, to);
    }

    /** Returns a table whose data lies in the token range (0, 1000]. */
    static SizedTable table(TableId id, long bytes, int sstables) {
        var contents = new ArrayList<SizedData>();
        for (int i = 0; i < sstables; i++) {
            contents.add(SizedData.of(
                    Coverage.of(List.of(range(0, 1000))),
                    WriteTimes.between(i, i + 1L),
                    bytes / sstables + (i < bytes % sstables ? 1 : 0)));
        }
        return SizedTable.of(id, contents);
    }

    /** Returns a disk on which each SSTable of {@link #table} is a window of its own, so that it is not merged with the others. */
    static SizedDisk diskWith(SizedStore store) {
        var shape = TableShape.DEFAULTS.withCompaction(Compaction.TIME_WINDOW);
        var layouts = new ArrayList<TableLayout>();
        var tables = new TreeSet<>(List.of(ORDERS, ITEMS));
        store.tables().forEach(table -> tables.add(table.id()));
        tables.forEach(table -> layouts.add(new TableLayout(
                table, shape, new TableLayout.Writes(1, 0, 1), Map.of(), node -> InitialFiles.UNKNOWN)));
        var settings = StorageSettings.defaults();
        return new SizedRing(layouts)
                .newDisk(node(0), store, new DiskQueue(settings.readBytesPerSecond(), Randomness.of(0)), settings);
    }

    /** Starts a node whose disk holds the given tables. */
    NodeId start(int number, SizedTable... tables) {
        var store = SizedStore.EMPTY;
        for (var table : tables) {
            // Each node has writes of its own, so that no compaction drops a received file as a duplicate.
            var contents = new ArrayList<SizedData>();
            for (var sstable : table.sstables()) {
                long time = ((long) number << 32) + contents.size();
                contents.add(
                        SizedData.of(sstable.data().coverage(), WriteTimes.between(time, time + 1), sstable.bytes()));
            }
            store = store.withTable(SizedTable.of(table.id(), contents));
        }
        disks.put(node(number), diskWith(store));
        return restart(node(number));
    }

    /** Restarts a node with the current contents of its disk. */
    NodeId restart(NodeId node) {
        var events = seen.computeIfAbsent(node, any -> new ArrayList<>());
        system.tell(context -> {
            var refs = new ArrayList<ActorRef<?>>();
            var actor = context.spawnAnonymous(behavior(node, events, refs));
            starting = new Starting(node, actor, refs);
        });
        simulation.runUntil(() -> starting != null && starting.refs().size() == 2, Duration.ofSeconds(1));
        var begun = Objects.requireNonNull(starting);
        starting = null;
        up.put(node, new Running(begun.actor(), ref(begun, 0), ref(begun, 1)));
        return node;
    }

    /** Injects the faults of {@link #corruptWritesLeft}. */
    private final class WriteCorruption extends BehaviorInterceptor<LocalStore.Command, LocalStore.Command> {
        private final NodeId node;

        WriteCorruption(NodeId node) {
            super(LocalStore.Command.class);
            this.node = node;
        }

        @Override
        public Behavior<LocalStore.Command> aroundReceive(
                TypedActorContext<LocalStore.Command> context,
                LocalStore.Command command,
                ReceiveTarget<LocalStore.Command> store) {
            int left = corruptWritesLeft.getOrDefault(node, 0);
            if (left > 0 && command instanceof StreamStore.Write write && write.offset() == 0) {
                corruptWritesLeft.put(node, left - 1);
                write.replyTo().tell(new StreamStore.Corrupt(write.sequence(), "checksum mismatch"));
                return Behaviors.same();
            }
            return store.apply(context, command);
        }
    }

    private record Starting(NodeId node, ActorRef<Void> actor, List<ActorRef<?>> refs) {}

    private @Nullable Starting starting;

    @SuppressWarnings("unchecked")
    private static <T> ActorRef<T> ref(Starting process, int index) {
        return (ActorRef<T>) process.refs().get(index);
    }

    private Behavior<Void> behavior(NodeId node, List<RangeStreamer.Event> events, List<ActorRef<?>> refs) {
        return Behaviors.setup(context -> {
            var store =
                    context.spawn(Behaviors.intercept(() -> new WriteCorruption(node), stores.apply(node)), "store");
            var watcher = context.spawn(collector(events), "watcher");
            var streamer = context.spawn(
                    Streamer.create(new Streamer.Setup(
                                    node, streaming, new Recorded(), store, peer -> peer.equals(remote), watcher)
                            .withOwned(ranges -> owned.test(node, ranges))),
                    "streamer");
            refs.add(store);
            refs.add(streamer);
            return Behaviors.empty();
        });
    }

    private StreamMessage withNoise(StreamMessage message) {
        return switch (message) {
            case Chunk chunk -> noise.apply(chunk);
            case StreamMessage.Numbered(var lane, long number, boolean isProbe, var inner) ->
                new StreamMessage.Numbered(lane, number, isProbe, withNoise(inner));
            default -> message;
        };
    }

    private static <T> Behavior<T> collector(List<T> into) {
        return Behaviors.receive((context, message) -> {
            into.add(message);
            return Behaviors.same();
        });
    }

    /** A network that records all messages and can corrupt chunks. */
    private final class Recorded implements Network {
        @Override
        public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
            network.attach(node, channel, inbox);
        }

        @Override
        public void detach(NodeId node) {
            network.detach(node);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
            var sent = (M) withNoise((StreamMessage) message);
            if (recording) {
                wire.add((StreamMessage) sent.payload());
            }
            network.send(from, to, channel, sent);
        }
    }

    /** Crashes the node's process. Its disk is preserved. */
    void crash(NodeId node) {
        network.detach(node);
        var process = Objects.requireNonNull(up.remove(node));
        system.tell(context -> context.stop(process.actor()));
    }

    /** Starts a stream plan on the node, and collects the plan's events. */
    List<RangeStreamer.Event> stream(NodeId node, String plan, Transfer... transfers) {
        return stream(node, plan, OptionalInt.empty(), transfers);
    }

    /** Starts a plan whose broken sessions are replaced if it has a ring version. */
    List<RangeStreamer.Event> stream(NodeId node, String plan, OptionalInt ringVersion, Transfer... transfers) {
        var events = new ArrayList<RangeStreamer.Event>();
        var streamer = process(node).streamer();
        system.tell(context -> streamer.tell(new RangeStreamer.Stream(
                        plan, "Bootstrap", List.of(transfers), context.spawnAnonymous(collector(events)))
                .withRingVersion(ringVersion)));
        return events;
    }

    void tell(NodeId node, RangeStreamer.Command command) {
        process(node).streamer().tell(command);
    }

    private Running process(NodeId node) {
        return Objects.requireNonNull(up.get(node), node + " is not up");
    }

    static boolean isFinished(List<RangeStreamer.Event> events) {
        return !events.isEmpty() && events.get(events.size() - 1) instanceof RangeStreamer.Finished;
    }

    static RangeStreamer.Finished finished(List<RangeStreamer.Event> events) {
        return (RangeStreamer.Finished) events.get(events.size() - 1);
    }

    /** Partitions the links, and heals the partition after {@code duration}. */
    void partitionFor(LinkSet links, Duration duration) {
        var partition = network.partition(links);
        simulation.events().schedule(duration.toNanos(), partition::heal);
    }

    boolean runUntilFinished(List<RangeStreamer.Event> events, Duration within) {
        return simulation.runUntil(() -> isFinished(events), within);
    }

    /** Returns the resources that a running node's store holds open. */
    Maintenance.OpenResources open(NodeId node) {
        var answers = new ArrayList<Maintenance.OpenResources>();
        system.tell(context -> process(node)
                .store()
                .tell(new Maintenance.GetOpenResources(context.spawnAnonymous(collector(answers)))));
        simulation.runUntil(() -> !answers.isEmpty(), Duration.ofSeconds(1));
        return answers.get(0);
    }

    /** Sends a maintenance command to a running node's store, and collects the reply. */
    List<Maintenance.Result> keep(NodeId node, Function<ActorRef<Maintenance.Result>, Maintenance.Command> what) {
        var answers = new ArrayList<Maintenance.Result>();
        system.tell(context -> process(node).store().tell(what.apply(context.spawnAnonymous(collector(answers)))));
        simulation.runUntil(() -> !answers.isEmpty(), Duration.ofMinutes(1));
        return answers;
    }

    /** Drops a table on a running node, as a schema change does; the store's reply is collected. */
    List<LocalStore.ApplyOutcome> drop(NodeId node, TableId table) {
        return define(node, table, List.of());
    }

    /** Replaces a table with others on a running node. */
    List<LocalStore.ApplyOutcome> define(NodeId node, TableId table, List<TableMetadata> created) {
        var replies = new ArrayList<LocalStore.ApplyOutcome>();
        system.tell(context -> process(node)
                .store()
                .tell(new LocalStore.DefineTables(
                        List.of(table), created, context.spawnAnonymous(collector(replies)))));
        simulation.runUntil(() -> !replies.isEmpty(), Duration.ofMinutes(1));
        return replies;
    }

    /** Returns the number of open sessions on a running node. */
    int sessions(NodeId node) {
        var answers = new ArrayList<Streamer.Sessions>();
        system.tell(context -> tell(node, new Streamer.GetSessions(context.spawnAnonymous(collector(answers)))));
        simulation.runUntil(() -> !answers.isEmpty(), Duration.ofSeconds(1));
        return answers.get(0).open();
    }

    /** Collects the messages sent to a node that has no streamer. */
    List<StreamMessage> eavesdrop(NodeId node) {
        var heard = new ArrayList<StreamMessage>();
        network.attach(node, SessionWire.CHANNEL, new Inbox<>() {
            @Override
            public void onMessage(NodeId from, StreamMessage message) {
                heard.add(message);
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {}
        });
        return heard;
    }

    /** Runs the simulation until the messages in flight are delivered. */
    void settle() {
        simulation.runFor(Duration.ofSeconds(2));
    }

    /** Checks that the running nodes hold no resources of any session. */
    void assertNothingOpen() {
        settle();
        for (var node : up.keySet()) {
            assertThat(sessions(node)).as("sessions of " + node).isZero();
            assertThat(open(node)).as("open at " + node).isEqualTo(new Maintenance.OpenResources(0, 0, 0));
        }
    }

    /** Returns the names of all live actors. */
    String actors() {
        return system.printTree();
    }

    SizedDisk disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }

    List<RangeStreamer.SessionResult> resultsAt(NodeId node) {
        return seen.getOrDefault(node, List.of()).stream()
                .filter(RangeStreamer.SessionEnded.class::isInstance)
                .map(event -> ((RangeStreamer.SessionEnded) event).result())
                .toList();
    }

    long count(Class<? extends StreamMessage> kind) {
        return wire.stream().filter(kind::isInstance).count();
    }

    @Override
    public void close() {
        simulation.close();
    }
}
