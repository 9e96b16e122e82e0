package io.ringsim.server;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves TCP ports until this JVM exits. They lie below the ephemeral range, so the kernel gives them to no other
 * socket. Concurrent tests and builds avoid each other's ports, because each holds the UDP port of the same number.
 */
public final class TestPorts {
    static final int FIRST = 10_000;
    static final int COUNT = 8_192;

    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private TestPorts() {}

    /** Returns a free port. */
    public static synchronized int reserve() {
        long start = ProcessHandle.current().pid() * 101; // avoids the ports of a JVM that has just exited
        for (int i = 0; i < COUNT; i++) {
            int port = FIRST + (int) ((start + i) % COUNT);
            try {
                RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                try (var probe = new ServerSocket()) {
                    probe.setReuseAddress(false);
                    probe.bind(new InetSocketAddress(port));
                }
                return port;
            } catch (IOException inUse) {
                // try the next port
            }
        }
        throw new IllegalStateException("all " + COUNT + " ports from " + FIRST + " are in use");
    }

    /** Returns the first of several consecutive free ports. */
    static synchronized int reserve(int count) {
        int first = reserve();
        for (int next = first + 1; next < first + count; next++) {
            if (reserve() != next) {
                return reserve(count);
            }
        }
        return first;
    }
}
