package io.ringsim.agent;

/** The internal (class file) names of the types used in the redirection rules. */
final class TypeNames {
    static final String RUNTIME = "io/ringsim/runtime/";
    static final String HOOKS = RUNTIME + "hooks/";
    static final String FUTURE_HOOKS = HOOKS + "FutureHooks";
    static final String TIME_HOOKS = HOOKS + "TimeHooks";
    static final String WAIT_HOOKS = HOOKS + "WaitHooks";
    static final String LOCK_HOOKS = HOOKS + "LockHooks";
    static final String RANDOM_HOOKS = HOOKS + "RandomHooks";
    static final String COLLECTION_HOOKS = HOOKS + "CollectionHooks";
    static final String THREAD_HOOKS = HOOKS + "ThreadHooks";
    static final String SOCKET_HOOKS = HOOKS + "SocketHooks";
    static final String FILE_HOOKS = HOOKS + "FileHooks";
    static final String MONITOR_HOOKS = HOOKS + "MonitorHooks";
    static final String COUNTER_HOOKS = HOOKS + "CounterHooks";
    static final String FORK_JOIN_HOOKS = HOOKS + "ForkJoinHooks";
    static final String SYNCHRONIZER_HOOKS = HOOKS + "SynchronizerHooks";
    static final String INITIALIZER_HOOKS = HOOKS + "InitializerHooks";
    static final String MAP_HOOKS = HOOKS + "MapHooks";
    static final String THREAD = "java/lang/Thread";
    static final String COMPLETABLE_FUTURE = "java/util/concurrent/CompletableFuture";
    static final String COMPLETION_STAGE = "java/util/concurrent/CompletionStage";
    static final String CONCURRENT = "java/util/concurrent/";
    static final String EXECUTOR = "Ljava/util/concurrent/Executor;";
    static final String UNIT = "Ljava/util/concurrent/TimeUnit;";

    private TypeNames() {}
}
