package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COMPLETABLE_FUTURE;
import static io.ringsim.agent.TypeNames.CONCURRENT;
import static io.ringsim.agent.TypeNames.EXECUTOR;
import static io.ringsim.agent.TypeNames.FORK_JOIN_HOOKS;
import static io.ringsim.agent.TypeNames.FUTURE_HOOKS;
import static io.ringsim.agent.TypeNames.LOCK_HOOKS;
import static io.ringsim.agent.TypeNames.MONITOR_HOOKS;
import static io.ringsim.agent.TypeNames.SYNCHRONIZER_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;
import static io.ringsim.agent.TypeNames.TIME_HOOKS;
import static io.ringsim.agent.TypeNames.UNIT;
import static io.ringsim.agent.TypeNames.WAIT_HOOKS;

import org.jspecify.annotations.Nullable;

/** The redirection rules for calls that block, lock, or start concurrent work. */
final class ThreadRules {
    private static final String FORK_JOIN_WORKER = CONCURRENT + "ForkJoinWorkerThread";
    private static final String ASYNCHRONOUS_FILE = "java/nio/channels/AsynchronousFileChannel";
    private static final String CHANNEL_GROUP = "java/nio/channels/AsynchronousChannelGroup";
    private static final String WATCH_SERVICE = "java/nio/file/WatchService";

    private ThreadRules() {}

    static void addTo(RedirectedCalls calls) {
        addWaits(calls);
        addFutureWaits(calls);
        addQueues(calls);
        addSynchronizers(calls);
        addForkJoin(calls);
        addLocks(calls);
        addSemaphores(calls);
        addParking(calls);
        addMonitors(calls);
        addFutures(calls);
        addExecutors(calls);
        addThreads(calls);
        addStreams(calls);
        calls.markForInspection(ASYNCHRONOUS_FILE);
        calls.markForInspection(CHANNEL_GROUP);
        calls.markForInspection(WATCH_SERVICE);
    }

    /** Returns the error message for a call that would stall or leave a simulation, or null for any other call. */
    static @Nullable String unsupportedMessage(String owner, String name, String descriptor) {
        var alternative = switch (owner) {
            case CONCURRENT + "TransferQueue", CONCURRENT + "LinkedTransferQueue" ->
                name.equals("transfer") || name.equals("tryTransfer") ? "put, or a SynchronousQueue" : null;
            case CONCURRENT + "StructuredTaskScope" ->
                name.equals("open") ? "Executors.newVirtualThreadPerTaskExecutor" : null;
            // The first parameter of a bulk operation is its parallelism threshold.
            case CONCURRENT + "ConcurrentHashMap" -> descriptor.startsWith("(J") ? "a loop or a stream" : null;
            case "java/util/Arrays" -> {
                boolean callsApplication = descriptor.contains("Ljava/"); // sorting primitives leaks nothing
                yield name.startsWith("parallel") && callsApplication ? "sort, setAll or a loop" : null;
            }
            case ASYNCHRONOUS_FILE -> name.equals("open") ? "FileChannel" : null;
            case CHANNEL_GROUP -> name.startsWith("with") ? "SocketChannel" : null;
            case WATCH_SERVICE ->
                name.equals("take") || descriptor.contains(UNIT) ? "a timer that lists the directory" : null;
            default -> null;
        };
        return alternative == null
                ? null
                : owner.substring(owner.lastIndexOf('/') + 1) + "." + name + " is not simulated: use " + alternative;
    }

    private static void addStreams(RedirectedCalls calls) {
        String streams = "java/util/stream/";
        for (String type : new String[] {"Stream", "IntStream", "LongStream", "DoubleStream"}) {
            String name = Character.toLowerCase(type.charAt(0)) + type.substring(1);
            String result = "Z)L" + streams + type + ";";
            calls.addStatic(THREAD_HOOKS, streams + "StreamSupport", name, "(Ljava/util/function/Supplier;I" + result);
            if (!type.equals("Stream")) {
                String spliterator = "(Ljava/util/Spliterator$Of" + type.replace("Stream", ";");
                calls.addStatic(THREAD_HOOKS, streams + "StreamSupport", name, spliterator + result);
                calls.addInherited(
                        THREAD_HOOKS, streams + type, streams + "BaseStream", "parallel()L" + streams + "BaseStream;");
            }
        }
        calls.addStatic(
                THREAD_HOOKS,
                streams + "Gatherers",
                "mapConcurrent",
                "(ILjava/util/function/Function;)L" + streams + "Gatherer;");
    }

    private static void addWaits(RedirectedCalls calls) {
        for (String owner : new String[] {THREAD, FORK_JOIN_WORKER}) {
            calls.addStatic(TIME_HOOKS, owner, "sleep", "(J)V");
            calls.addStatic(TIME_HOOKS, owner, "sleep", "(JI)V");
            calls.addStatic(TIME_HOOKS, owner, "sleep", "(Ljava/time/Duration;)V");
            calls.addStaticAs(TIME_HOOKS, owner, "yield", "()V", "giveWay");
            calls.addStatic(TIME_HOOKS, owner, "onSpinWait", "()V");
        }
        calls.addVirtual(WAIT_HOOKS, "java/util/concurrent/TimeUnit", "sleep", "(J)V");
        calls.addVirtual(WAIT_HOOKS, "java/util/concurrent/CountDownLatch", "await", "()V");
        calls.addVirtual(WAIT_HOOKS, "java/util/concurrent/CountDownLatch", "await", "(J" + UNIT + ")Z");
    }

    private static void addFutureWaits(RedirectedCalls calls) {
        String future = CONCURRENT + "Future";
        for (String type : new String[] {
            "Future",
            "CompletableFuture",
            "FutureTask",
            "RunnableFuture",
            "ScheduledFuture",
            "RunnableScheduledFuture",
            "ForkJoinTask",
            "RecursiveTask",
            "RecursiveAction",
            "CountedCompleter"
        }) {
            calls.addInherited(WAIT_HOOKS, CONCURRENT + type, future, "get()Ljava/lang/Object;");
            calls.addInherited(WAIT_HOOKS, CONCURRENT + type, future, "get(J" + UNIT + ")Ljava/lang/Object;");
        }
        calls.addVirtual(WAIT_HOOKS, COMPLETABLE_FUTURE, "join", "()Ljava/lang/Object;");
        String awaitParameters = "(Lscala/concurrent/Awaitable;Lscala/concurrent/duration/Duration;)";
        for (String method : new String[] {"result", "ready"}) {
            String descriptor =
                    awaitParameters + (method.equals("result") ? "Ljava/lang/Object;" : "Lscala/concurrent/Awaitable;");
            calls.addStatic(WAIT_HOOKS, "scala/concurrent/Await", method, descriptor);
            calls.addInherited(WAIT_HOOKS, "scala/concurrent/Await$", "java/lang/Object", method + descriptor);
        }
    }

    private static void addQueues(RedirectedCalls calls) {
        String delayed = "L" + CONCURRENT + "Delayed;";
        calls.addVirtuals(WAIT_HOOKS, CONCURRENT + "DelayQueue", "take()" + delayed, "poll(J" + UNIT + ")" + delayed);
        String reference = "Ljava/lang/ref/Reference;";
        calls.addVirtuals(WAIT_HOOKS, "java/lang/ref/ReferenceQueue", "remove()" + reference, "remove(J)" + reference);
        for (String type : new String[] {
            "BlockingQueue",
            "BlockingDeque",
            "LinkedBlockingQueue",
            "LinkedBlockingDeque",
            "ArrayBlockingQueue",
            "PriorityBlockingQueue",
            "DelayQueue",
            "TransferQueue",
            "LinkedTransferQueue"
        }) {
            addBlockingQueue(calls, CONCURRENT + type);
        }
    }

    private static void addBlockingQueue(RedirectedCalls calls, String owner) {
        String queue = CONCURRENT + "BlockingQueue";
        String pollDescriptor = "(J" + UNIT + ")Ljava/lang/Object;";
        String takeDescriptor = "()Ljava/lang/Object;";
        String putDescriptor = "(Ljava/lang/Object;)V";
        String offerDescriptor = "(Ljava/lang/Object;J" + UNIT + ")Z";
        calls.addInherited(WAIT_HOOKS, owner, queue, "poll" + pollDescriptor);
        calls.addInherited(WAIT_HOOKS, owner, queue, "take" + takeDescriptor);
        calls.addInherited(WAIT_HOOKS, owner, queue, "put" + putDescriptor);
        calls.addInherited(WAIT_HOOKS, owner, queue, "offer" + offerDescriptor);
        if (!owner.endsWith("Deque")) {
            return;
        }

        String deque = CONCURRENT + "BlockingDeque";
        for (String end : new String[] {"First", "Last"}) {
            calls.addInherited(WAIT_HOOKS, owner, deque, "take" + end + takeDescriptor);
            calls.addInherited(WAIT_HOOKS, owner, deque, "poll" + end + pollDescriptor);
            calls.addInherited(WAIT_HOOKS, owner, deque, "put" + end + putDescriptor);
            calls.addInherited(WAIT_HOOKS, owner, deque, "offer" + end + offerDescriptor);
        }
    }

    private static void addLocks(RedirectedCalls calls) {
        String lock = CONCURRENT + "locks/Lock";
        for (String type : new String[] {
            "Lock", "ReentrantLock", "ReentrantReadWriteLock$ReadLock", "ReentrantReadWriteLock$WriteLock"
        }) {
            for (String method : new String[] {
                "lock()V",
                "lockInterruptibly()V",
                "tryLock()Z",
                "unlock()V",
                "tryLock(J" + UNIT + ")Z",
                "newCondition()L" + CONCURRENT + "locks/Condition;"
            }) {
                calls.addInherited(LOCK_HOOKS, CONCURRENT + "locks/" + type, lock, method);
            }
        }
        String condition = "(L" + CONCURRENT + "locks/Condition;)";
        for (String type : new String[] {"ReentrantLock", "ReentrantReadWriteLock"}) {
            calls.addVirtuals(
                    LOCK_HOOKS,
                    CONCURRENT + "locks/" + type,
                    "hasWaiters" + condition + "Z",
                    "getWaitQueueLength" + condition + "I");
        }
    }

    private static void addSemaphores(RedirectedCalls calls) {
        String semaphore = CONCURRENT + "Semaphore";
        for (String method : new String[] {
            "acquire()V",
            "acquire(I)V",
            "acquireUninterruptibly()V",
            "acquireUninterruptibly(I)V",
            "tryAcquire(J" + UNIT + ")Z",
            "tryAcquire(IJ" + UNIT + ")Z"
        }) {
            calls.addInherited(LOCK_HOOKS, semaphore, semaphore, method);
        }
    }

    private static void addParking(RedirectedCalls calls) {
        String lockSupport = CONCURRENT + "locks/LockSupport";
        calls.addStatic(LOCK_HOOKS, lockSupport, "park", "()V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "park", "(Ljava/lang/Object;)V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "parkNanos", "(J)V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "parkNanos", "(Ljava/lang/Object;J)V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "parkUntil", "(J)V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "parkUntil", "(Ljava/lang/Object;J)V");
        calls.addStatic(LOCK_HOOKS, lockSupport, "unpark", "(L" + THREAD + ";)V");
    }

    private static void addMonitors(RedirectedCalls calls) {
        calls.addVirtual(MONITOR_HOOKS, CONCURRENT + "TimeUnit", "timedWait", "(Ljava/lang/Object;J)V");
        for (String method : new String[] {"wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V"}) {
            calls.addInherited(MONITOR_HOOKS, "java/lang/Object", "java/lang/Object", method);
        }
    }

    private static void addFutures(RedirectedCalls calls) {
        String future = "Ljava/util/concurrent/CompletableFuture;";
        calls.addStatic(FUTURE_HOOKS, COMPLETABLE_FUTURE, "supplyAsync", "(Ljava/util/function/Supplier;)" + future);
        calls.addStatic(FUTURE_HOOKS, COMPLETABLE_FUTURE, "runAsync", "(Ljava/lang/Runnable;)" + future);
        calls.addStatic(FUTURE_HOOKS, COMPLETABLE_FUTURE, "delayedExecutor", "(J" + UNIT + ")" + EXECUTOR);
        calls.addStatic(FUTURE_HOOKS, COMPLETABLE_FUTURE, "delayedExecutor", "(J" + UNIT + EXECUTOR + ")" + EXECUTOR);
        calls.addVirtual(FUTURE_HOOKS, COMPLETABLE_FUTURE, "orTimeout", "(J" + UNIT + ")" + future);
        calls.addVirtual(
                FUTURE_HOOKS, COMPLETABLE_FUTURE, "completeOnTimeout", "(Ljava/lang/Object;J" + UNIT + ")" + future);
        calls.addVirtual(FUTURE_HOOKS, COMPLETABLE_FUTURE, "defaultExecutor", "()" + EXECUTOR);
        String globalDescriptor = "()Lscala/concurrent/ExecutionContextExecutor;";
        calls.addStatic(FUTURE_HOOKS, "scala/concurrent/ExecutionContext", "global", globalDescriptor);
        calls.addInherited(
                FUTURE_HOOKS, "scala/concurrent/ExecutionContext$", "java/lang/Object", "global" + globalDescriptor);
        calls.addInheritedAs(
                FUTURE_HOOKS,
                "scala/concurrent/ExecutionContext$Implicits$",
                "java/lang/Object",
                "global()Lscala/concurrent/ExecutionContext;",
                "globalContext");
    }

    private static void addExecutors(RedirectedCalls calls) {
        String factory = "Ljava/util/concurrent/ThreadFactory;";
        for (String method : new String[] {
            "newFixedThreadPool(I)",
            "newFixedThreadPool(I" + factory + ")",
            "newWorkStealingPool()",
            "newWorkStealingPool(I)",
            "newSingleThreadExecutor()",
            "newSingleThreadExecutor(" + factory + ")",
            "newCachedThreadPool()",
            "newCachedThreadPool(" + factory + ")",
            "newThreadPerTaskExecutor(" + factory + ")",
            "newVirtualThreadPerTaskExecutor()"
        }) {
            addExecutorFactory(method, "ExecutorService", calls);
        }
        for (String method : new String[] {
            "newSingleThreadScheduledExecutor()",
            "newSingleThreadScheduledExecutor(" + factory + ")",
            "newScheduledThreadPool(I)",
            "newScheduledThreadPool(I" + factory + ")"
        }) {
            addExecutorFactory(method, "ScheduledExecutorService", calls);
        }
        for (String type : new String[] {"ExecutorService", "ScheduledExecutorService", "AbstractExecutorService"}) {
            for (String timeout : new String[] {"", "J" + UNIT}) {
                String parameters = "(Ljava/util/Collection;" + timeout + ")";
                String service = CONCURRENT + "ExecutorService";
                calls.addInherited(
                        THREAD_HOOKS, CONCURRENT + type, service, "invokeAll" + parameters + "Ljava/util/List;");
                calls.addInherited(
                        THREAD_HOOKS, CONCURRENT + type, service, "invokeAny" + parameters + "Ljava/lang/Object;");
            }
        }
    }

    private static void addExecutorFactory(String method, String type, RedirectedCalls calls) {
        int nameLength = method.indexOf('(');
        String descriptor = method.substring(nameLength) + "L" + CONCURRENT + type + ";";
        calls.addStatic(THREAD_HOOKS, CONCURRENT + "Executors", method.substring(0, nameLength), descriptor);
    }

    private static void addThreads(RedirectedCalls calls) {
        calls.addVirtual(THREAD_HOOKS, THREAD, "start", "()V");
        for (String method : new String[] {
            "join()V",
            "join(J)V",
            "join(JI)V",
            "join(Ljava/time/Duration;)Z",
            "isInterrupted()Z",
            "isAlive()Z",
            "isVirtual()Z",
            "interrupt()V"
        }) {
            calls.addInherited(THREAD_HOOKS, THREAD, THREAD, method);
            calls.addInherited(THREAD_HOOKS, FORK_JOIN_WORKER, THREAD, method);
        }
        calls.addStatic(THREAD_HOOKS, THREAD, "currentThread", "()L" + THREAD + ";");
        calls.addVirtual(THREAD_HOOKS, CONCURRENT + "TimeUnit", "timedJoin", "(L" + THREAD + ";J)V");
        String timerTask = "java/util/TimerTask";
        calls.addInherited(THREAD_HOOKS, timerTask, timerTask, "cancel()Z");
        String runnableToThread = "(Ljava/lang/Runnable;)L" + THREAD + ";";
        String factory = "()Ljava/util/concurrent/ThreadFactory;";
        calls.addStatic(THREAD_HOOKS, THREAD, "startVirtualThread", runnableToThread);
        calls.addStatic(THREAD_HOOKS, FORK_JOIN_WORKER, "startVirtualThread", runnableToThread);
        for (String builder : new String[] {"$Builder", "$Builder$OfVirtual", "$Builder$OfPlatform"}) {
            for (String method :
                    new String[] {"start" + runnableToThread, "unstarted" + runnableToThread, "factory" + factory}) {
                calls.addInherited(THREAD_HOOKS, THREAD + builder, THREAD + "$Builder", method);
            }
        }
    }

    private static void addSynchronizers(RedirectedCalls calls) {
        calls.addVirtuals(
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "Phaser",
                "arriveAndAwaitAdvance()I",
                "awaitAdvance(I)I",
                "awaitAdvanceInterruptibly(I)I",
                "awaitAdvanceInterruptibly(IJ" + UNIT + ")I");
        calls.addVirtuals(
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "Exchanger",
                "exchange(Ljava/lang/Object;)Ljava/lang/Object;",
                "exchange(Ljava/lang/Object;J" + UNIT + ")Ljava/lang/Object;");
        calls.addVirtuals(
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "locks/StampedLock",
                "readLock()J",
                "writeLock()J",
                "readLockInterruptibly()J",
                "writeLockInterruptibly()J",
                "tryReadLock(J" + UNIT + ")J",
                "tryWriteLock(J" + UNIT + ")J");
        String queued = CONCURRENT + "locks/AbstractQueued";
        calls.addVirtuals(THREAD_HOOKS, queued + "Synchronizer", "tryAcquireNanos(IJ)Z", "tryAcquireSharedNanos(IJ)Z");
        calls.addVirtuals(
                THREAD_HOOKS, queued + "LongSynchronizer", "tryAcquireNanos(JJ)Z", "tryAcquireSharedNanos(JJ)Z");
    }

    private static void addForkJoin(RedirectedCalls calls) {
        String pool = CONCURRENT + "ForkJoinPool";
        calls.addStatic(FORK_JOIN_HOOKS, pool, "commonPool", "()L" + pool + ";");
        calls.addStatic(FORK_JOIN_HOOKS, pool, "getCommonPoolParallelism", "()I");
        calls.addStatic(FORK_JOIN_HOOKS, pool, "managedBlock", "(L" + pool + "$ManagedBlocker;)V");
        String task = "L" + CONCURRENT + "ForkJoinTask;";
        for (String type : new String[] {"ForkJoinTask", "RecursiveTask", "RecursiveAction", "CountedCompleter"}) {
            for (String method : new String[] {
                "fork()" + task,
                "join()Ljava/lang/Object;",
                "quietlyJoin()V",
                "invoke()Ljava/lang/Object;",
                "quietlyInvoke()V",
                "quietlyJoin(J" + UNIT + ")Z",
                "quietlyJoinUninterruptibly(J" + UNIT + ")Z"
            }) {
                calls.addInherited(FORK_JOIN_HOOKS, CONCURRENT + type, CONCURRENT + "ForkJoinTask", method);
            }
            for (String descriptor : new String[] {
                "(" + task + task + ")V", "([" + task + ")V", "(Ljava/util/Collection;)Ljava/util/Collection;"
            }) {
                calls.addStatic(FORK_JOIN_HOOKS, CONCURRENT + type, "invokeAll", descriptor);
            }
            calls.addStatic(FORK_JOIN_HOOKS, CONCURRENT + type, "helpQuiesce", "()V");
            calls.addStatic(FORK_JOIN_HOOKS, CONCURRENT + type, "getPool", "()L" + pool + ";");
            calls.addStatic(FORK_JOIN_HOOKS, CONCURRENT + type, "inForkJoinPool", "()Z");
        }
    }
}
