package io.ringsim.gossip.cassandra;

import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Members;
import io.ringsim.spi.Members.ObservedView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A test fixture with a simulated network, gossip and nodes. */
final class GossipWorld implements AutoCloseable {
    final Simulation simulation;
    final SimulatedNetwork network;
    final Gossip gossip;
    final Members members;
    final SortedSet<String> running = new TreeSet<>();

    /** The latest announcement of each active node. */
    final SortedMap<String, String> announced = new TreeMap<>();

    /** The settings of nodes that do not use the shared ones. */
    final SortedMap<String, GossipSettings> own = new TreeMap<>();

    GossipWorld(long seed) {
        this(seed, GossipSettings.profile21(ids("n1", "n2")));
    }

    GossipWorld(long seed, GossipSettings settings) {
        simulation = Simulation.seeded(seed);
        network = new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness(), NetworkSettings.defaults());
        gossip = Gossip.of(simulation, network, settings);
        members = new Members(
                simulation,
                (node, location, generation, schema) ->
                        gossip.member(node, location, generation, schema, own.getOrDefault(node.value(), settings)));
    }

    /** Starts nodes {@code n1} to {@code nN} as ring members, and lets them discover each other. */
    GossipWorld ring(int count) {
        for (int i = 1; i <= count; i++) {
            start("n" + i);
            announce("n" + i, Status.NORMAL, i);
            runMillis(100);
        }
        run(30);
        return this;
    }

    /** Starts a preloaded ring whose members already know each other. */
    GossipWorld ringAtRest(int count) {
        var endpoints = new ArrayList<Endpoint>();
        for (int i = 1; i <= count; i++) {
            List<Token> token = List.of(new Token.LongToken(i));
            endpoints.add(new Endpoint(
                    id("n" + i), new Location("dc1", "r1"), 1, 1, Status.NORMAL, token, List.of(), "schema", 0));
        }
        gossip.preload(endpoints);
        for (int i = 1; i <= count; i++) {
            start("n" + i);
            announce("n" + i, Status.NORMAL, i);
        }
        return this;
    }

    ObservedView start(String name) {
        running.add(name);
        return members.start(name);
    }

    void announce(String name, Status status, long token) {
        announced.put(name, name + " " + status + " [" + token + "]");
        members.announce(name, status, token);
    }

    void crash(String name) {
        running.remove(name);
        network.detach(id(name));
        members.kill(name);
    }

    void stop(String name) {
        running.remove(name);
        members.tell(name, io.ringsim.spi.Membership.Stop.INSTANCE);
    }

    ObservedView received(String name) {
        return members.viewOf(name);
    }

    void run(long seconds) {
        simulation.runFor(Duration.ofSeconds(seconds));
    }

    void runMillis(long millis) {
        simulation.runFor(Duration.ofMillis(millis));
    }

    /**
     * Returns whether every running node has each node's latest announcement, and marks exactly the running nodes up.
     */
    boolean agrees() {
        return running.stream().allMatch(this::agrees);
    }

    boolean agrees(String name) {
        var others = new TreeSet<>(running);
        others.retainAll(announced.keySet());
        others.removeIf(other -> announced.getOrDefault(other, "").contains("LEFT"));
        others.remove(name);
        return new TreeSet<>(received(name).picture()).equals(new TreeSet<>(announced.values()))
                && new TreeSet<>(received(name).up()).equals(others);
    }

    List<String> violations() {
        return members.all().values().stream()
                .flatMap(received -> received.violations().stream())
                .toList();
    }

    /** Returns the time in seconds at which a node first received the event after {@code from}, if it did. */
    java.util.OptionalDouble heardAt(String name, String what, double from) {
        return received(name).events().stream()
                .filter(event -> event.endsWith("s " + what))
                .mapToDouble(event -> Double.parseDouble(event.substring(0, event.indexOf('s'))))
                .filter(at -> at >= from)
                .findFirst();
    }

    double seconds() {
        return simulation.now().toMillis() / 1e3;
    }

    static NodeId id(String name) {
        return new NodeId(name);
    }

    static List<NodeId> ids(String... names) {
        return java.util.Arrays.stream(names).map(NodeId::new).toList();
    }

    @Override
    public void close() {
        simulation.close();
    }
}
