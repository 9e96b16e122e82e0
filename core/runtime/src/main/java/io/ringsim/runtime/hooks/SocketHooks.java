package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URL;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.apiguardian.api.API;

/**
 * Hooks that the Java agent calls in place of opening sockets and resolving host names. In a simulation they use the
 * simulated network, otherwise the real one. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class SocketHooks {
    private SocketHooks() {}

    public static SocketChannel socketChannel() throws IOException {
        var world = World.current();
        return world == null ? SocketChannel.open() : world.openSocket();
    }

    public static ServerSocketChannel serverSocketChannel() throws IOException {
        var world = World.current();
        return world == null ? ServerSocketChannel.open() : world.openServerSocket();
    }

    /**
     * Rejects a call that uses the real network or starts a process, if a simulated actor or task makes it. The driver
     * thread may make such calls.
     */
    public static void refuse(String call) {
        var world = World.current();
        if (world != null && isCalledByActorOrTask(world)) {
            var violation = world.violation("an actor or task used the real network or started a process with " + call
                    + ": the result and its timing would be nondeterministic."
                    + " Replace the client with a fake, or use akka.io.Tcp or java.nio.channels.SocketChannel, which are simulated, or mark the code"
                    + " @RealWorld, or exclude it with the agent option exclude=PACKAGE");
            if (world.mayWaitForever()) {
                TimeHooks.giveWay(); // ends the step, because a library's I/O loop would catch the violation and retry
            }
            throw violation;
        }
    }

    private static boolean isCalledByActorOrTask(World world) {
        return world.isRunningThread() && world.isInTurn();
    }

    public static InputStream openStream(URL url) throws IOException {
        refuseRemote(url);
        return url.openStream();
    }

    public static URLConnection openConnection(URL url) throws IOException {
        refuseRemote(url);
        return url.openConnection();
    }

    /** Rejects URLs that have a host. File and jar URLs are allowed. */
    private static void refuseRemote(URL url) {
        var host = url.getHost();
        if (host != null && !host.isEmpty()) {
            refuse("java.net.URL to " + host);
        }
    }

    public static InetAddress getByName(String name) throws UnknownHostException {
        var world = World.current();
        return world == null ? InetAddress.getByName(name) : world.resolve(name);
    }

    public static InetAddress[] getAllByName(String name) throws UnknownHostException {
        return World.current() == null ? InetAddress.getAllByName(name) : new InetAddress[] {getByName(name)};
    }

    public static InetAddress getLocalHost() throws UnknownHostException {
        var world = World.current();
        return world == null
                ? InetAddress.getLocalHost()
                : getByName(world.process().host());
    }
}
