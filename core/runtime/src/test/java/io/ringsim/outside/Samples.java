package io.ringsim.outside;

import io.ringsim.outside.CallSites.Call;
import io.ringsim.runtime.hooks.CollectionHooks;
import io.ringsim.runtime.hooks.LockHooks;
import java.io.File;
import java.io.FileDescriptor;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.Proxy;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URL;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DrbgParameters;
import java.security.Provider;
import java.security.SecureRandomParameters;
import java.security.Security;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.chrono.Chronology;
import java.time.chrono.IsoChronology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TimerTask;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;
import scala.concurrent.Await$;
import scala.concurrent.Awaitable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContext$;
import scala.concurrent.Promise;

/**
 * The ordinary and extreme values of each parameter type. The first sample of a type is an ordinary one.
 *
 * <p>No sample names a valid port, a host that has to be looked up, a program, or a file outside the test's folder.
 */
// The samples include futures, obsolete types, and a URL without a host.
@SuppressWarnings({"FutureReturnValueIgnored", "JavaUtilDate", "JdkObsolete", "deprecation"})
final class Samples {
    /** The monitor that the calling thread holds. */
    static final Object HELD_MONITOR = new Object();

    /** Types whose real instances would use the network, or take long to create. */
    private static final String ONLY_MOCKED = "java.net.http.*|javax.net.ssl.*|.*AsynchronousChannelGroup";

    private static final List<String> HUGE = List.of(
            String.valueOf(Long.MAX_VALUE), Duration.ofSeconds(Long.MAX_VALUE).toString());

    private static final Sample NULL = new Sample("null", _ -> null);

    private final Map<Class<?>, List<Sample>> byType = new LinkedHashMap<>();

    interface Factory {
        Object create(Trial trial) throws Exception;
    }

    record Sample(String name, Factory factory) {
        /** Returns whether the sample, as a timeout, would never elapse. */
        boolean isHuge() {
            return HUGE.contains(name);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    Samples() throws NoSuchMethodException {
        addValues();
        addFunctions();
        addCollections();
        addQueues();
        addLocks();
        addFutures();
        addThreads();
        addRandomGenerators();
        addFilesAndAddresses();
    }

    /** Returns the samples for a parameter of a call site, including null and a mock where they apply. */
    List<Sample> of(Call call, int index) {
        var type = call.plain().getParameterTypes()[index];
        var samples = new ArrayList<>(restricted(call, index, type).orElseGet(() -> of(type)));
        if (samples.isEmpty()) {
            return samples;
        }
        boolean isOverridable = index == 0
                && call.hasReceiver()
                && !Modifier.isFinal(call.target().getModifiers());
        if (isOverridable && Mocks.canMock(type)) {
            samples.add(mock(type));
        }
        if (!type.isPrimitive()) {
            samples.add(NULL);
        }
        return samples;
    }

    /** Returns the samples for a port, a host, a costly size, a command or a file name, or else nothing. */
    private static Optional<List<Sample>> restricted(Call call, int index, Class<?> type) {
        var owner = call.owner().getName();
        if (owner.matches("javax?\\.net\\..*")) {
            if (type == int.class) {
                return Optional.of(constants(-1, Integer.MAX_VALUE, Integer.MIN_VALUE));
            }
            return type == String.class ? Optional.of(constants("127.0.0.1", "", "[::1")) : Optional.empty();
        }
        boolean growsWithArgument = call.owner() == BigInteger.class || call.owner() == AsynchronousChannelGroup.class;
        if (growsWithArgument && type == int.class) {
            return Optional.of(constants(2, 0, -1, Integer.MIN_VALUE));
        }
        if (call.owner() == Runtime.class && (type == String.class || type == String[].class)) {
            return Optional.of(constants(type == String.class ? new Object[] {""} : new Object[] {new String[0]}));
        }
        if (owner.startsWith("java.io.") && type == String.class) {
            var file = new Sample("a new file", trial -> trial.newPath().toString());
            return Optional.of(index == 0 ? List.of(file) : constants("rw", "r", "UTF-8"));
        }
        return Optional.empty();
    }

    private List<Sample> of(Class<?> type) {
        if (byType.containsKey(type)) {
            return byType.get(type);
        }
        boolean isFunction = type.getPackageName().equals("java.util.function") || type == Comparator.class;
        if (!type.isArray() && (isFunction || type.getName().matches(ONLY_MOCKED))) {
            return List.of(mock(type));
        }
        if (type.isEnum()) {
            return constants(type.getEnumConstants());
        }
        if (type.isArray()) {
            return arrays(type.componentType());
        }
        var ofSubtypes = byType.entrySet().stream()
                .filter(entry -> type.isAssignableFrom(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .limit(3)
                .toList();
        return ofSubtypes.isEmpty() ? defaultInstance(type) : ofSubtypes;
    }

    private List<Sample> arrays(Class<?> component) {
        var elements = of(component);
        if (elements.isEmpty()) {
            return elements;
        }
        var first = elements.getFirst();
        var arrays =
                new ArrayList<>(List.of(array(component, first), array(component), array(component, first, first)));
        if (!component.isPrimitive()) {
            arrays.add(array(component, first, NULL));
        }
        return arrays;
    }

    private static Sample array(Class<?> component, Sample... elements) {
        return new Sample(Arrays.toString(elements), trial -> {
            var array = Array.newInstance(component, elements.length);
            for (int i = 0; i < elements.length; i++) {
                Array.set(array, i, elements[i].factory.create(trial));
            }
            return array;
        });
    }

    /** Returns the instance from a constructor or static factory without parameters, if the type has one. */
    private static List<Sample> defaultInstance(Class<?> type) {
        var constructed = Stream.of(type.getConstructors())
                .filter(constructor -> constructor.getParameterCount() == 0)
                .filter(_ -> !Modifier.isAbstract(type.getModifiers()))
                .map(constructor -> new Sample("new", _ -> constructor.newInstance()));
        var returned = Stream.of(type.getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers()) && method.getParameterCount() == 0)
                .filter(method -> method.getReturnType() == type)
                .sorted(Comparator.comparing(Method::getName))
                .map(method -> new Sample(method.getName(), _ -> method.invoke(null)));
        return Stream.concat(constructed, returned).limit(1).toList();
    }

    private static Sample mock(Class<?> type) {
        return new Sample("mock", _ -> Mocks.of(type));
    }

    private static List<Sample> constants(Object... values) {
        return Stream.of(values)
                .map(value -> new Sample(String.valueOf(value), _ -> value))
                .toList();
    }

    private void addAll(Class<?> type, Object... values) {
        byType.computeIfAbsent(type, _ -> new ArrayList<>()).addAll(constants(values));
    }

    private void add(Class<?> type, String name, Factory factory) {
        byType.computeIfAbsent(type, _ -> new ArrayList<>()).add(new Sample(name, factory));
    }

    private <T> void addFunction(Class<T> type, T function) {
        add(type, "function", _ -> function);
    }

    private void addValues() throws NoSuchMethodException {
        addAll(boolean.class, false, true);
        addAll(byte.class, (byte) 1);
        addAll(int.class, 1, 0, -1, Integer.MAX_VALUE, Integer.MIN_VALUE);
        addAll(long.class, 1L, 0L, -1L, Long.MAX_VALUE, Long.MIN_VALUE);
        addAll(float.class, 1f, 0f, -1f, Float.MAX_VALUE, Float.NaN);
        addAll(double.class, 1.0, 0.0, -1.0, Double.MAX_VALUE, Double.NaN);
        addAll(String.class, "SHA1PRNG", "DRBG", "L64X128MixRandom", "SUN", "");
        addAll(Object.class, "a", "b");
        add(Object.class, "a held monitor", _ -> HELD_MONITOR);
        addAll(TimeUnit.class, TimeUnit.NANOSECONDS, TimeUnit.MILLISECONDS);
        addAll(Duration.class, Duration.ofNanos(1), Duration.ZERO, Duration.ofMillis(-5));
        addAll(Duration.class, Duration.ofSeconds(Long.MAX_VALUE), Duration.ofSeconds(Long.MIN_VALUE));
        addAll(ZoneId.class, ZoneId.of("Asia/Tokyo"), ZoneOffset.UTC, ZoneOffset.MIN);
        addAll(Clock.class, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        addAll(Chronology.class, IsoChronology.INSTANCE);
        Chronology.getAvailableChronologies().stream()
                .sorted()
                .forEach(chronology -> addAll(chronology.getClass(), chronology));
        add(RuntimeMXBean.class, "this JVM", _ -> ManagementFactory.getRuntimeMXBean());
        addAll(Instant.class, Instant.EPOCH, Instant.MAX, Instant.MIN);
        addAll(Locale.class, Locale.ROOT);
        add(TimeZone.class, "UTC", _ -> TimeZone.getTimeZone(ZoneOffset.UTC));
        addAll(Date.class, new Date(0), new Date(-1), new Date(Long.MAX_VALUE));
        addAll(Method.class, Executors.class.getMethod("newCachedThreadPool"), Object.class.getMethod("toString"));
        addAll(Method.class, Thread.class.getMethod("currentThread"));
    }

    private void addFunctions() {
        addFunction(Runnable.class, () -> {});
        addFunction(Callable.class, () -> "called");
        addFunction(Callable.class, Samples::fail);
        addFunction(Supplier.class, () -> "supplied");
        addFunction(Supplier.class, Samples::fail);
        addFunction(Supplier.class, Spliterators::emptyIntSpliterator);
        addFunction(Function.class, value -> value);
        addFunction(Function.class, _ -> fail());
        addFunction(BiFunction.class, (first, _) -> first);
        addFunction(BinaryOperator.class, (first, _) -> first);
        addFunction(IntFunction.class, Object[]::new);
        addFunction(Consumer.class, _ -> {});
        addFunction(BiConsumer.class, (_, _) -> {});
        addFunction(Predicate.class, _ -> true);
        addFunction(BiPredicate.class, (_, _) -> false);
        addFunction(Executable.class, () -> {});
        addFunction(Executable.class, Samples::fail);
        addFunction(ThrowingSupplier.class, () -> "supplied");
        add(Flow.Subscriber.class, "mock", _ -> Mocks.of(Flow.Subscriber.class));
    }

    private static Object fail() {
        throw new ArithmeticException("the function failed");
    }

    private void addCollections() {
        add(List.class, "[1, 2, 3]", _ -> new ArrayList<>(List.of(1, 2, 3)));
        add(List.class, "immutable", _ -> List.of(1, 2));
        add(Collection.class, "[a, a]", _ -> List.of("a", "a"));
        add(Collection.class, "[]", _ -> List.of());
        add(Collection.class, "[null]", _ -> Collections.singleton(null));
        add(Collection.class, "callables", _ -> List.<Callable<String>>of(() -> "called"));
        add(Collection.class, "tasks", _ -> List.of(ForkJoinTask.adapt(() -> "called")));
        add(Collection.class, "Set.of", trial -> trial.isRewritten ? CollectionHooks.set("a") : Set.of("a"));
        addAll(Set.class, Set.of(StandardOpenOption.WRITE), Set.of(), Collections.singleton(null));
        add(LinkedList.class, "empty", _ -> new LinkedList<>());
        add(TreeSet.class, "empty", _ -> new TreeSet<>());
        add(EnumSet.class, "empty", _ -> EnumSet.noneOf(TimeUnit.class));
        add(ConcurrentHashMap.KeySetView.class, "empty", _ -> ConcurrentHashMap.newKeySet());
        add(ConcurrentHashMap.class, "{a=b}", _ -> new ConcurrentHashMap<>(Map.of("a", "b")));
        add(Map.class, "concurrent", _ -> new ConcurrentHashMap<>(Map.of("a", "b")));
        add(Map.class, "{a=null}", _ -> new HashMap<>(Collections.singletonMap("a", null)));
        add(Map.class, "Map.of", trial -> trial.isRewritten ? CollectionHooks.map("a", "b") : Map.of("a", "b"));
        addAll(Map.Entry.class, Map.entry("a", "b"));
        add(Spliterator.class, "[a]", _ -> List.of("a").spliterator());
        add(Spliterator.OfInt.class, "[1]", _ -> IntStream.of(1).spliterator());
        add(Spliterator.OfLong.class, "[1]", _ -> LongStream.of(1).spliterator());
        add(Spliterator.OfDouble.class, "[1]", _ -> DoubleStream.of(1).spliterator());
        add(Stream.class, "[a]", _ -> Stream.of("a"));
        add(IntStream.class, "[1]", _ -> IntStream.of(1));
        add(LongStream.class, "[1]", _ -> LongStream.of(1));
        add(DoubleStream.class, "[1]", _ -> DoubleStream.of(1));
    }

    private void addQueues() {
        add(LinkedBlockingDeque.class, "empty", _ -> new LinkedBlockingDeque<>());
        add(LinkedBlockingDeque.class, "full", _ -> fill(new LinkedBlockingDeque<>(2)));
        add(LinkedBlockingQueue.class, "empty", _ -> new LinkedBlockingQueue<>());
        add(LinkedBlockingQueue.class, "full", _ -> fill(new LinkedBlockingQueue<>(2)));
        add(ArrayBlockingQueue.class, "empty", _ -> new ArrayBlockingQueue<>(2));
        add(ArrayBlockingQueue.class, "full", _ -> fill(new ArrayBlockingQueue<>(2)));
        add(PriorityBlockingQueue.class, "filled", _ -> fill(new PriorityBlockingQueue<>()));
        add(LinkedTransferQueue.class, "filled", _ -> fill(new LinkedTransferQueue<>()));
    }

    private static Queue<String> fill(Queue<String> queue) {
        queue.addAll(List.of("first", "last"));
        return queue;
    }

    private void addLocks() {
        add(ReentrantLock.class, "free", trial -> trial.lock);
        add(ReentrantLock.class, "held", trial -> hold(trial.lock));
        add(ReentrantReadWriteLock.ReadLock.class, "free", _ -> new ReentrantReadWriteLock().readLock());
        add(ReentrantReadWriteLock.WriteLock.class, "held", _ -> hold(new ReentrantReadWriteLock().writeLock()));
        add(Lock.class, "free", _ -> new ReentrantLock());
        add(Lock.class, "taken", trial -> takenLock(trial).asWriteLock());
        add(StampedLock.class, "free", _ -> new StampedLock());
        add(StampedLock.class, "taken", Samples::takenLock);
        add(
                Condition.class,
                "of the lock",
                trial -> trial.isRewritten ? LockHooks.newCondition(trial.lock) : trial.lock.newCondition());
        add(AbstractQueuedSynchronizer.class, "open for 1", _ -> new Gate());
        add(AbstractQueuedLongSynchronizer.class, "open for 1", _ -> new LongGate());
        add(CountDownLatch.class, "open", _ -> new CountDownLatch(0));
        add(CountDownLatch.class, "closed", _ -> new CountDownLatch(1));
        add(Semaphore.class, "one permit", trial -> semaphore(trial, 1));
        add(Semaphore.class, "no permit", trial -> semaphore(trial, 0));
        add(Phaser.class, "one party", trial -> phaser(trial, 1));
        add(Phaser.class, "two parties", trial -> phaser(trial, 2));
    }

    @SuppressWarnings("LockNotBeforeTry") // the lock is discarded after the call
    private static Lock hold(Lock lock) {
        lock.lock();
        return lock;
    }

    private static StampedLock takenLock(Trial trial) {
        var lock = new StampedLock();
        var _ = lock.writeLock();
        return trial.releasedBy(lock, lock::tryUnlockWrite);
    }

    private static Semaphore semaphore(Trial trial, int permits) {
        var semaphore = new Semaphore(permits);
        return trial.releasedBy(semaphore, () -> semaphore.release(Integer.MAX_VALUE - semaphore.availablePermits()));
    }

    private static Phaser phaser(Trial trial, int parties) {
        var phaser = new Phaser(parties);
        return trial.releasedBy(phaser, phaser::forceTermination);
    }

    private void addFutures() {
        add(CompletableFuture.class, "completed", _ -> CompletableFuture.completedFuture("done"));
        add(CompletableFuture.class, "failed", _ -> CompletableFuture.failedFuture(new ArithmeticException()));
        add(CompletableFuture.class, "pending", trial -> pending(trial, new CompletableFuture<>()));
        add(FutureTask.class, "pending", _ -> new FutureTask<>(() -> "done"));
        add(RunnableScheduledFuture.class, "completed", _ -> {
            try (var pool = new ScheduledThreadPoolExecutor(1)) {
                return pool.schedule(() -> "done", 0, TimeUnit.SECONDS);
            }
        });
        add(RecursiveTask.class, "new", trial -> pending(trial, new Answer()));
        add(RecursiveTask.class, "completed", _ -> invoked(new Answer()));
        add(RecursiveAction.class, "failing", trial -> pending(trial, new Failing()));
        add(RecursiveAction.class, "failed", _ -> invoked(new Failing()));
        add(CountedCompleter.class, "new", trial -> pending(trial, new Completer()));
        add(Awaitable.class, "completed", _ -> Promise.successful("done").future());
        add(Awaitable.class, "pending", _ -> Promise.apply().future());
        addAll(
                scala.concurrent.duration.Duration.class,
                scala.concurrent.duration.Duration.Zero(),
                scala.concurrent.duration.Duration.Inf(),
                scala.concurrent.duration.Duration.MinusInf(),
                scala.concurrent.duration.Duration.Undefined());
        addAll(Await$.class, Await$.MODULE$);
        addAll(ExecutionContext$.class, ExecutionContext$.MODULE$);
        addAll(ExecutionContext.Implicits$.class, ExecutionContext.Implicits$.MODULE$);
    }

    private static Future<?> pending(Trial trial, Future<?> future) {
        return trial.releasedBy(future, () -> future.cancel(/* mayInterruptIfRunning= */ false));
    }

    private static ForkJoinTask<?> invoked(ForkJoinTask<?> task) {
        task.quietlyInvoke();
        return task;
    }

    private void addThreads() {
        add(Thread.class, "new", _ -> new Thread(() -> {}, "new"));
        add(Thread.class, "ended", _ -> {
            var thread = Thread.ofVirtual().start(() -> {});
            thread.join();
            return thread;
        });
        add(Thread.class, "current", _ -> Thread.currentThread());
        add(
                Thread.Builder.OfPlatform.class,
                "platform",
                _ -> Thread.ofPlatform().name("built"));
        add(Thread.Builder.OfVirtual.class, "virtual", _ -> Thread.ofVirtual());
        addFunction(Thread.UncaughtExceptionHandler.class, (_, _) -> {});
        addFunction(ThreadFactory.class, Thread.ofPlatform().daemon().factory());
        addFunction(Executor.class, Runnable::run);
        addFunction(RejectedExecutionHandler.class, new ThreadPoolExecutor.DiscardPolicy());
        addFunction(ForkJoinPool.ForkJoinWorkerThreadFactory.class, ForkJoinPool.defaultForkJoinWorkerThreadFactory);
        add(ForkJoinPool.class, "new", _ -> new ForkJoinPool(1));
        add(
                ForkJoinWorkerThread.class,
                "new",
                _ -> ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(new ForkJoinPool(1)));
        add(ForkJoinPool.ManagedBlocker.class, "mock", _ -> Mocks.of(ForkJoinPool.ManagedBlocker.class));
        add(TimerTask.class, "new", _ -> new TimerTask() {
            @Override
            public void run() {}
        });
    }

    private void addRandomGenerators() {
        add(Random.class, "seeded", _ -> new Random(7));
        add(ThreadLocalRandom.class, "current", _ -> ThreadLocalRandom.current());
        add(SplittableRandom.class, "seeded", _ -> new SplittableRandom(7));
        addAll(Provider.class, Security.getProvider("SUN"));
        addAll(SecureRandomParameters.class, DrbgParameters.instantiation(128, DrbgParameters.Capability.NONE, null));
    }

    private void addFilesAndAddresses() {
        add(Path.class, "a file", trial -> Files.writeString(trial.newPath(), "text"));
        add(Path.class, "a new file", Trial::newPath);
        add(Path.class, "a folder", trial -> Files.createTempDirectory(trial.folder(), "folder"));
        add(File.class, "a new file", trial -> trial.newPath().toFile());
        addAll(FileDescriptor.class, new FileDescriptor());
        addAll(OpenOption.class, StandardOpenOption.WRITE);
        addAll(CopyOption.class, StandardCopyOption.REPLACE_EXISTING);
        add(
                FileAttribute.class,
                "all permissions",
                _ -> PosixFilePermissions.asFileAttribute(Set.of(PosixFilePermission.values())));
        addAll(Charset.class, StandardCharsets.UTF_8);
        add(InputStream.class, "empty", _ -> InputStream.nullInputStream());
        add(OutputStream.class, "discarding", _ -> OutputStream.nullOutputStream());
        add(Writer.class, "discarding", _ -> Writer.nullWriter());
        add(
                URL.class,
                "a file",
                trial -> Files.writeString(trial.newPath(), "text").toUri().toURL());
        add(
                URL.class,
                "without a host",
                trial -> new URL("file", null, trial.newPath().toString()));
        add(WatchService.class, "new", _ -> FileSystems.getDefault().newWatchService());
        add(ProcessBuilder.class, "no command", _ -> new ProcessBuilder());
        addAll(InetAddress.class, InetAddress.getLoopbackAddress());
        addAll(SocketAddress.class, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        addAll(ProtocolFamily.class, StandardProtocolFamily.INET);
        addAll(Proxy.class, Proxy.NO_PROXY);
    }

    private static final class Gate extends AbstractQueuedSynchronizer {
        @Override
        protected boolean tryAcquire(int key) {
            return key == 1;
        }

        @Override
        protected int tryAcquireShared(int key) {
            return key == 1 ? 0 : -1;
        }
    }

    private static final class LongGate extends AbstractQueuedLongSynchronizer {
        @Override
        protected boolean tryAcquire(long key) {
            return key == 1;
        }

        @Override
        protected long tryAcquireShared(long key) {
            return key == 1 ? 0 : -1;
        }
    }

    private static final class Answer extends RecursiveTask<String> {
        @Override
        protected String compute() {
            return "computed";
        }
    }

    private static final class Failing extends RecursiveAction {
        @Override
        protected void compute() {
            fail();
        }
    }

    private static final class Completer extends CountedCompleter<String> {
        @Override
        public void compute() {
            tryComplete();
        }
    }
}
