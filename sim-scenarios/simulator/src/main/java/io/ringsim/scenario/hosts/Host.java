package io.ringsim.scenario.hosts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.host.Readiness;
import io.ringsim.host.RingHost;
import io.ringsim.host.config.HostConfig;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.scenario.HostStep.Statement;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.sim.LibraryConfig;
import io.ringsim.sim.SimulatedHosts;
import io.ringsim.spi.LocalStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One host of a run, across its restarts. Like a service manager, it restarts the host's process when that ends by
 * itself. An observer actor inside the process reports the state of the nodes.
 */
final class Host {
    private static final int CQL_PORT = 9042;

    private static final int STREAM_PORT = 25521;

    /** An offset in a data channel that is usually within the first file. */
    private static final int CORRUPT_OFFSET = 200;

    /** What the operator has decided about a host. */
    enum Fate {
        KEPT,
        LEAVING,
        REMOVING,
        REMOVED
    }

    /** One run of the host's actor system. */
    private static final class Incarnation {
        private final ActorSystem<RingHost.Command> system;
        private final SortedMap<NodeId, Node.State> states = new TreeMap<>();
        private final SortedMap<NodeId, ActorRef<Node.Command>> actors = new TreeMap<>();

        private Incarnation(ActorSystem<RingHost.Command> system) {
            this.system = system;
        }
    }

    private final int number;
    private final HostsSpec spec;
    private final SimulatedHosts machines;
    private final HostsLog log;

    /** The times at which a node of this host stopped or was paused. */
    private final NavigableSet<Duration> interruptions = new TreeSet<>();

    private final SortedMap<NodeId, Long> loads = new TreeMap<>();
    private Optional<Incarnation> current = Optional.empty();
    private Optional<String> refusal = Optional.empty();
    private Fate fate = Fate.KEPT;
    private boolean isWanted;
    private boolean hasStarted;
    private boolean hasJoined;
    private boolean isWiped;
    private boolean replacesItself;
    private int starts;
    private int receivers;

    Host(int number, HostsSpec spec, SimulatedHosts machines, HostsLog log) {
        this.number = number;
        this.spec = spec;
        this.machines = machines;
        this.log = log;
    }

    /** Returns the configuration that the deployment guide recommends, with the scenario's settings. */
    static HostConfig config(HostsSpec spec, int number, boolean replacesItself) {
        var seeds = spec.numbers().subList(0, spec.seeds()).stream()
                .map(seed -> "\"10.0.0." + seed + ":25520\"")
                .collect(Collectors.joining(", "));
        var replace = spec.nodesOf(number).stream()
                .filter(node -> replacesItself)
                .map(node -> node + " = " + node)
                .collect(Collectors.joining(", "));
        var text = String.join(
                "\n",
                "ringsim.host {",
                "name = " + HostsSpec.name(number),
                "listen-address = \"10.0.0." + number + "\"",
                "rack = " + HostsSpec.location(number).rack(),
                "seeds = [" + seeds + "]",
                "nodes = " + spec.nodes(),
                "num-tokens = " + spec.numTokens(),
                "allocate-tokens-for-local-replication-factor = "
                        + (spec.hasRandomTokens() ? 0 : HostsSpec.REPLICATION_FACTOR),
                "keyspaces." + HostsSpec.KEYSPACE + ".tables = []",
                "keyspaces." + HostsSpec.KEYSPACE + ".replication { class = NetworkTopologyStrategy, "
                        + HostsSpec.DATACENTER + " = " + HostsSpec.REPLICATION_FACTOR + " }",
                "commitlog-sync = batch",
                "cql-port = " + CQL_PORT,
                "stream-port = " + STREAM_PORT,
                "ring-delay = " + spec.ringDelay().toMillis() + "ms",
                "bootstrap-retry = 10s",
                "stream-throughput-outbound = " + spec.streamThroughput(),
                "replace { " + replace + " }",
                "}",
                "akka.loglevel = OFF", // Akka logs by sending messages, so the log level would change the run
                "akka.stream.materializer.io.tcp.coalesce-writes = 0", // waits for more bytes, but in zero virtual time
                "akka.cluster.split-brain-resolver.stable-after = 7s");
        return HostConfig.of(
                Path.of(HostsSpec.name(number) + ".conf"),
                ConfigFactory.parseString(text),
                () -> LibraryConfig.DEFAULTS);
    }

    /** Returns the partition key of the row with the given {@code id}. */
    static Key keyOf(int id) {
        return Key.of(
                Partitioner.MURMUR3,
                Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(id).array()));
    }

    int number() {
        return number;
    }

    List<NodeId> nodes() {
        return spec.nodesOf(number);
    }

    String address() {
        return machines.address(number);
    }

    int cqlPort(NodeId node) {
        return CQL_PORT + nodes().indexOf(node);
    }

    Fate fate() {
        return fate;
    }

    void decide(Fate decision) {
        fate = decision;
    }

    /** Returns whether the host belongs in the ring: it is a seed or has been started, and has not been removed. */
    boolean isMember() {
        return (hasStarted || number <= spec.seeds()) && fate != Fate.REMOVED;
    }

    /** Returns whether all nodes have been NORMAL at some time. */
    boolean hasJoined() {
        return hasJoined;
    }

    /** Returns whether the host lost its disk, and its nodes have not been NORMAL since. */
    boolean isWiped() {
        return isWiped;
    }

    boolean replacesItself() {
        return replacesItself;
    }

    /** Returns whether the host's process should run. */
    boolean isWanted() {
        return isWanted;
    }

    boolean isRunning() {
        return current.isPresent();
    }

    /** Returns whether all nodes are running and NORMAL. */
    boolean isServing() {
        var states = states();
        return states.size() == spec.nodes() && states.stream().allMatch(state -> state.mode() == Mode.NORMAL);
    }

    /** Returns how often the host's process has started. */
    int starts() {
        return starts;
    }

    /** Returns the error with which the host last exited for good, if it has not been started since. */
    Optional<String> refusal() {
        return refusal;
    }

    Optional<String> ringIdentity() {
        return machines.ringIdentity(number);
    }

    /** Returns the latest states of the running nodes. */
    List<Node.State> states() {
        return current.map(process -> List.copyOf(process.states.values())).orElse(List.of());
    }

    /** Returns the replicas of a row in the view of one of this host's nodes; empty if the node is not running. */
    List<NodeId> replicas(NodeId node, int id) {
        return states().stream()
                .filter(state -> state.node().equals(node))
                .map(state -> state.knowledge().view().ring())
                .filter(ring -> ring.size() > 0)
                .flatMap(ring -> machines.settings(number).ring().keyspaces().stream()
                        .flatMap(keyspace ->
                                keyspace.replication().replicas(ring, keyOf(id).token()).stream()))
                .toList();
    }

    boolean wasInterrupted(Duration from, Duration until) {
        return !interruptions.subSet(from, true, until, true).isEmpty();
    }

    /** Returns what {@code /ready} would report as the problem. Advances the simulation until the host responds. */
    Optional<String> notReadyReason() {
        var live = machines.ring(number);
        live.ifPresent(
                ring -> ring.host().metrics().stores().forEach((node, store) -> loads.put(node, store.usedBytes())));
        return live.map(Readiness::notReadyReason).orElse(Optional.of("it does not respond"));
    }

    /** Returns the bytes on a node's disk at the last readiness probe; 0 if there was none. */
    long load(NodeId node) {
        return loads.getOrDefault(node, 0L);
    }

    /** Starts the host, as soon as its previous process has ended and no removal of it is in progress. */
    void start(boolean asReplacement) {
        if (asReplacement && isWiped) {
            replacesItself = true;
            machines.configure(number, config(spec, number, true));
        }
        isWanted = true;
        refusal = Optional.empty();
        supervise();
    }

    /** Notices that the process has ended or that the nodes have joined, and starts the process if it should run. */
    void supervise() {
        if (current.isPresent() && !machines.isRunning(number)) {
            refusal = machines.refusal(number);
            isWanted = refusal.isEmpty();
            ended(refusal.map(reason -> "exits: " + reason).orElse("restarts to rejoin the cluster"));
        }
        if (isWanted && fate != Fate.REMOVING && !machines.isRunning(number)) {
            machines.start(number);
            var process = new Incarnation(machines.system(number));
            current = Optional.of(process);
            hasStarted = true;
            starts++;
            log.hostStarted(number, isWiped ? replacesItself ? "to replace itself" : "with an empty disk" : "");
            process.system.systemActorOf(observer(process), "observer", Props.empty());
        }
        if (isServing()) {
            hasJoined = true;
            isWiped = false;
        }
    }

    /** Starts an orderly shutdown, as SIGTERM does. */
    void stop() {
        isWanted = false;
        current.ifPresent(process -> machines.simulation().events().schedule(0, process.system::terminate));
        ended("is stopped");
    }

    void crash() {
        isWanted = false;
        if (machines.isRunning(number)) {
            machines.crash(number);
        }
        ended("loses power");
    }

    void kill() {
        isWanted = false;
        if (machines.isRunning(number)) {
            machines.kill(number);
        }
        ended("is killed");
    }

    /** Kills the host and empties its data directory. */
    void wipe() {
        kill();
        machines.wipe(number);
        machines.configure(number, config(spec, number, false));
        isWiped = true;
        replacesItself = false;
    }

    /** Flips a bit in the data that is next streamed to this host. */
    void corruptNextTransfer() {
        machines.simulation().network().corrupt(address(), STREAM_PORT, CORRUPT_OFFSET);
    }

    void pause(Duration length) {
        interruptions.add(machines.simulation().now());
        current.ifPresent(process -> machines.simulation().pause(process.system, length));
    }

    private void ended(String how) {
        if (current.isPresent()) {
            current = Optional.empty();
            interruptions.add(machines.simulation().now());
            log.hostEnded(number, how);
        }
    }

    /** Runs an operation on a running host. The callback is not called if the process ends first. */
    void operate(Request request, Consumer<Operation.Outcome> callback) {
        current.orElseThrow().system.tell(new RingHost.Operate(request, receiver(callback)));
    }

    /** Reads a row from the store of a running node, bypassing coordinators and read repair. */
    void readLocally(NodeId node, String table, int id, Consumer<LocalStore.ReadOutcome> callback) {
        current.filter(process -> process.actors.containsKey(node)).ifPresent(process -> {
            var name = new TableId(Statement.keyspaceOf(table), Statement.nameOf(table));
            var stored = Optional.ofNullable(process.states.get(node))
                    .flatMap(state -> state.schema().table(name))
                    .map(definition -> definition.metadata().id());
            var query = PartitionQuery.all(stored.orElse(name), keyOf(id));
            Adapter.toClassic(process.system)
                    .actorSelection("/user/" + node + "/store")
                    .tell(new LocalStore.Read(query, receiver(callback)), akka.actor.ActorRef.noSender());
        });
    }

    private <T> ActorRef<T> receiver(Consumer<T> callback) {
        Behavior<T> once = Behaviors.receiveMessage(reply -> {
            callback.accept(reply);
            return Behaviors.stopped();
        });
        return current.orElseThrow().system.systemActorOf(once, "receiver-" + ++receivers, Props.empty());
    }

    private Behavior<Object> observer(Incarnation process) {
        return Behaviors.setup(context -> {
            var known = new ArrayList<NodeId>();
            process.system.tell(new RingHost.Watch(context.getSelf()));
            return Behaviors.receive(Object.class)
                    .onMessage(Node.Event.class, event -> {
                        if (event instanceof Node.ModeChanged changed && !known.contains(changed.node())) {
                            known.add(changed.node());
                            process.system.tell(new RingHost.FindNode(changed.node(), context.getSelf()));
                        }
                        if (current.equals(Optional.of(process))) {
                            log.onEvent(event);
                        }
                        return Behaviors.same();
                    })
                    .onMessage(RingHost.Found.class, found -> {
                        found.node().ifPresent(node -> {
                            process.actors.put(new NodeId(node.path().name()), node);
                            context.watch(node);
                            node.tell(new Node.Watch(context.getSelf()));
                        });
                        return Behaviors.same();
                    })
                    .onMessage(Node.State.class, state -> {
                        var before = Optional.ofNullable(process.states.put(state.node(), state));
                        if (current.equals(Optional.of(process))) {
                            log.onState(before, state);
                        }
                        return Behaviors.same();
                    })
                    .onSignal(Terminated.class, stopped -> {
                        var node = new NodeId(stopped.getRef().path().name());
                        process.states.remove(node);
                        process.actors.remove(node);
                        interruptions.add(machines.simulation().now());
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    @Override
    public String toString() {
        return HostsSpec.name(number);
    }
}
