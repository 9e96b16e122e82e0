package io.ringsim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Finds the JDK's methods that may start a thread or wait, and tests that the agent handles each. When a new JDK adds
 * such a method, give it a rule in {@link ThreadRules}, or add it to {@link #EXEMPT} with the reason.
 */
@Tag("agent")
class ConcurrencyCoverageTest {
    private static final Pattern SUSPICIOUS_NAME = Pattern.compile(
            "(?i).*(async|parallel|concurrent|join|wait|sleep|park|quiesce|acquire|submit|schedule|invoke|execute).*"
                    + "|(pre)?start.*|fork|open|(read|write)?lock|commonPool");

    /** Patterns for "Class.method", with or without the parameter types, of the candidates that need no rule of their own. */
    private static final List<String> EXEMPT = List.of(
            // These neither wait nor start a thread.
            "Atomic.*Acquire",
            ".*\\.(isParallel|hasWaiters|hasWaitingConsumer|getWait.*|getDelay|.*ForkJoinTaskTag|[gs]etKeepAliveTime)",
            "DelayQueue.offer|Collections.disjoint|Collectors.(joining|groupingByConcurrent|toConcurrentMap)|TimeUnit.convert",
            "(Reentrant)?ReadWriteLock.(read|write)Lock|Semaphore.tryAcquire\\((int)?\\)|TimerTask.scheduledExecutionTime",
            "ForkJoinPool.getAsyncMode|ForkJoinWorkerThread.getPool|SubmissionPublisher.getExecutor",
            ".*ThreadPoolExecutor.(setThreadFactory|[gs]etExecuteExistingDelayedTasksAfterShutdownPolicy)",
            // These only pass a task to an executor, which is simulated.
            "(CompletableFuture|CompletionStage).*Async\\(.*Executor\\)",
            "(AbstractExecutorService|.*ThreadPoolExecutor|ExecutorCompletionService).submit",
            "Executors.unconfigurable(Scheduled)?ExecutorService",
            // These are abstract. The agent replaces the JDK's implementations, and instruments the application's.
            "(Abstract|Scheduled)?Executor(Service)?.(execute|submit|awaitTermination)",
            "ScheduledExecutorService.schedule(AtFixedRate|WithFixedDelay)?",
            "CompletionService.(submit|poll|take)|Condition.await.*|ManagedBlocker.block",
            // These need an object that a simulation cannot get, or that only a pool starts.
            "StructuredTaskScope.(fork|join)|Joiner.await.*|Configuration.with.*|ForkJoinWorkerThread.start",
            // The threads of these run no application code, and end before the call returns.
            "Arrays.parallelSort\\([a-z].*",
            // The guide lists these as not simulated.
            "Cleaner.create|ConditionObject.await.*|AbstractQueued(Long)?Synchronizer.acquire.*");

    @Test
    void everyMethodThatMayStartAThreadOrWaitIsHandled() throws Exception {
        var transformer = new CallSiteTransformer(RewrittenClasses.parse(null));
        var unhandled = new TreeSet<String>();
        int candidates = 0;
        for (var type : concurrencyClasses()) {
            for (var method : type.getMethods()) {
                if (method.getDeclaringClass() != Object.class && isCandidate(method)) {
                    candidates++;
                    if (!isOverridden(type, method) && !isRewritten(transformer, type, method)) {
                        unhandled.add(describe(type, method));
                    }
                }
            }
        }

        assertThat(candidates).isGreaterThan(400);
        assertThat(EXEMPT).allMatch(pattern -> unhandled.stream().anyMatch(call -> matches(call, pattern)));
        unhandled.removeIf(call -> EXEMPT.stream().anyMatch(pattern -> matches(call, pattern)));
        assertThat(unhandled).isEmpty();
    }

    private static String describe(Class<?> type, Method method) {
        var parameters =
                Stream.of(method.getParameterTypes()).map(Class::getSimpleName).toList();
        return type.getSimpleName() + "." + method.getName() + "(" + String.join(", ", parameters) + ")";
    }

    private static boolean matches(String call, String pattern) {
        return call.matches(pattern) || call.substring(0, call.indexOf('(')).matches(pattern);
    }

    private static List<Class<?>> concurrencyClasses() throws IOException, ClassNotFoundException {
        var types = new ArrayList<Class<?>>();
        var base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        try (var files = Files.walk(base.resolve("java"))) {
            for (var file : files.toList()) {
                var name = base.relativize(file).toString().replace('/', '.');
                if (name.matches(
                        "java\\.(util\\.(concurrent|stream|Arrays|Timer|Collection)|lang\\.(Thread|Scoped|ref\\.)).*\\.class")) {
                    types.add(Class.forName(name.replaceFirst("\\.class$", ""), false, null));
                }
            }
        }
        types.removeIf(type -> !Modifier.isPublic(type.getModifiers()));
        return types;
    }

    private static boolean isCandidate(Method method) {
        var parameters = List.of(method.getParameterTypes());
        var type = method.getDeclaringClass();
        boolean hasThreshold = type == ConcurrentHashMap.class && parameters.indexOf(long.class) == 0;
        return SUSPICIOUS_NAME.matcher(method.getName()).matches()
                || List.of(method.getExceptionTypes()).contains(InterruptedException.class)
                || parameters.contains(TimeUnit.class)
                || parameters.contains(Duration.class)
                || parameters.contains(ThreadFactory.class)
                || Executor.class.isAssignableFrom(method.getReturnType())
                || type == StreamSupport.class
                || hasThreshold;
    }

    /** Returns whether the class that the agent instantiates in place of the type overrides the method. */
    private static boolean isOverridden(Class<?> type, Method method) throws ReflectiveOperationException {
        var replacement = Rules.replacement(type.getName().replace('.', '/'));
        if (replacement == null) {
            return false;
        }
        var subclass = Class.forName(replacement.replace('/', '.'));
        return subclass.getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass() == subclass;
    }

    /** Returns whether the agent changes a class that contains nothing but a call of the method. */
    private static boolean isRewritten(CallSiteTransformer transformer, Class<?> type, Method method) {
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        var instanceCall = type.isInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
        var owner = ClassDesc.of(type.getName());
        var descriptor = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .describeConstable()
                .orElseThrow();
        // The class is never loaded, so the arguments need not have the right types.
        byte[] bytes = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS)
                .build(
                        ClassDesc.of("com.example.Caller"),
                        caller -> caller.withMethodBody("call", ConstantDescs.MTD_void, ClassFile.ACC_STATIC, code -> {
                            for (int i = 0; i <= 2 * method.getParameterCount(); i++) {
                                code.aconst_null();
                            }
                            code.invoke(
                                            isStatic ? Opcode.INVOKESTATIC : instanceCall,
                                            owner,
                                            method.getName(),
                                            descriptor,
                                            type.isInterface())
                                    .return_();
                        }));
        var self = ConcurrencyCoverageTest.class;
        return transformer.transform(
                        self.getClassLoader(), "com/example/Caller", null, self.getProtectionDomain(), bytes)
                != null;
    }
}
