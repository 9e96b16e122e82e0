package com.example;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A one-way TCP proxy that flips one bit in each connection that reaches a given length. */
final class CorruptingProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int targetPort;
    private final long corruptOffset;

    CorruptingProxy(int targetPort, long corruptOffset) throws IOException {
        this.targetPort = targetPort;
        this.corruptOffset = corruptOffset;
        acceptNext();
    }

    int port() {
        return server.getLocalPort();
    }

    private void acceptNext() {
        var thread = new Thread(() -> {
            try (var from = server.accept()) {
                acceptNext();
                forward(from);
            } catch (IOException closed) {
                // The proxy or one end of the connection has stopped.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void forward(Socket from) throws IOException {
        try (var to = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            var buffer = new byte[65_536];
            long position = 0;
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; position += count) {
                if (position <= corruptOffset && corruptOffset < position + count) {
                    buffer[(int) (corruptOffset - position)] ^= 1;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
