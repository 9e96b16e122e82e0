package io.ringsim.outside;

import io.ringsim.outside.CallSites.Call;
import io.ringsim.outside.Samples.Sample;
import io.ringsim.runtime.hooks.FutureHooks;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Collector;
import java.util.stream.Gatherer;
import java.util.stream.Stream;
import scala.concurrent.ExecutionContext;

/** One execution of a call, on arguments that are created for it. Another thread ends the call if it blocks. */
final class Trial {
    private static final Pattern IDENTITY = Pattern.compile("(?<![\\w.$/])[\\w.$/]++@\\p{XDigit}+");

    /** The public types of the JDK that an object of a class is an instance of, except for skeletal implementations. */
    private static final ClassValue<Set<String>> VISIBLE_TYPES = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            var types = new TreeSet<String>();
            boolean isSkeletal = !type.isInterface() && Modifier.isAbstract(type.getModifiers());
            if (CallSites.isPublic(type) && type.getName().startsWith("java.") && !isSkeletal) {
                types.add(type.getSimpleName());
            }
            Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                    .forEach(parent -> types.addAll(get(parent)));
            return types;
        }
    };

    final boolean isRewritten;

    /** The lock to which the sample of a condition belongs. */
    final ReentrantLock lock = new ReentrantLock();

    private final Path folder;
    private final Duration grace;
    private final Thread thread = Thread.currentThread();
    private final List<Object> resources = new ArrayList<>();
    private final List<Runnable> releases = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();
    private Object result;

    // guarded by this
    private boolean isRunning;
    private long sinceNanos;
    private int interventions;

    /**
     * Creates a trial for the calling thread.
     *
     * @param grace how long the call may wait before it counts as blocked
     */
    Trial(boolean isRewritten, Path folder, Duration grace) {
        this.isRewritten = isRewritten;
        this.folder = folder;
        this.grace = grace;
    }

    /** Registers an action that ends an uninterruptible wait for a sample. */
    <T> T releasedBy(T sample, Runnable release) {
        releases.add(release);
        return sample;
    }

    /** Returns the path of a file that does not exist yet, and that is deleted after the call. */
    Path newPath() {
        files.add(folder.resolve("file" + files.size()));
        return files.getLast();
    }

    Path folder() {
        return folder;
    }

    /** Returns what the call returned, or null. */
    Object result() {
        return result;
    }

    Object[] create(List<Sample> samples) throws Exception {
        var arguments = new Object[samples.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = samples.get(i).factory().create(this);
            resources.add(arguments[i]);
        }
        return arguments;
    }

    Object invoke(Call call, Object[] arguments) throws ReflectiveOperationException {
        return (isRewritten ? call.rewritten() : call.plain()).invoke(null, arguments);
    }

    /** Makes the call, and describes its result or exception, its effect on the arguments, and whether it blocked. */
    String run(Call call, List<Sample> samples, boolean isInterrupted) throws Exception {
        var arguments = create(samples);
        LockSupport.unpark(thread);
        LockSupport.park(); // takes the permit that an earlier call may have left
        LockSupport.setCurrentBlocker(call);
        if (isInterrupted) {
            thread.interrupt();
        }

        String outcome;
        setRunning(true);
        try {
            result = invoke(call, arguments);
            resources.add(result);
            outcome = (Thread.interrupted() ? "stays interrupted, " : "") + "returns " + describeResult(arguments);
        } catch (InvocationTargetException failed) {
            outcome = (Thread.interrupted() ? "stays interrupted, " : "") + "throws " + describe(failed.getCause());
        } finally {
            setRunning(false);
            var _ = Thread.interrupted();
        }
        outcome = "blocks, ".repeat(interventions()) + outcome + ", leaves " + describe(arguments);
        if (call.owner() == LockSupport.class) {
            outcome += ", keeps the blocker: " + (LockSupport.getBlocker(thread) != null);
        }
        close();
        return IDENTITY.matcher(outcome).replaceAll("@");
    }

    private synchronized void setRunning(boolean running) {
        isRunning = running;
        sinceNanos = System.nanoTime();
    }

    private synchronized int interventions() {
        return Math.min(interventions, 2);
    }

    /** Interrupts the call if it is blocked. If it stays blocked, gives it what it waits for. */
    synchronized void endIfBlocked() {
        // A thread that waits in native code, as in Selector.select, counts as runnable.
        var limit = thread.getState() == Thread.State.RUNNABLE ? grace.plusMillis(50) : grace;
        if (!isRunning || System.nanoTime() - sinceNanos < limit.toNanos()) {
            return;
        }
        if (interventions > 0 && !releases.isEmpty()) {
            releases.forEach(Runnable::run);
            releases.clear();
            interventions = 2;
        }
        interventions = Math.max(interventions, 1);
        thread.interrupt();
        sinceNanos = System.nanoTime();
    }

    private String describeResult(Object[] arguments) {
        if (result == null) {
            return "null";
        }
        var types = new TreeSet<>(VISIBLE_TYPES.get(result.getClass()));
        // These stand-ins differ from the originals in types that the API does not promise.
        switch (result) {
            case InstantSource _ -> types.removeAll(Set.of("Comparable", "Constable"));
            case Condition _ -> types.remove("ConditionObject");
            case Executor _ when isGlobalContext(result) -> types.retainAll(Set.of("Executor"));
            case Collection<?> _
            when arguments.length == 1 && arguments[0] instanceof Map -> types.remove("Serializable");
            default -> {}
        }
        boolean isReceiver = arguments.length > 0 && isSame(arguments[0], result);
        return (isReceiver ? "its first argument " : "") + types + " " + use(result);
    }

    private static boolean isGlobalContext(Object executor) {
        return executor.equals(ExecutionContext.global()) || executor.equals(FutureHooks.global());
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object argument, Object result) {
        return argument == result && !(result instanceof Number);
    }

    /** Describes a result whose properties only show when it is used. */
    @SuppressWarnings("unchecked") // the samples accept any element
    private static String use(Object value) {
        try {
            return switch (value) {
                case Future<?> future -> "of " + describe(future.get());
                case BaseStream<?, ?> stream -> stream.isParallel() + " " + describeFirst(stream);
                case Collector<?, ?, ?> collector -> describeCollector((Collector<Object, ?, ?>) collector);
                case Gatherer<?, ?, ?> gatherer ->
                    describe(Stream.of("a", "b")
                            .gather((Gatherer<Object, ?, ?>) gatherer)
                            .toList());
                case Random random -> describeSeeded(random);
                case Thread started -> started.getName() + " " + started.isVirtual() + " " + started.isDaemon();
                default -> describe(value);
            };
        } catch (InterruptedException blocked) {
            return "pending";
        } catch (ExecutionException failed) {
            return "failed with " + describe(failed.getCause());
        } catch (RuntimeException failed) {
            return "failed with " + describe(failed);
        }
    }

    private static String describeFirst(BaseStream<?, ?> stream) {
        var elements = stream.sequential().iterator();
        return elements.hasNext() ? describe(elements.next()) : "empty";
    }

    private static String describeSeeded(Random random) {
        random.setSeed(42);
        return describe(random) + " " + random.nextLong();
    }

    private static String describeCollector(Collector<Object, ?, ?> collector) {
        var outcomes = new ArrayList<String>();
        for (var elements : List.of(List.of("a", "b"), List.of("a", "a"), Arrays.asList("a", null))) {
            try {
                outcomes.add(describe(elements.stream().collect(collector)));
            } catch (RuntimeException failed) {
                outcomes.add(describe(failed));
            }
        }
        return outcomes.toString();
    }

    private static String describe(Object value) {
        if (value == null || Mocks.isMock(value)) {
            return value == null ? "null" : "mock";
        }
        if (value.getClass().isArray()) {
            var elements = new ArrayList<String>();
            for (int i = 0; i < Array.getLength(value); i++) {
                elements.add(describe(Array.get(value, i)));
            }
            return elements.toString();
        }
        return switch (value) {
            // The JVM's message names the variable that was null.
            case NullPointerException _ -> "NullPointerException";
            case Set<?> set ->
                set.stream().map(Trial::describe).sorted().toList().toString();
            case Map<?, ?> map -> describe(map.entrySet());
            case Collection<?> collection -> describe(collection.toArray());
            case Executor _ when isGlobalContext(value) -> "Scala's global context";
            case Future<?> future -> future.state().toString();
            case Thread other -> "interrupted: " + other.isInterrupted();
            // The text of a pool counts its threads, which start and stop at any time.
            case ExecutorService pool -> "shut down: " + pool.isShutdown();
            default -> value.toString();
        };
    }

    private void close() throws Exception {
        releases.forEach(Runnable::run);
        for (var resource : resources) {
            try {
                release(resource);
            } catch (RuntimeException _) {
                // It is a mock, a stage that cannot be cancelled, or a PrintStream around null.
            }
        }
        for (var file : files) {
            Files.deleteIfExists(file);
        }
    }

    private static void release(Object resource) throws Exception {
        switch (resource) {
            case null -> {}
            case Executor _ when isGlobalContext(resource) -> {} // other tests use it too
            case ExecutorService pool -> pool.shutdownNow();
            case Future<?> future -> future.cancel(/* mayInterruptIfRunning= */ false);
            case AsynchronousChannelGroup group -> group.shutdownNow();
            case Timer timer -> timer.cancel();
            case AutoCloseable closeable -> closeable.close();
            default -> {}
        }
    }
}
