package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COMPLETABLE_FUTURE;
import static io.ringsim.agent.TypeNames.COMPLETION_STAGE;
import static io.ringsim.agent.TypeNames.COUNTER_HOOKS;
import static io.ringsim.agent.TypeNames.EXECUTOR;
import static io.ringsim.agent.TypeNames.HOOKS;
import static io.ringsim.agent.TypeNames.RANDOM_HOOKS;
import static io.ringsim.agent.TypeNames.SOCKET_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;
import static io.ringsim.agent.TypeNames.TIME_HOOKS;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rules that map JDK, Scala and Akka calls to hooks. A hook is a static method of the simulation runtime that takes
 * the receiver, if any, as its first argument. {@link #find} is called for every call site of every instrumented class.
 */
public final class Rules {
    private static final String METHOD = "java/lang/reflect/Method";

    /** Akka classes that generate actor names from a JVM-wide counter. */
    static final List<String> WITH_GLOBAL_COUNTER = List.of(
            "akka/actor/testkit/typed/internal/TestProbeImpl",
            "akka/actor/testkit/typed/scaladsl/ActorTestKit$",
            "akka/testkit/TestActorRef$",
            "akka/testkit/TestKitBase",
            "akka/stream/impl/SeqActorNameImpl",
            "akka/event/EventStreamUnsubscriber$",
            "akka/event/ActorClassificationUnsubscriber$",
            "akka/remote/artery/FlushBeforeDeathWatchNotification$");

    static final String SHUTDOWN_TASK = "akka/actor/CoordinatedShutdown$tasks$TaskDefinition";

    /** See {@link #needsFixedHash}. */
    static final List<String> WITH_FIXED_HASH = List.of(
            "akka/stream/TerminationSignal$Listener",
            "akka/stream/impl/fusing/GraphInterpreterShell",
            "akka/stream/stage/GraphStageLogic$SubSinkInlet",
            "akka/stream/stage/GraphStageLogic$SubSourceOutlet",
            "akka/remote/artery/Association",
            "akka/protobufv3/internal/Descriptors$Descriptor");

    /** Calls that use the real network or start a process, which simulated actors and tasks must not do. */
    private static final List<String> FORBIDDEN = List.of(
            "java/net/Socket.<init>",
            "java/net/ServerSocket.<init>",
            "java/net/DatagramSocket.<init>",
            "java/net/MulticastSocket.<init>",
            "java/net/http/HttpClient.send",
            "java/net/http/HttpClient.sendAsync",
            "java/nio/channels/AsynchronousServerSocketChannel.open",
            "java/nio/channels/AsynchronousSocketChannel.open",
            "java/nio/channels/DatagramChannel.open",
            "java/nio/channels/Selector.open",
            "java/nio/channels/Selector.select",
            "java/nio/channels/spi/SelectorProvider.openSelector",
            "java/nio/channels/spi/SelectorProvider.openSocketChannel",
            "java/nio/channels/spi/SelectorProvider.openServerSocketChannel",
            "io/netty/channel/epoll/Native.epollWait",
            "io/netty/channel/kqueue/Native.keventWait",
            "javax/net/SocketFactory.createSocket",
            "javax/net/ssl/SSLSocketFactory.createSocket",
            "java/lang/ProcessBuilder.start",
            "java/lang/Runtime.exec");

    private static final List<String> MAP_UPDATES = List.of(
            "compute", "computeIfAbsent", "computeIfPresent", "merge", "put", "putIfAbsent", "remove", "replace");

    private static final RedirectedCalls CALLS = new RedirectedCalls();

    /** The hook that replaces a call. */
    record Target(String owner, String name, String descriptor) {}

    private Rules() {}

    static {
        TimeRules.addTo(CALLS);
        ThreadRules.addTo(CALLS);
        sockets(CALLS);
        temporaryFiles(CALLS);
        FORBIDDEN.forEach(call -> CALLS.inspect(call.substring(0, call.indexOf('.'))));
        CALLS.inspect(COMPLETION_STAGE);
        CALLS.inspect(METHOD);
    }

    private static void sockets(RedirectedCalls calls) {
        String channels = "java/nio/channels/";
        for (String type : new String[] {"SocketChannel", "ServerSocketChannel"}) {
            String hook = Character.toLowerCase(type.charAt(0)) + type.substring(1);
            calls.named(SOCKET_HOOKS, channels + type, "open", "()L" + channels + type + ";", hook);
        }
        calls.inherited(SOCKET_HOOKS, "java/net/URL", "java/net/URL", "openStream()Ljava/io/InputStream;");
        calls.inherited(SOCKET_HOOKS, "java/net/URL", "java/net/URL", "openConnection()Ljava/net/URLConnection;");
        String address = "java/net/InetAddress";
        calls.statics(SOCKET_HOOKS, address, "getByName", "(Ljava/lang/String;)L" + address + ";");
        calls.statics(SOCKET_HOOKS, address, "getAllByName", "(Ljava/lang/String;)[L" + address + ";");
        calls.statics(SOCKET_HOOKS, address, "getLocalHost", "()L" + address + ";");
    }

    private static void temporaryFiles(RedirectedCalls calls) {
        String files = "java/nio/file/Files";
        String first = "(Ljava/nio/file/Path;Ljava/lang/String;";
        String last = "[Ljava/nio/file/attribute/FileAttribute;)Ljava/nio/file/Path;";
        calls.statics(TypeNames.FILE_HOOKS, files, "createTempFile", first + "Ljava/lang/String;" + last);
        calls.statics(TypeNames.FILE_HOOKS, files, "createTempDirectory", first + last);
    }

    /** Returns the hook for a call, or null if the call is not redirected. */
    static @Nullable Target find(String owner, String name, String descriptor) {
        if (name.equals("parallelStream") && owner.startsWith("java/util/")) {
            return new Target(THREAD_HOOKS, name, "(Ljava/util/Collection;)Ljava/util/stream/Stream;");
        }
        return CALLS.find(owner, name, descriptor);
    }

    /**
     * Returns whether the class's monitors are instrumented. Akka and Scala are exempt, because they do not block while
     * holding a monitor.
     */
    static boolean guardsMonitorsOf(String className) {
        return !className.startsWith("akka/") && !className.startsWith("scala/");
    }

    /** Returns whether the type may inherit a redirected method with this signature from the JDK. */
    static boolean mayBeInherited(String type, String name, String descriptor) {
        return !type.startsWith("java/")
                && !type.startsWith("[")
                && !type.startsWith("scala/")
                && (CALLS.isInheritable(name, descriptor)
                        || (name.equals("parallelStream") && descriptor.equals("()Ljava/util/stream/Stream;")));
    }

    static boolean isReflectiveCall(String owner, String name) {
        return owner.equals(METHOD) && name.equals("invoke");
    }

    /** Returns the error message for a call that would stall or leave a simulation, or null for any other call. */
    static @Nullable String unsupported(String owner, String name) {
        if (!owner.startsWith(TypeNames.CONCURRENT)) {
            return null;
        }
        var call = owner.substring(TypeNames.CONCURRENT.length()) + "." + name;
        return switch (call) {
            case "TransferQueue.transfer",
                    "TransferQueue.tryTransfer",
                    "LinkedTransferQueue.transfer",
                    "LinkedTransferQueue.tryTransfer" -> call + " is not simulated: use put, or a SynchronousQueue";
            case "ForkJoinPool.lazySubmit",
                    "ForkJoinPool.externalSubmit",
                    "ForkJoinPool.submitWithTimeout",
                    "ForkJoinPool.invokeAllUninterruptibly" -> call + " is not simulated: use submit or invokeAll";
            case "StructuredTaskScope.open" ->
                call + " is not simulated: use Executors.newVirtualThreadPerTaskExecutor";
            default -> null;
        };
    }

    /** Returns the hook for an increment of one of Akka's JVM-wide name counters, or null for any other call. */
    static @Nullable Target counterHook(String className, String owner, String name, String descriptor) {
        return WITH_GLOBAL_COUNTER.contains(className)
                        && owner.startsWith("java/util/concurrent/atomic/Atomic")
                        && (name.equals("getAndIncrement") || name.equals("incrementAndGet"))
                ? new Target(COUNTER_HOOKS, name, RedirectedCalls.receiver(owner, descriptor))
                : null;
    }

    /** Returns the hook for what may be an update of a {@code ConcurrentHashMap}, or null for any other call. */
    static @Nullable Target mapHook(String className, String owner, String name, String descriptor) {
        boolean isUpdate = switch (owner) {
            case "java/util/concurrent/ConcurrentHashMap", "java/util/concurrent/ConcurrentMap" ->
                MAP_UPDATES.contains(name);
            case "java/util/Map" -> MAP_UPDATES.contains(name) && name.startsWith("compute"); // rarely concurrent
            default -> false;
        };
        // RingSim's own mapping functions never block, and are on the hot path of ring simulations.
        return isUpdate && guardsMonitorsOf(className) && !className.startsWith("io/ringsim/")
                ? new Target(TypeNames.MAP_HOOKS, name, RedirectedCalls.receiver("java/util/Map", descriptor))
                : null;
    }

    static boolean hasGlobalCounter(String className) {
        return WITH_GLOBAL_COUNTER.contains(className);
    }

    /** Returns whether any method or constructor of this class may be redirected. */
    static boolean mayRedirect(String className) {
        return CALLS.isInspected(className)
                || replacement(className) != null
                || seed(className) != null
                || className.startsWith("java/util/"); // for Collection.parallelStream
    }

    /** Returns the simulation-aware subclass to instantiate in place of {@code type}, or null if there is none. */
    static @Nullable String replacement(String type) {
        return switch (type) {
            case "akka/actor/ActorSystemImpl" -> HOOKS + "WorldActorSystem";
            case "java/util/Timer" -> HOOKS + "WorldTimer";
            case "java/util/concurrent/ThreadPoolExecutor" -> HOOKS + "WorldThreadPool";
            case "java/util/concurrent/ScheduledThreadPoolExecutor" -> HOOKS + "WorldScheduledPool";
            case "java/util/concurrent/ForkJoinPool" -> HOOKS + "WorldForkJoinPool";
            case "java/util/concurrent/ExecutorCompletionService" -> HOOKS + "WorldCompletionService";
            case "java/util/concurrent/SubmissionPublisher" -> HOOKS + "WorldPublisher";
            case "java/util/concurrent/SynchronousQueue" -> HOOKS + "WorldSynchronousQueue";
            case "java/util/concurrent/CyclicBarrier" -> HOOKS + "WorldBarrier";
            case "java/util/Random" -> HOOKS + "WorldRandom";
            case "java/security/SecureRandom" -> HOOKS + "WorldSecureRandom";
            default -> null;
        };
    }

    /**
     * Returns the superclass that application subclasses of {@code type} get in its place, or {@code type} if it is not
     * replaced.
     */
    static String parent(String type) {
        var replacement =
                type.equals("java/util/Random") || type.equals("java/security/SecureRandom") ? null : replacement(type);
        return replacement == null ? type : replacement;
    }

    /**
     * Returns the hook that supplies the time or seed for a no-argument constructor that would read it from the system,
     * or null for other types.
     */
    static @Nullable Target seed(String type) {
        return switch (type) {
            case "java/util/Date" -> new Target(TIME_HOOKS, "currentTimeMillis", "()J");
            case "java/util/Random", "java/util/SplittableRandom" -> new Target(RANDOM_HOOKS, "seed", "()J");
            default -> null;
        };
    }

    /** Returns whether the method or constructor uses the real network or starts a process. */
    static boolean isForbidden(String owner, String name) {
        return CALLS.isInspected(owner) && FORBIDDEN.contains(owner + "." + name);
    }

    /**
     * Returns whether the call is an {@code …Async} method that uses the common pool and has an overload with an
     * executor.
     */
    static boolean needsExecutor(String owner, String name, String descriptor) {
        return name.endsWith("Async")
                && (owner.equals(COMPLETABLE_FUTURE) || owner.equals(COMPLETION_STAGE))
                && !descriptor.contains(EXECUTOR);
    }

    static String withExecutor(String descriptor) {
        return descriptor.replace(")", EXECUTOR + ")");
    }

    /** Returns every redirected call, mapped to the static method that replaces it. */
    public static Map<String, String> all() {
        return CALLS.all();
    }

    /**
     * Returns whether Akka iterates over a hash set of this class's instances when it shuts down: the streams of a shared
     * kill switch, the substreams of an actor or a stage, the associations that Artery flushes, and the tasks of a
     * shutdown phase. In a Scala set of more than four elements, their identity hash codes would decide the order. With
     * equal hash codes, the order of insertion does.
     *
     * <p>The hash code of a Protobuf message includes that of its descriptor. Akka Cluster writes its members in the order
     * of such hash codes and compresses them, so the size of a gossip message would differ between JVMs.
     */
    static boolean needsFixedHash(String className) {
        return WITH_FIXED_HASH.contains(className) || className.startsWith(SHUTDOWN_TASK + "$$anon$");
    }
}
