package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COMPLETABLE_FUTURE;
import static io.ringsim.agent.TypeNames.COMPLETION_STAGE;
import static io.ringsim.agent.TypeNames.COUNTER_HOOKS;
import static io.ringsim.agent.TypeNames.EXECUTOR;
import static io.ringsim.agent.TypeNames.HOOKS;
import static io.ringsim.agent.TypeNames.SOCKET_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rules that map JDK, Scala and Akka calls to hooks. A hook is a static method of the simulation runtime that takes
 * the receiver, if any, as its first argument. {@link #findHook} is called for every call site of every instrumented class.
 */
public final class Rules {
    private static final String REFLECTED_METHOD = "java/lang/reflect/Method";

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

    /** The base type of the tasks of {@code CoordinatedShutdown}. See {@link #needsFixedHash}. */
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

    /** The hook for a call. */
    record Target(String owner, String name, String descriptor, Role role) {
        Target(String owner, String name, String descriptor) {
            this(owner, name, descriptor, Role.REPLACEMENT);
        }
    }

    /** What a hook does to its call. */
    enum Role {
        /** The hook is called instead. */
        REPLACEMENT,
        /** The hook converts the last argument, or adds one if it has no parameter. The matching overload is called. */
        LAST_ARGUMENT,
        /** The call stays, and its result or new object passes through the hook. */
        RESULT
    }

    private Rules() {}

    static {
        TimeRules.addTo(CALLS);
        ThreadRules.addTo(CALLS);
        addSocketRules(CALLS);
        addTemporaryFileRules(CALLS);
        // These types have calls that need a check or an additional argument, even if no hook replaces them.
        FORBIDDEN.forEach(call -> CALLS.markForInspection(call.substring(0, call.indexOf('.'))));
        CALLS.markForInspection(COMPLETION_STAGE);
        CALLS.markForInspection(REFLECTED_METHOD);
    }

    private static void addSocketRules(RedirectedCalls calls) {
        String channels = "java/nio/channels/";
        for (String type : new String[] {"SocketChannel", "ServerSocketChannel"}) {
            String hook = Character.toLowerCase(type.charAt(0)) + type.substring(1);
            calls.addStaticAs(SOCKET_HOOKS, channels + type, "open", "()L" + channels + type + ";", hook);
        }
        calls.addVirtual(SOCKET_HOOKS, "java/net/URL", "openStream", "()Ljava/io/InputStream;");
        calls.addVirtual(SOCKET_HOOKS, "java/net/URL", "openConnection", "()Ljava/net/URLConnection;");
        String address = "java/net/InetAddress";
        calls.addStatic(SOCKET_HOOKS, address, "getByName", "(Ljava/lang/String;)L" + address + ";");
        calls.addStatic(SOCKET_HOOKS, address, "getAllByName", "(Ljava/lang/String;)[L" + address + ";");
        calls.addStatic(SOCKET_HOOKS, address, "getLocalHost", "()L" + address + ";");
    }

    private static void addTemporaryFileRules(RedirectedCalls calls) {
        String files = "java/nio/file/Files";
        String directoryAndPrefix = "(Ljava/nio/file/Path;Ljava/lang/String;";
        String attributesAndResult = "[Ljava/nio/file/attribute/FileAttribute;)Ljava/nio/file/Path;";
        calls.addStatic(
                TypeNames.FILE_HOOKS,
                files,
                "createTempFile",
                directoryAndPrefix + "Ljava/lang/String;" + attributesAndResult);
        calls.addStatic(TypeNames.FILE_HOOKS, files, "createTempDirectory", directoryAndPrefix + attributesAndResult);
    }

    /** Returns the hook for a call, or null if the call is not redirected. */
    static @Nullable Target findHook(String owner, String name, String descriptor) {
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
        boolean isJdkOrScalaType = type.startsWith("java/") || type.startsWith("scala/");
        boolean isArray = type.startsWith("[");
        if (isJdkOrScalaType || isArray) {
            return false;
        }
        boolean isParallelStream = name.equals("parallelStream") && descriptor.equals("()Ljava/util/stream/Stream;");
        return isParallelStream || CALLS.isInheritable(name, descriptor);
    }

    static boolean isReflectiveCall(String owner, String name) {
        return owner.equals(REFLECTED_METHOD) && name.equals("invoke");
    }

    /** Returns the hook for an increment of one of Akka's JVM-wide name counters, or null for any other call. */
    static @Nullable Target counterHook(String className, String owner, String name, String descriptor) {
        if (!hasGlobalCounter(className) || !owner.startsWith("java/util/concurrent/atomic/Atomic")) {
            return null;
        }
        boolean isIncrement = name.equals("getAndIncrement") || name.equals("incrementAndGet");
        return isIncrement ? new Target(COUNTER_HOOKS, name, RedirectedCalls.withReceiver(owner, descriptor)) : null;
    }

    /** Returns the hook for what may be an update of a {@code ConcurrentHashMap}, or null for any other call. */
    static @Nullable Target mapHook(String className, String owner, String name, String descriptor) {
        boolean isUpdate = switch (owner) {
            case "java/util/concurrent/ConcurrentHashMap", "java/util/concurrent/ConcurrentMap" ->
                MAP_UPDATES.contains(name);
            case "java/util/Map" -> MAP_UPDATES.contains(name) && name.startsWith("compute"); // rarely concurrent
            default -> false;
        };
        if (!isUpdate) {
            return null;
        }
        // RingSim's own mapping functions never block, and are on the hot path of ring simulations.
        boolean mayBlockInUpdate = guardsMonitorsOf(className) && !className.startsWith("io/ringsim/");
        return mayBlockInUpdate
                ? new Target(TypeNames.MAP_HOOKS, name, RedirectedCalls.withReceiver("java/util/Map", descriptor))
                : null;
    }

    static boolean hasGlobalCounter(String className) {
        return WITH_GLOBAL_COUNTER.contains(className);
    }

    /** Returns whether any method or constructor of this class may be redirected. */
    static boolean mayRedirect(String className) {
        return CALLS.isInspected(className)
                || replacement(className) != null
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
    static String superclassFor(String type) {
        // A subclass of Random gets a seed instead, because it may override the methods that WorldRandom relies on.
        var replacement = type.equals("java/util/Random") ? null : replacement(type);
        return replacement == null ? type : replacement;
    }

    static boolean isReplacedAsSuperclass(String type) {
        return !superclassFor(type).equals(type);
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
        boolean isFuture = owner.equals(COMPLETABLE_FUTURE) || owner.equals(COMPLETION_STAGE);
        boolean isAsyncMethod = isFuture && name.endsWith("Async");
        return isAsyncMethod && !descriptor.contains(EXECUTOR);
    }

    /** Returns the descriptor with an additional last parameter of type {@code Executor}. */
    static String withExecutor(String descriptor) {
        return descriptor.replace(")", EXECUTOR + ")");
    }

    /** Returns every call that a hook replaces, mapped to that static method. */
    public static Map<String, String> all() {
        return CALLS.hooksByCall();
    }

    /**
     * Returns whether the class needs a constant hash code, because its identity hash code would make runs differ between
     * JVMs. There are two such cases.
     *
     * <p>During a shutdown, Akka iterates over hash sets of the streams of a shared kill switch, the substreams of an
     * actor or a stage, the associations that Artery flushes, and the tasks of a shutdown phase. In a Scala set of more
     * than four elements, the hash codes decide the order. If all hash codes are equal, the insertion order decides.
     *
     * <p>The hash code of a Protobuf message includes the hash code of its descriptor. Akka Cluster writes its members in
     * the order of such hash codes and compresses them, so the size of a gossip message would differ between JVMs.
     */
    static boolean needsFixedHash(String className) {
        return WITH_FIXED_HASH.contains(className) || className.startsWith(SHUTDOWN_TASK + "$$anon$");
    }
}
