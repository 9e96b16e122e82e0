package io.ringsim.runtime.hooks;

import io.ringsim.runtime.MessageObserver;
import io.ringsim.runtime.RecordedStreams;
import io.ringsim.runtime.World;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls from inside Akka, to report events of streams, supervision, asks and remoting. The
 * parameters have the type {@code Object}, because Akka's stream and remoting modules are optional. A connection is a
 * {@code GraphInterpreter.Connection} between two stream stages. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class RecorderHooks {
    private RecorderHooks() {}

    public static void push(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.onPush(connection);
        }
    }

    public static void pull(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.onUpstreamSignal(connection, "pull");
        }
    }

    public static void cancel(Object connection) {
        var streams = streams();
        if (streams != null) {
            streams.onUpstreamSignal(connection, "cancel");
        }
    }

    public static void complete(Object connection) {
        fail(connection, null);
    }

    public static void fail(Object connection, @Nullable Object cause) {
        var streams = streams();
        if (streams != null) {
            streams.onClose(connection, cause);
        }
    }

    /** Called when a stream stage handles the event of an async callback. */
    public static void asyncInput(Object stage, @Nullable Object event) {
        var streams = streams();
        if (streams != null) {
            streams.onAsyncInput(stage, event);
        }
    }

    /** Called when code invokes an async callback of a stream stage, for example through a kill switch. */
    public static void callback() {
        var observer = observer();
        if (observer != null) {
            observer.onStreamCall();
        }
    }

    /** Called when the interpreter finalizes a stream stage. */
    public static void stopped(Object stage) {
        var streams = streams();
        if (streams != null) {
            streams.onStopped(stage);
        }
    }

    /** Called when a typed supervisor logs the failure of its actor. */
    public static void supervised(Object supervisor, Object cause) {
        var world = World.current();
        if (world != null && world.isRunningThread()) {
            world.onSupervised(supervisor, (Throwable) cause);
        }
    }

    /** Called when a message is sent to the temporary actor reference of an ask. */
    public static void replied(@Nullable Object message) {
        var observer = observer();
        if (observer != null && message != null) {
            observer.onReply(message);
        }
    }

    /** Called when a message is sent to a remote actor reference. */
    public static void outbound(Object recipient, @Nullable Object message) {
        var observer = observer();
        if (observer != null && message != null) {
            observer.remote().onOutbound((akka.actor.ActorRef) recipient, message);
        }
    }

    /** Called after Artery has written the header of an outbound frame. */
    public static void encoded(Object frame, @Nullable Object envelope) {
        var observer = observer();
        if (observer != null && envelope != null) {
            observer.remote().onEncoded(frame, envelope);
        }
    }

    /** Called when Artery stores the deserialized message in an inbound envelope. */
    public static void decoded(Object envelope) {
        var observer = observer();
        if (observer != null) {
            observer.remote().onDecoded(envelope);
        }
    }

    /** Called when Artery dispatches an inbound message to its recipient. */
    public static void inbound(Object envelope) {
        var observer = observer();
        if (observer != null) {
            observer.remote().onInbound(envelope);
        }
    }

    private static @Nullable RecordedStreams streams() {
        var observer = observer();
        return observer == null ? null : observer.streams();
    }

    private static @Nullable MessageObserver observer() {
        return MessageObserver.current();
    }
}
