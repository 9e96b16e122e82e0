package io.ringsim.agent;

/** The internal (class file) names of the types used in the redirection rules. */
final class TypeNames {
    static final String RUNTIME = "io/ringsim/runtime/";
    static final String FUTURE_HOOKS = RUNTIME + "FutureHooks";
    static final String TIME_HOOKS = RUNTIME + "TimeHooks";
    static final String WAIT_HOOKS = RUNTIME + "WaitHooks";
    static final String LOCK_HOOKS = RUNTIME + "LockHooks";
    static final String RANDOM_HOOKS = RUNTIME + "RandomHooks";
    static final String COLLECTION_HOOKS = RUNTIME + "CollectionHooks";
    static final String THREAD_HOOKS = RUNTIME + "ThreadHooks";
    static final String SOCKET_HOOKS = RUNTIME + "SocketHooks";
    static final String FILE_HOOKS = RUNTIME + "FileHooks";
    static final String MONITOR_HOOKS = RUNTIME + "MonitorHooks";
    static final String COUNTER_HOOKS = RUNTIME + "CounterHooks";
    static final String FORK_JOIN_HOOKS = RUNTIME + "ForkJoinHooks";
    static final String SYNCHRONIZER_HOOKS = RUNTIME + "SynchronizerHooks";
    static final String INITIALIZER_HOOKS = RUNTIME + "InitializerHooks";
    static final String MAP_HOOKS = RUNTIME + "MapHooks";
    static final String THREAD = "java/lang/Thread";
    static final String COMPLETABLE_FUTURE = "java/util/concurrent/CompletableFuture";
    static final String COMPLETION_STAGE = "java/util/concurrent/CompletionStage";
    static final String CONCURRENT = "java/util/concurrent/";
    static final String EXECUTOR = "Ljava/util/concurrent/Executor;";
    static final String UNIT = "Ljava/util/concurrent/TimeUnit;";

    private TypeNames() {}
}
