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

/** The redirection rules for calls that block, lock, or start concurrent work. */
final class ThreadRules {
    private ThreadRules() {}

    static void addTo(RedirectedCalls calls) {
        waiting(calls);
        queues(calls);
        synchronizers(calls);
        forkJoin(calls);
        locks(calls);
        monitors(calls);
        futures(calls);
        executors(calls);
        threads(calls);
    }

    private static void waiting(RedirectedCalls calls) {
        calls.statics(TIME_HOOKS, "java/lang/Thread", "sleep", "(J)V");
        calls.statics(TIME_HOOKS, "java/lang/Thread", "sleep", "(JI)V");
        calls.statics(TIME_HOOKS, "java/lang/Thread", "sleep", "(Ljava/time/Duration;)V");
        calls.named(TIME_HOOKS, "java/lang/Thread", "yield", "()V", "giveWay");
        calls.statics(TIME_HOOKS, "java/lang/Thread", "onSpinWait", "()V");
        calls.virtual(WAIT_HOOKS, "java/util/concurrent/TimeUnit", "sleep", "(J)V");
        calls.virtual(WAIT_HOOKS, "java/util/concurrent/CountDownLatch", "await", "()V");
        calls.virtual(WAIT_HOOKS, "java/util/concurrent/CountDownLatch", "await", "(J" + UNIT + ")Z");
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
            String owner = CONCURRENT + type;
            calls.put(
                    WAIT_HOOKS,
                    owner,
                    "get",
                    "()Ljava/lang/Object;",
                    "get",
                    RedirectedCalls.receiver(CONCURRENT + "Future", "()Ljava/lang/Object;"));
            String timed = "(J" + UNIT + ")Ljava/lang/Object;";
            calls.put(WAIT_HOOKS, owner, "get", timed, "get", RedirectedCalls.receiver(CONCURRENT + "Future", timed));
        }
        calls.virtual(WAIT_HOOKS, COMPLETABLE_FUTURE, "join", "()Ljava/lang/Object;");
        String awaited = "(Lscala/concurrent/Awaitable;Lscala/concurrent/duration/Duration;)";
        for (String method : new String[] {"result", "ready"}) {
            String descriptor =
                    awaited + (method.equals("result") ? "Ljava/lang/Object;" : "Lscala/concurrent/Awaitable;");
            calls.statics(WAIT_HOOKS, "scala/concurrent/Await", method, descriptor);
            String receiver = RedirectedCalls.receiver("java/lang/Object", descriptor);
            calls.put(WAIT_HOOKS, "scala/concurrent/Await$", method, descriptor, method, receiver);
        }
    }

    private static void queues(RedirectedCalls calls) {
        String delayed = "L" + CONCURRENT + "Delayed;";
        methods(calls, WAIT_HOOKS, CONCURRENT + "DelayQueue", "take()" + delayed, "poll(J" + UNIT + ")" + delayed);
        String reference = "Ljava/lang/ref/Reference;";
        methods(calls, WAIT_HOOKS, "java/lang/ref/ReferenceQueue", "remove()" + reference, "remove(J)" + reference);
        for (String type : new String[] {
            "BlockingQueue",
            "BlockingDeque",
            "LinkedBlockingQueue",
            "LinkedBlockingDeque",
            "ArrayBlockingQueue",
            "PriorityBlockingQueue",
            "TransferQueue",
            "LinkedTransferQueue"
        }) {
            String timed = "(J" + UNIT + ")Ljava/lang/Object;";
            String queue = CONCURRENT + "BlockingQueue";
            calls.put(WAIT_HOOKS, CONCURRENT + type, "poll", timed, "poll", RedirectedCalls.receiver(queue, timed));
            calls.put(
                    WAIT_HOOKS,
                    CONCURRENT + type,
                    "take",
                    "()Ljava/lang/Object;",
                    "take",
                    RedirectedCalls.receiver(queue, "()Ljava/lang/Object;"));
            calls.inherited(WAIT_HOOKS, CONCURRENT + type, queue, "put(Ljava/lang/Object;)V");
            calls.inherited(WAIT_HOOKS, CONCURRENT + type, queue, "offer(Ljava/lang/Object;J" + UNIT + ")Z");
            if (type.endsWith("Deque")) {
                String put = "(Ljava/lang/Object;)V";
                String offer = "(Ljava/lang/Object;J" + UNIT + ")Z";
                for (String method : new String[] {
                    "takeLast()Ljava/lang/Object;", "pollLast" + timed, "putFirst" + put, "offerFirst" + offer
                }) {
                    calls.inherited(WAIT_HOOKS, CONCURRENT + type, CONCURRENT + "BlockingDeque", method);
                }
                calls.put(WAIT_HOOKS, CONCURRENT + type, "putLast", put, "put", RedirectedCalls.receiver(queue, put));
                calls.put(
                        WAIT_HOOKS,
                        CONCURRENT + type,
                        "offerLast",
                        offer,
                        "offer",
                        RedirectedCalls.receiver(queue, offer));
                calls.put(
                        WAIT_HOOKS,
                        CONCURRENT + type,
                        "pollFirst",
                        timed,
                        "poll",
                        RedirectedCalls.receiver(queue, timed));
                calls.put(
                        WAIT_HOOKS,
                        CONCURRENT + type,
                        "takeFirst",
                        "()Ljava/lang/Object;",
                        "take",
                        RedirectedCalls.receiver(queue, "()Ljava/lang/Object;"));
            }
        }
    }

    private static void locks(RedirectedCalls calls) {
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
                calls.inherited(LOCK_HOOKS, CONCURRENT + "locks/" + type, lock, method);
            }
        }
        String condition = "(L" + CONCURRENT + "locks/Condition;)";
        for (String type : new String[] {"ReentrantLock", "ReentrantReadWriteLock"}) {
            methods(
                    calls,
                    LOCK_HOOKS,
                    CONCURRENT + "locks/" + type,
                    "hasWaiters" + condition + "Z",
                    "getWaitQueueLength" + condition + "I");
        }
        String semaphore = CONCURRENT + "Semaphore";
        for (String method : new String[] {
            "acquire()V",
            "acquire(I)V",
            "acquireUninterruptibly()V",
            "acquireUninterruptibly(I)V",
            "tryAcquire(J" + UNIT + ")Z",
            "tryAcquire(IJ" + UNIT + ")Z"
        }) {
            calls.inherited(LOCK_HOOKS, semaphore, semaphore, method);
        }
        String support = CONCURRENT + "locks/LockSupport";
        calls.statics(LOCK_HOOKS, support, "park", "()V");
        calls.statics(LOCK_HOOKS, support, "park", "(Ljava/lang/Object;)V");
        calls.statics(LOCK_HOOKS, support, "parkNanos", "(J)V");
        calls.statics(LOCK_HOOKS, support, "parkNanos", "(Ljava/lang/Object;J)V");
        calls.statics(LOCK_HOOKS, support, "parkUntil", "(J)V");
        calls.statics(LOCK_HOOKS, support, "parkUntil", "(Ljava/lang/Object;J)V");
        calls.statics(LOCK_HOOKS, support, "unpark", "(L" + THREAD + ";)V");
    }

    private static void monitors(RedirectedCalls calls) {
        calls.virtual(MONITOR_HOOKS, CONCURRENT + "TimeUnit", "timedWait", "(Ljava/lang/Object;J)V");
        for (String method : new String[] {"wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V"}) {
            calls.inherited(MONITOR_HOOKS, "java/lang/Object", "java/lang/Object", method);
        }
    }

    private static void futures(RedirectedCalls calls) {
        String future = "Ljava/util/concurrent/CompletableFuture;";
        calls.statics(FUTURE_HOOKS, COMPLETABLE_FUTURE, "supplyAsync", "(Ljava/util/function/Supplier;)" + future);
        calls.statics(FUTURE_HOOKS, COMPLETABLE_FUTURE, "runAsync", "(Ljava/lang/Runnable;)" + future);
        calls.statics(FUTURE_HOOKS, COMPLETABLE_FUTURE, "delayedExecutor", "(J" + UNIT + ")" + EXECUTOR);
        calls.statics(FUTURE_HOOKS, COMPLETABLE_FUTURE, "delayedExecutor", "(J" + UNIT + EXECUTOR + ")" + EXECUTOR);
        calls.virtual(FUTURE_HOOKS, COMPLETABLE_FUTURE, "orTimeout", "(J" + UNIT + ")" + future);
        calls.virtual(
                FUTURE_HOOKS, COMPLETABLE_FUTURE, "completeOnTimeout", "(Ljava/lang/Object;J" + UNIT + ")" + future);
        String global = "()Lscala/concurrent/ExecutionContextExecutor;";
        calls.named(FUTURE_HOOKS, "scala/concurrent/ExecutionContext", "global", global, "global");
        calls.put(
                FUTURE_HOOKS,
                "scala/concurrent/ExecutionContext$",
                "global",
                global,
                "global",
                RedirectedCalls.receiver("java/lang/Object", global));
        calls.put(
                FUTURE_HOOKS,
                "scala/concurrent/ExecutionContext$Implicits$",
                "global",
                "()Lscala/concurrent/ExecutionContext;",
                "globalContext",
                RedirectedCalls.receiver("java/lang/Object", "()Lscala/concurrent/ExecutionContext;"));
    }

    private static void executors(RedirectedCalls calls) {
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
            executor(method, "ExecutorService", calls);
        }
        for (String method : new String[] {
            "newSingleThreadScheduledExecutor()",
            "newSingleThreadScheduledExecutor(" + factory + ")",
            "newScheduledThreadPool(I)",
            "newScheduledThreadPool(I" + factory + ")"
        }) {
            executor(method, "ScheduledExecutorService", calls);
        }
    }

    private static void executor(String method, String type, RedirectedCalls calls) {
        int bracket = method.indexOf('(');
        String descriptor = method.substring(bracket) + "L" + CONCURRENT + type + ";";
        calls.statics(THREAD_HOOKS, CONCURRENT + "Executors", method.substring(0, bracket), descriptor);
    }

    private static void threads(RedirectedCalls calls) {
        calls.virtual(THREAD_HOOKS, THREAD, "start", "()V");
        for (String method : new String[] {
            "join()V",
            "join(J)V",
            "join(JI)V",
            "join(Ljava/time/Duration;)Z",
            "isInterrupted()Z",
            "isAlive()Z",
            "interrupt()V"
        }) {
            calls.inherited(THREAD_HOOKS, THREAD, THREAD, method);
        }
        calls.statics(THREAD_HOOKS, THREAD, "currentThread", "()L" + THREAD + ";");
        calls.virtual(THREAD_HOOKS, CONCURRENT + "TimeUnit", "timedJoin", "(L" + THREAD + ";J)V");
        String timerTask = "java/util/TimerTask";
        calls.inherited(THREAD_HOOKS, timerTask, timerTask, "cancel()Z");
        String started = "(Ljava/lang/Runnable;)L" + THREAD + ";";
        String factory = "()Ljava/util/concurrent/ThreadFactory;";
        calls.statics(THREAD_HOOKS, THREAD, "startVirtualThread", started);
        for (String builder : new String[] {"$Builder", "$Builder$OfVirtual", "$Builder$OfPlatform"}) {
            for (String method : new String[] {"start" + started, "unstarted" + started, "factory" + factory}) {
                calls.inherited(THREAD_HOOKS, THREAD + builder, "java/lang/Object", method);
            }
        }
    }

    private static void synchronizers(RedirectedCalls calls) {
        methods(
                calls,
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "Phaser",
                "arriveAndAwaitAdvance()I",
                "awaitAdvance(I)I",
                "awaitAdvanceInterruptibly(I)I",
                "awaitAdvanceInterruptibly(IJ" + UNIT + ")I");
        methods(
                calls,
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "Exchanger",
                "exchange(Ljava/lang/Object;)Ljava/lang/Object;",
                "exchange(Ljava/lang/Object;J" + UNIT + ")Ljava/lang/Object;");
        methods(
                calls,
                SYNCHRONIZER_HOOKS,
                CONCURRENT + "locks/StampedLock",
                "readLock()J",
                "writeLock()J",
                "readLockInterruptibly()J",
                "writeLockInterruptibly()J",
                "tryReadLock(J" + UNIT + ")J",
                "tryWriteLock(J" + UNIT + ")J");
    }

    private static void forkJoin(RedirectedCalls calls) {
        String pool = CONCURRENT + "ForkJoinPool";
        calls.statics(FORK_JOIN_HOOKS, pool, "commonPool", "()L" + pool + ";");
        calls.statics(FORK_JOIN_HOOKS, pool, "getCommonPoolParallelism", "()I");
        calls.statics(FORK_JOIN_HOOKS, pool, "managedBlock", "(L" + pool + "$ManagedBlocker;)V");
        String task = "L" + CONCURRENT + "ForkJoinTask;";
        for (String type : new String[] {"ForkJoinTask", "RecursiveTask", "RecursiveAction", "CountedCompleter"}) {
            for (String method : new String[] {
                "fork()" + task, "join()Ljava/lang/Object;", "quietlyJoin()V", "invoke()Ljava/lang/Object;"
            }) {
                calls.inherited(FORK_JOIN_HOOKS, CONCURRENT + type, CONCURRENT + "ForkJoinTask", method);
            }
            for (String descriptor : new String[] {
                "(" + task + task + ")V", "([" + task + ")V", "(Ljava/util/Collection;)Ljava/util/Collection;"
            }) {
                calls.statics(FORK_JOIN_HOOKS, CONCURRENT + type, "invokeAll", descriptor);
            }
        }
    }

    private static void methods(RedirectedCalls calls, String hooks, String owner, String... methods) {
        for (String method : methods) {
            calls.inherited(hooks, owner, owner, method);
        }
    }
}
