package io.ringsim.runtime.hooks;

import io.ringsim.runtime.MessageObserver;
import io.ringsim.runtime.RecordedStreams;
import io.ringsim.runtime.World;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls for the events of streams, supervision and remoting. Parameters are objects, because
 * those modules are optional. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class RecorderHooks {
    private RecorderHooks() {}

    public static void push(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.push(connection);
        }
    }

    public static void pull(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.upstream(connection, "pull");
        }
    }

    public static void cancel(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.upstream(connection, "cancel");
        }
    }

    public static void complete(Object connection) {
        fail(connection, null);
    }

    public static void fail(Object connection, @Nullable Object cause) {
        var streams = streams();
        if (streams != null) {
            streams.close(connection, cause);
        }
    }

    public static void asyncInput(Object stage, @Nullable Object event) {
        var streams = streams();
        if (streams != null) {
            streams.asyncInput(stage, event);
        }
    }

    public static void callback() {
        var recording = recording();
        if (recording != null) {
            recording.calledStream();
        }
    }

    public static void stopped(Object stage) {
        var streams = streams();
        if (streams != null) {
            streams.stopped(stage);
        }
    }

    public static void supervised(Object supervisor, Object cause) {
        var world = World.current();
        if (world != null && world.isRunningThread()) {
            world.onSupervised(supervisor, (Throwable) cause);
        }
    }

    public static void replied(@Nullable Object message) {
        var recording = recording();
        if (recording != null && message != null) {
            recording.replied(message);
        }
    }

    public static void outbound(Object recipient, @Nullable Object message) {
        var recording = recording();
        if (recording != null && message != null) {
            recording.remote().outbound((akka.actor.ActorRef) recipient, message);
        }
    }

    public static void encoded(Object frame, @Nullable Object envelope) {
        var recording = recording();
        if (recording != null && envelope != null) {
            recording.remote().encoded(frame, envelope);
        }
    }

    public static void decoded(Object envelope) {
        var recording = recording();
        if (recording != null) {
            recording.remote().decoded(envelope);
        }
    }

    public static void inbound(Object envelope) {
        var recording = recording();
        if (recording != null) {
            recording.remote().inbound(envelope);
        }
    }

    private static @Nullable RecordedStreams streams() {
        var recording = recording();
        return recording == null ? null : recording.streams();
    }

    private static @Nullable MessageObserver recording() {
        return MessageObserver.current();
    }
}
