package io.ringsim.runtime;

import io.ringsim.runtime.socket.Pipe;
import io.ringsim.runtime.socket.Transport;
import io.ringsim.runtime.socket.VirtualServerSocketChannel;
import io.ringsim.runtime.socket.VirtualSocketChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network between the hosts of a simulation. It carries TCP connections: those of Akka remoting,
 * {@code akka.io.Tcp} and Akka Streams' {@code Tcp}. A host is identified by its address (see {@link Simulation#host});
 * actor systems with the same address share a host. Not thread-safe.
 *
 * <pre>{@code
 * void partitionForAMinute(Simulation simulation, ActorSystem<?> first, ActorSystem<?> second) {
 *     simulation.network().partition(simulation.host(first), simulation.host(second));
 *     simulation.runFor(Duration.ofMinutes(1));
 *     simulation.network().heal();
 * }
 * }</pre>
 *
 * <p>As with real TCP, packet loss delays data but does not drop it. Lost packets are retransmitted after a timeout
 * that doubles from 0.2 s up to two minutes, as on Linux. After a long partition, connections may therefore take about
 * as long again to recover.
 */
public final class VirtualNetwork {
    static final String LOCALHOST = "127.0.0.1";
    private static final Duration DEFAULT_MINIMUM = Duration.ofNanos(200_000);
    private static final Duration DEFAULT_MEAN_EXTRA = Duration.ofNanos(300_000);
    private static final long LOOPBACK_NANOS = 1_000;
    private static final int FIRST_PORT = 32_768; // the start of Linux's ephemeral port range
    // Tests and static initializers look for free ports on behalf of other hosts, so they have separate ranges.
    private static final int FIRST_STATIC_PORT = 50_000;
    private static final int FIRST_TEST_PORT = 55_000;

    private static final Pattern IP = Pattern.compile("[0-9.]+|.*:.*");

    /** A custom model of the latency and reachability between hosts. Install it with {@link VirtualNetwork#follow}. */
    @API(status = API.Status.INTERNAL)
    public interface Links {
        /**
         * Checks whether a link is down in one direction.
         *
         * @param from the sending host
         * @param to the receiving host
         */
        boolean isCut(String from, String to);

        /**
         * Returns the latency of a packet that is sent now.
         *
         * @param from the sending host
         * @param to the receiving host
         * @param bytes the size of the payload
         * @return the time until delivery in nanoseconds, including any retransmissions
         */
        long transit(String from, String to, int bytes);

        /**
         * Checks whether a link holds back all data in one direction. Call {@link VirtualNetwork#resumeHeld} when that
         * ends. False by default.
         */
        default boolean isHeld(String from, String to) {
            return false;
        }

        /**
         * Decides whether a packet that is sent now arrives with a flipped bit. False by default.
         *
         * @param port the receiver's port
         */
        default boolean corrupts(String from, String to, int port) {
            return false;
        }

        /**
         * Delivers a packet whose {@linkplain #transit latency} has passed. By default, runs {@code arrival} at once. A
         * model that limits bandwidth may run it later, but must keep the order of the packets for each socket.
         *
         * @param receiver the socket that receives the packet
         * @param bytes the size of the payload
         */
        default void deliver(String from, String to, SocketChannel receiver, int bytes, Runnable arrival) {
            arrival.run();
        }
    }

    private record Link(String from, String to) {}

    private enum State {
        CUT,
        HELD
    }

    final Transport transport = new SocketTransport();

    private final World world;
    private final Randomness random;
    private final Map<Link, State> linkStates = new LinkedHashMap<>();
    private final Map<InetSocketAddress, VirtualServerSocketChannel> listeners = new LinkedHashMap<>();
    private final Map<String, Integer> numbersByHostName = new LinkedHashMap<>();
    private final Map<String, Integer> lastPortByHost = new LinkedHashMap<>();
    private final Set<String> poweredOffHosts = new LinkedHashSet<>();
    private final Map<InetSocketAddress, Long> bytesBeforeCorruption = new LinkedHashMap<>();
    private final List<Link> randomCuts = new ArrayList<>(); // with duplicates, because partitions can overlap
    private final List<Runnable> heldTransmissions = new ArrayList<>();
    private long minimumNanos = DEFAULT_MINIMUM.toNanos();
    private long meanExtraNanos = DEFAULT_MEAN_EXTRA.toNanos();
    private double lossProbability;
    private @Nullable Links links; // null unless a custom model is installed
    private long deliveredBytes;

    VirtualNetwork(World world) {
        this.world = world;
        this.random = world.randomness.fork("sockets");
    }

    /**
     * Sets the one-way latency of future packets to a minimum plus an exponentially distributed random delay.
     *
     * @param minimum the minimum latency; 0.2 ms by default
     * @param meanExtra the mean of the additional delay; 0.3 ms by default
     */
    public void latency(Duration minimum, Duration meanExtra) {
        minimumNanos = minimum.toNanos();
        meanExtraNanos = meanExtra.toNanos();
    }

    /**
     * Sets the packet loss rate for future packets.
     *
     * @param probability the probability that a packet is lost, at least 0 and less than 1; 0 by default
     * @throws IllegalArgumentException if the probability is out of range
     */
    public void loss(double probability) {
        if (!(probability >= 0 && probability < 1)) {
            throw new IllegalArgumentException(
                    "the packet loss rate must be at least 0 and less than 1, but is " + probability);
        }
        lossProbability = probability;
    }

    /**
     * Delegates latency and packet loss to a custom model, which replaces {@link #latency} and {@link #loss}. Links
     * that the model reports as cut are down in addition to those cut here.
     */
    @API(status = API.Status.INTERNAL)
    public void follow(Links links) {
        this.links = links;
    }

    /**
     * Drops all packets between two hosts, in both directions, until {@link #heal}.
     *
     * @param host the address of a host
     * @param other the address of another host
     */
    public void partition(String host, String other) {
        cut(host, other);
        cut(other, host);
    }

    /**
     * Drops all packets between two groups of hosts, in both directions, until {@link #heal}.
     *
     * @param some the addresses of the hosts on one side
     * @param others the addresses of the hosts on the other side
     */
    public void partition(Collection<String> some, Collection<String> others) {
        some.forEach(host -> others.forEach(other -> partition(host, other)));
    }

    /**
     * Drops all packets in one direction until {@link #heal}.
     *
     * @param from the address of the sending host
     * @param to the address of the receiving host
     */
    public void cut(String from, String to) {
        world.recordFault("network", "CUT from " + from + " to " + to);
        linkStates.put(new Link(from, to), State.CUT);
    }

    /**
     * Holds back all data between two hosts, without losing any, until {@link #release} or {@link #heal}.
     *
     * @param host the address of a host
     * @param other the address of another host
     */
    public void hold(String host, String other) {
        world.recordFault("network", "HELD between " + host + " and " + other);
        linkStates.put(new Link(host, other), State.HELD);
        linkStates.put(new Link(other, host), State.HELD);
    }

    /**
     * Cancels {@link #hold(String, String)}, and immediately sends the data that was held back.
     *
     * @param host the address of a host
     * @param other the address of another host
     */
    public void release(String host, String other) {
        world.recordFault("network", "RELEASED between " + host + " and " + other);
        linkStates.remove(new Link(host, other), State.HELD);
        linkStates.remove(new Link(other, host), State.HELD);
        resumeHeld();
    }

    /**
     * Resets the open connections between two hosts, as a firewall does. Both ends fail at once, and the data in flight
     * is lost.
     *
     * @param host the address of a host
     * @param other the address of another host
     */
    public void reset(String host, String other) {
        world.recordFault("network", "RESET between " + host + " and " + other);
        world.processes.socketsOn(host).forEach(socket -> socket.resetIfConnectedTo(other));
        world.processes.socketsOn(other).forEach(socket -> socket.resetIfConnectedTo(host));
    }

    /** Removes all partitions, cuts and holds. Latency and packet loss settings are not changed. */
    public void heal() {
        world.recordFault("network", "HEALED");
        linkStates.clear();
        resumeHeld();
    }

    /**
     * Flips one bit in the data that is next sent to a port, as when TCP's checksum misses an error. Replaces an earlier
     * corruption for that port that has not happened yet.
     *
     * @param host the address of the receiving host
     * @param port the port on which the host accepts the connections
     * @param offset the number of bytes, over all connections to the port, that are still sent intact; at least 0
     * @throws IllegalArgumentException if the offset is negative
     */
    public void corrupt(String host, int port, long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("the offset of a corruption must be at least 0, but is " + offset);
        }
        bytesBeforeCorruption.put(Transport.address(host, port), offset);
    }

    /** Adds a random partition, which is independent of the test's partitions. Returns the action that heals it. */
    Runnable split(FaultChoices.Split<String> split) {
        var cuts = new ArrayList<Link>();
        for (var host : split.some()) {
            for (var other : split.others()) {
                cuts.add(new Link(host, other));
                if (!split.isOneWay()) {
                    cuts.add(new Link(other, host));
                }
            }
        }
        randomCuts.addAll(cuts);
        return () -> {
            world.recordFault("network", "HEALED between " + split.some() + " and " + split.others());
            cuts.forEach(randomCuts::remove);
        };
    }

    /** Sends the data that was held back on links that no longer {@linkplain Links#isHeld hold} it. */
    @API(status = API.Status.INTERNAL)
    public void resumeHeld() {
        var transmissions = List.copyOf(heldTransmissions);
        heldTransmissions.clear();
        transmissions.forEach(Runnable::run);
    }

    /** {@return the number of payload bytes delivered so far} */
    public long bytes() {
        return deliveredBytes;
    }

    // ---- hosts and ports

    /** Powers a host on. */
    void powerOn(String host) {
        poweredOffHosts.remove(host);
        resumeHeld();
    }

    /** Powers a host off. It sends no replies, not even connection resets. */
    void powerOff(String host) {
        poweredOffHosts.add(host);
    }

    void closePortsOf(VirtualProcess process) {
        listeners.values().removeIf(listener -> listener.process() == process);
    }

    /** Allocates an unused ephemeral port on the host. */
    int ephemeralPort(String host) {
        var initializer = world.initializers.current();
        if (initializer != null) {
            return initializer.random().nextInt(FIRST_STATIC_PORT, FIRST_TEST_PORT);
        }
        return lastPortByHost.merge(
                host, host.equals(LOCALHOST) ? FIRST_TEST_PORT : FIRST_PORT, (last, first) -> last + 1);
    }

    /** Resolves a host name. An unknown name is assigned a new address, so lookups do not fail. */
    InetAddress resolve(String name) throws UnknownHostException {
        if (name.isEmpty() || name.equals("localhost")) {
            return InetAddress.getAllByName(LOCALHOST)[0];
        }
        if (IP.matcher(name).matches()) {
            return InetAddress.getAllByName(name)[0];
        }
        int number = numbersByHostName.computeIfAbsent(name, any -> numbersByHostName.size() + 1);
        return InetAddress.getByAddress(name, new byte[] {10, 1, (byte) (number >> 8), (byte) number});
    }

    /** The network as its sockets see it. */
    private final class SocketTransport implements Transport {
        @Override
        public long nanos() {
            return world.clock.nanos();
        }

        @Override
        public void schedule(long nanos, Runnable event) {
            world.events.schedule(nanos, event);
        }

        @Override
        public void await(BooleanSupplier condition, String operation) {
            world.await(condition, operation);
        }

        @Override
        public boolean await(BooleanSupplier condition, long nanos, String operation) {
            return world.await(condition, nanos, operation);
        }

        @Override
        public int ephemeralPort(String host) {
            return VirtualNetwork.this.ephemeralPort(host);
        }

        /** Applies {@link VirtualNetwork#corrupt} and {@link Links#corrupts} to a segment that is about to be sent. */
        @Override
        public void corruptIfDue(String from, VirtualSocketChannel reader, byte[] segment) {
            boolean mayCorrupt = !bytesBeforeCorruption.isEmpty() || links != null;
            if (!mayCorrupt || !(reader.getLocalAddress() instanceof InetSocketAddress to)) {
                return;
            }
            if (links != null && links.corrupts(from, reader.host(), to.getPort())) {
                bytesBeforeCorruption.put(to, random.nextLong(segment.length));
            }
            var intactBytes = bytesBeforeCorruption.remove(to);
            if (intactBytes == null) {
                return;
            }
            if (intactBytes < segment.length) {
                segment[intactBytes.intValue()] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            } else {
                bytesBeforeCorruption.put(to, intactBytes - segment.length);
            }
        }

        /** Applies {@link Links#deliver} to a segment whose latency has passed. */
        @Override
        public void deliver(String from, VirtualSocketChannel reader, int size, Runnable arrival) {
            if (links == null) {
                arrival.run();
            } else {
                links.deliver(from, reader.host(), reader, size, arrival);
            }
        }

        @Override
        public void onBytesArrived(int size) {
            deliveredBytes += size;
        }

        @Override
        public boolean isCut(String from, String to) {
            if (poweredOffHosts.contains(from) || poweredOffHosts.contains(to)) {
                return true;
            }
            if (from.equals(to)) {
                return false;
            }
            var link = new Link(from, to);
            if (linkStates.get(link) == State.CUT || randomCuts.contains(link)) {
                return true;
            }
            return links != null && links.isCut(from, to);
        }

        @Override
        public boolean isHeld(String from, String to) {
            return linkStates.get(new Link(from, to)) == State.HELD || (links != null && links.isHeld(from, to));
        }

        @Override
        public void runOnRelease(Runnable resume) {
            heldTransmissions.add(resume);
        }

        @Override
        public long transitNanos(String from, String to, int bytes) {
            if (from.equals(to)) {
                return LOOPBACK_NANOS;
            }
            if (links != null) {
                return links.transit(from, to, bytes);
            }
            long nanos = minimumNanos + (long) (meanExtraNanos * random.nextExponential());
            long timeout = 0;
            while (rollPacketLoss() && timeout < Pipe.MAX_RETRANSMISSION_TIMEOUT_NANOS) {
                timeout = Pipe.nextRetransmissionTimeoutNanos(timeout);
                nanos += timeout;
            }
            return nanos;
        }

        private boolean rollPacketLoss() {
            return lossProbability > 0 && random.withProbability(lossProbability);
        }

        @Override
        public InetSocketAddress resolveAddress(InetSocketAddress address) {
            var name = address.getHostString();
            try {
                return new InetSocketAddress(
                        InetAddress.getByAddress(name, resolve(name).getAddress()), address.getPort());
            } catch (UnknownHostException invalid) {
                return address;
            }
        }

        @Override
        public void listen(InetSocketAddress address, VirtualServerSocketChannel listener) throws IOException {
            if (listeners.putIfAbsent(address, listener) != null) {
                throw new BindException("Address already in use");
            }
        }

        @Override
        public void unlisten(VirtualServerSocketChannel listener) {
            listeners.values().remove(listener);
        }

        @Override
        public @Nullable VirtualServerSocketChannel listener(InetSocketAddress address) {
            return listeners.get(address);
        }
    }
}
