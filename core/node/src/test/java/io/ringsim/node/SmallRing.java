package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.metadata.Founding;
import io.ringsim.network.Channel;
import io.ringsim.network.DirectNetwork;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Simulation;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.FakeMembership;
import io.ringsim.spi.FakeStore;
import io.ringsim.spi.FakeStreamer;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A test cluster of real node actors with fake subsystems, running in virtual time. */
public final class SmallRing implements AutoCloseable {
    public static final Location RACK = new Location("dc1", "r1");
    public static final TableMetadata TABLE = TableMetadata.standard(new TableId("shop", "orders"));

    public final FakeMembership membership = new FakeMembership();
    public final FakeStreamer.Control streams = new FakeStreamer.Control();
    public final List<String> received = new ArrayList<>();
    OperationSettings operations = OperationSettings.defaults();

    public CoordinatorSettings requests = CoordinatorSettings.defaults();

    public final List<RequestListener.Discard> discarded = new ArrayList<>();

    /** The counts of pending hints that each node has reported, in order. */
    public final SortedMap<NodeId, List<Integer>> pendingHints = new TreeMap<>();

    public final DirectNetwork network = new DirectNetwork();
    /** Selects the messages between two nodes that are lost. */
    Predicate<WireMessage> loses = message -> false;

    private Optional<Founding> founding = Optional.empty();
    private final List<Keyspace> keyspaces;
    private final Simulation simulation;
    private final SortedMap<NodeId, FakeStore.Disk> disks = new TreeMap<>();
    private final SortedMap<NodeId, ActorRef<Node.Command>> nodes = new TreeMap<>();
    private final ActorSystem<Object> system;

    public SmallRing(long seed, int replicationFactor) {
        this.keyspaces = List.of(new Keyspace(
                "shop",
                ReplicationStrategy.of(
                        "SimpleStrategy",
                        new TreeMap<>(java.util.Map.of("replication_factor", "" + replicationFactor)))));
        this.simulation = Simulation.seeded(seed);
        this.system = simulation.start("small-ring", guardian());
    }

    /** Makes the nodes choose their tokens by load, as in Cassandra 0.6. */
    public static SmallRing withTokensByLoad(long seed, Duration delay) {
        var ring = new SmallRing(seed, 2);
        ring.operations =
                ring.operations.asCassandra06(new OperationSettings.LegacyDelays(delay, Duration.ofSeconds(2)));
        return ring;
    }

    /** Makes the nodes that start later take the topology from gossip, as Cassandra 5.0 and older do. */
    public SmallRing withTopologyByGossip() {
        operations = operations.withTopologyByGossip();
        return this;
    }

    /** Runs a test action in the guardian, which is the only actor that may spawn nodes. */
    private Behavior<Object> guardian() {
        return Behaviors.setup(context -> Behaviors.receive(Object.class)
                .onMessage(Spawn.class, spawn -> {
                    spawn.use().accept(context, spawn);
                    return Behaviors.same();
                })
                .onMessage(Node.Event.class, event -> {
                    hear(event);
                    return Behaviors.same();
                })
                .build());
    }

    private record Spawn(BiConsumer<ActorContext<Object>, Spawn> use) {}

    private void hear(Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            received.add(changed.node() + " " + changed.mode());
        } else if (event instanceof Node.OperationProgressed moved && moved.event() instanceof Operation.Step step) {
            received.add(moved.node() + " " + step.text());
        }
    }

    /** Starts or restarts a node with its saved state. */
    public void start(String name) {
        start(name, keyspaces);
    }

    public void start(String name, List<Keyspace> schema) {
        var node = new NodeId(name);
        system.tell(new Spawn((context, any) -> {
            var settings = NodeSettings.defaults(node, RACK, RingView.empty(Partitioner.MURMUR3), schema)
                    .withOperations(operations)
                    .withRequests(requests)
                    .withTables(List.of(TABLE));
            settings = founding.map(settings::withFounding).orElse(settings);
            int start = disk(name).record().generation() + 1;
            nodes.put(
                    node,
                    context.spawn(
                            Node.create(settings, new Fakes(), context.getSelf().narrow()), name + "-" + start));
        }));
        settle();
    }

    public void crash(String name) {
        network.detach(new NodeId(name));
        system.tell(new Spawn((context, any) -> context.stop(node(name))));
        settle();
    }

    /** Puts the clock of a node ahead until the node restarts. */
    public void setClock(String name, Duration ahead) {
        simulation.setClock(node(name), ahead);
    }

    /** Starts members with one token each, at 0, 100, 200 and so on. */
    public void members(int count) {
        var founders = IntStream.rangeClosed(1, count)
                .mapToObj(i -> new Founding.Founder(new NodeId("n" + i), RACK, "n" + i))
                .toList();
        founding = Optional.of(new Founding("small", founders));
        var members = IntStream.range(0, count)
                .mapToObj(i -> new Endpoint(
                        founders.get(i).node(), RACK, 0, 0, Status.NORMAL, tokens(i * 100L), List.of(), "", 0))
                .toList();
        for (int i = 1; i <= count; i++) {
            disk("n" + i)
                    .record(NodeRecord.NEW
                            .with(NodeRecord.Stage.COMPLETED)
                            .withTokens(tokens((i - 1) * 100L))
                            .withPeers(members));
            start("n" + i);
        }
        founding = Optional.empty();
        settle();
    }

    public static List<Token> tokens(long... values) {
        var tokens = new ArrayList<Token>();
        for (long value : values) {
            tokens.add(new Token.LongToken(value));
        }
        return tokens;
    }

    public FakeStore.Disk disk(String name) {
        return disks.computeIfAbsent(new NodeId(name), any -> new FakeStore.Disk(TABLE));
    }

    /** Erases the node's disk, so that its next start finds no saved state. */
    public void loseDisk(String name) {
        disks.remove(new NodeId(name));
    }

    public void tell(String name, Node.Command command) {
        node(name).tell(command);
    }

    public ActorSystem<?> system() {
        return system;
    }

    public ActorRef<Node.Command> node(String name) {
        var node = nodes.get(new NodeId(name));
        if (node == null) {
            throw new IllegalArgumentException("no node " + name);
        }
        return node;
    }

    public List<Operation.Outcome> bootstrap(String name, long... tokens) {
        return operate(name, new Bootstrap(new NodeId(name), RACK, tokens(tokens)));
    }

    public List<Operation.Outcome> join(String name, long... tokens) {
        return operate(name, new Join(new NodeId(name), RACK, tokens(tokens)));
    }

    public List<Operation.Outcome> replace(String name, String dead) {
        return operate(name, new Replace(new NodeId(name), new NodeId(dead), RACK));
    }

    public List<Operation.Outcome> decommission(String name, boolean force) {
        return operate(name, new Decommission(new NodeId(name), force));
    }

    /** Makes the first node remove the second. */
    public List<Operation.Outcome> remove(String name, String dead) {
        return operate(name, new RemoveNode(new NodeId(dead)));
    }

    /** Sends a request to the node, and returns a list that collects the outcomes. */
    public List<Operation.Outcome> operate(String name, Request request) {
        return ask(Operation.Outcome.class, (node, replyTo) -> node.tell(new Node.Operate(request, replyTo)), name);
    }

    public List<WriteOutcome> write(String name, Mutation mutation, ConsistencyLevel level) {
        return ask(
                WriteOutcome.class,
                (node, replyTo) -> node.tell(new ClientCommand.Write(mutation, level, replyTo)),
                name);
    }

    public List<ReadOutcome> read(String name, PartitionQuery query, ConsistencyLevel level) {
        return ask(
                ReadOutcome.class, (node, replyTo) -> node.tell(new ClientCommand.Read(query, level, replyTo)), name);
    }

    public List<ReadOutcome> read(String name, RangeQuery query, ConsistencyLevel level) {
        return ask(
                ReadOutcome.class,
                (node, replyTo) -> node.tell(new ClientCommand.ReadRange(query, level, replyTo)),
                name);
    }

    public List<SchemaOutcome> change(String name, Schema from, Schema to) {
        return ask(SchemaOutcome.class, (node, replyTo) -> node.tell(new Node.ChangeSchema(from, to, replyTo)), name);
    }

    /** Sends any command whose reply has the given type. */
    public <T> List<T> ask(String name, Class<T> type, Function<ActorRef<T>, Node.Command> request) {
        return ask(type, (node, replyTo) -> node.tell(request.apply(replyTo)), name);
    }

    private <T> List<T> ask(Class<T> type, BiConsumer<ActorRef<Node.Command>, ActorRef<T>> ask, String name) {
        var outcomes = new ArrayList<T>();
        system.tell(new Spawn((context, any) -> ask.accept(
                node(name),
                context.spawnAnonymous(Behaviors.receive(type)
                        .onAnyMessage(outcome -> {
                            outcomes.add(outcome);
                            return Behaviors.same();
                        })
                        .build()))));
        settle();
        return outcomes;
    }

    public Node.State state(String name) {
        var states = new ArrayList<Node.State>();
        system.tell(new Spawn((context, any) -> node(name)
                .tell(new Node.GetState(context.spawnAnonymous(Behaviors.receive(Node.State.class)
                        .onAnyMessage(state -> {
                            states.add(state);
                            return Behaviors.stopped();
                        })
                        .build())))));
        settle();
        return states.get(0);
    }

    Simulation simulation() {
        return simulation;
    }

    public void runFor(Duration duration) {
        simulation.runFor(duration);
    }

    private void settle() {
        simulation.runFor(Duration.ofMillis(1));
    }

    @Override
    public void close() {
        simulation.close();
    }

    private final class Fakes implements Subsystems, RequestListener, Network {
        @Override
        public RequestListener requestListener() {
            return this;
        }

        @Override
        public void onCompleted(Kind kind, Result result, long nanos) {}

        @Override
        public void onDiscarded(Discard reason, int count) {
            discarded.addAll(Collections.nCopies(count, reason));
        }

        @Override
        public void onPendingHints(NodeId node, int count, long bytes) {
            pendingHints.computeIfAbsent(node, any -> new ArrayList<>()).add(count);
        }

        @Override
        public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
            network.attach(node, channel, inbox);
        }

        @Override
        public void detach(NodeId node) {
            network.detach(node);
        }

        @Override
        public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
            if (from.equals(to) || !loses.test(message)) {
                network.send(from, to, channel, message);
            }
        }

        @Override
        public Network network() {
            return this;
        }

        @Override
        public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
            return node.spawn(FakeStore.create(disk(self.value()), 1_000), "store");
        }

        @Override
        public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
            return node.spawn(
                    membership.of(self.node(), self.location(), self.record().generation(), self.schema()),
                    "membership");
        }

        @Override
        public ActorRef<RangeStreamer.Command> spawnStreamer(
                ActorContext<?> node,
                Self self,
                ActorRef<LocalStore.Command> store,
                ActorRef<? super RangeStreamer.Event> watcher) {
            return node.spawn(FakeStreamer.create(self.node(), streams), "streamer");
        }
    }
}
