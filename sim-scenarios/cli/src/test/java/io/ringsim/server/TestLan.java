package io.ringsim.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The network between the hosts of a test. Where permitted (on Linux, as root, with {@code ip}), each host has its own
 * network namespace on a shared bridge and can be disconnected. Otherwise all hosts share the loopback address.
 */
final class TestLan implements AutoCloseable {
    private static final int PORT = 25520;
    private static final int ADMIN = 7180;

    /** A host's address and the prefix of its command line. */
    record Place(String address, int port, int admin, List<String> command) {
        String seed() {
            return address + ":" + port;
        }
    }

    /** Unique among concurrent tests. The kernel deletes an interface asynchronously, so no name is used twice. */
    private final int id = TestPorts.reserve() - TestPorts.FIRST;

    private final String name = "rs" + ProcessHandle.current().pid() + "-" + id;

    private final List<String> namespaces = new ArrayList<>();
    private final Optional<String> disconnectUnsupportedReason;
    private final Thread sweeper = new Thread(this::sweep, "lan-sweeper");

    TestLan() {
        disconnectUnsupportedReason = install();
        Runtime.getRuntime().addShutdownHook(sweeper);
    }

    /** Returns an address in this network's /28 of 198.18.0.0/15, which is reserved for testing (RFC 2544). */
    private String address(int number) {
        return "198." + (18 + id / 4096) + "." + (id / 16 % 256) + "." + (id % 16 * 16 + number);
    }

    private Optional<String> install() {
        try {
            namespace(name);
            ip("-n " + name + " link add br0 type bridge");
            ip("-n " + name + " link set br0 up");
            ip("link add " + name + " type veth peer name root netns " + name);
            ip("-n " + name + " link set root master br0");
            ip("-n " + name + " link set root up");
            ip("addr add " + address(1) + "/28 dev " + name);
            ip("link set " + name + " up");
            return Optional.empty();
        } catch (IOException refused) {
            sweep();
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /** The reason why hosts cannot be disconnected, or empty if they can. */
    Optional<String> disconnectUnsupportedReason() {
        return disconnectUnsupportedReason;
    }

    /** Allocates the address of the next host. */
    Place place(String host) throws IOException {
        if (disconnectUnsupportedReason.isPresent()) {
            return new Place("127.0.0.1", TestPorts.reserve(), TestPorts.reserve(), List.of());
        }
        var space = name + "-" + host;
        var address = address(1 + namespaces.size());
        namespace(space);
        ip("-n " + name + " link add " + host + " type veth peer name eth0 netns " + space);
        ip("-n " + name + " link set " + host + " master br0");
        ip("-n " + space + " addr add " + address + "/28 dev eth0");
        ip("-n " + space + " link set lo up");
        ip("-n " + space + " link set eth0 up");
        plug(host);
        return new Place(address, PORT, ADMIN, List.of("ip", "netns", "exec", space));
    }

    /** Disconnects a host. Packets are dropped in both directions, and no connection is closed. */
    void cut(String host) throws IOException {
        ip("-n " + name + " link set " + host + " down");
    }

    void plug(String host) throws IOException {
        ip("-n " + name + " link set " + host + " up");
    }

    /**
     * Cuts a host off from the other hosts, but not from the test. Both sides send their packets to a hardware address
     * that no interface has, so the packets are dropped, and no connection is closed.
     */
    void isolate(Place isolated, List<Place> all) throws IOException {
        for (var other : all) {
            if (!other.equals(isolated)) {
                misdirect(isolated, other);
                misdirect(other, isolated);
            }
        }
    }

    private static void misdirect(Place from, Place to) throws IOException {
        ip("-n " + from.command().get(from.command().size() - 1) + " neigh replace " + to.address()
                + " lladdr 02:00:00:00:00:01 dev eth0 nud permanent");
    }

    /** Ends the effect of {@link #isolate}. */
    void reconnectAll() throws IOException {
        for (var space : namespaces.subList(1, namespaces.size())) {
            ip("-n " + space + " neigh flush dev eth0 nud permanent");
        }
    }

    private void namespace(String called) throws IOException {
        ip("netns add " + called);
        namespaces.add(called);
    }

    private static void ip(String arguments) throws IOException {
        var command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(arguments.split(" ", -1)));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + ": " + output.strip());
            }
        } catch (InterruptedException stopped) {
            throw new IOException(stopped);
        }
    }

    /** Deletes the namespaces. That also deletes their veth interfaces and the peers of those interfaces. */
    private synchronized void sweep() {
        for (var namespace : namespaces) {
            try {
                ip("netns del " + namespace);
            } catch (IOException left) {
                System.err.println("a network namespace is left: " + left.getMessage());
            }
        }
        namespaces.clear();
    }

    @Override
    public void close() {
        sweep();
        Runtime.getRuntime().removeShutdownHook(sweeper);
    }
}
