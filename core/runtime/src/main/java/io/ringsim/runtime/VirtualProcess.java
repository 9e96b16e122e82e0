package io.ringsim.runtime;

import akka.actor.ActorPath;
import io.ringsim.runtime.socket.SocketOwner;
import io.ringsim.runtime.socket.VirtualSocketChannel;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The simulated operating system process of one actor system. While it is paused, its turns and timers are deferred;
 * after a crash they are dropped.
 */
@API(status = API.Status.INTERNAL)
public final class VirtualProcess implements SocketOwner {
    private enum State {
        RUNNING,
        PAUSED,
        CRASHED
    }

    /** The first write of a process to a real file, with the code that made it. */
    private record RealWrite(String file, String code) {}

    /** The code locations for which a warning was printed. Without this set, every seed would repeat the warning. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    final Set<ActorPath> excusedActors = new LinkedHashSet<>(); // those that an injected fault has stopped

    private final String host;
    private final String name;
    private final int generation;
    private final Map<Object, Runnable> deferredActions = new LinkedHashMap<>();
    private final Set<VirtualSocketChannel> sockets = new LinkedHashSet<>();
    private final Set<VirtualDevice> devices = new LinkedHashSet<>();
    private @Nullable VirtualProcess successor;
    private @Nullable RealWrite realWrite;
    private State state = State.RUNNING;

    /**
     * Creates a running process.
     *
     * @param host the address of its host
     * @param name its name in the trace
     * @param generation the number of earlier processes with the same name
     */
    VirtualProcess(String host, String name, int generation) {
        this.host = host;
        this.name = name;
        this.generation = generation;
    }

    @Override
    public String host() {
        return host;
    }

    public String name() {
        return name;
    }

    int generation() {
        return generation;
    }

    /** Returns the latest incarnation of this process. */
    VirtualProcess current() {
        var latest = this;
        while (latest.successor != null) {
            latest = latest.successor;
        }
        return latest;
    }

    void setSuccessor(VirtualProcess next) {
        successor = next;
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    @Override
    public boolean hasCrashed() {
        return state == State.CRASHED;
    }

    /**
     * Defers an action until the paused process resumes, at most once per key. Drops the action if the process has
     * crashed.
     */
    void defer(Object key, Runnable action) {
        if (state == State.PAUSED) {
            deferredActions.putIfAbsent(key, action);
        }
    }

    void pause() {
        if (state == State.RUNNING) {
            state = State.PAUSED;
        }
    }

    /**
     * Resumes the process and runs the deferred actions in order. A periodic timer that was due several times fires
     * once.
     */
    void resume() {
        if (state == State.PAUSED) {
            state = State.RUNNING;
            var actions = List.copyOf(deferredActions.values());
            deferredActions.clear();
            actions.forEach(Runnable::run);
        }
    }

    void crash() {
        state = State.CRASHED;
        deferredActions.clear();
    }

    public boolean hasWrittenRealFile() {
        return realWrite != null;
    }

    /** Notes a write to a real file, for {@link #warnOfRealWrite}. */
    public void onRealWrite(String file, String code) {
        realWrite = new RealWrite(file, code);
    }

    /** Warns that the crash of this process has no effect on the real files that it has written. */
    void warnOfRealWrite() {
        var write = realWrite;
        if (write != null && WARNED.add(write.code)) {
            System.err.println("RingSim: warning: " + name + " has crashed after it wrote to the real file "
                    + write.file + " at " + write.code + ". A simulated crash loses nothing in a real file, so a"
                    + " missing fsync goes unnoticed. Give the system a Path from simulation.directory(name), or"
                    + " annotate that code with @RealWorld.");
        }
    }

    @Override
    public void onOpened(VirtualSocketChannel socket) {
        sockets.add(socket);
    }

    @Override
    public void onClosed(VirtualSocketChannel socket) {
        sockets.remove(socket);
    }

    /** Returns the process's open connections. */
    Set<VirtualSocketChannel> sockets() {
        return sockets;
    }

    /** Returns the devices of the host that the process has opened. */
    Set<VirtualDevice> devices() {
        return devices;
    }
}
