package io.ringsim.runtime.junit;

import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.SeedRun;
import io.ringsim.runtime.SeedRun.Verdict;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.Sweep;
import io.ringsim.runtime.commandline.BuildTool;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.IncompleteExecutionException;
import org.opentest4j.TestAbortedException;

/** The JUnit invocation of one {@link SeedRun}. It injects parameters, and turns the verdict into a test result. */
final class SeededRun
        implements TestTemplateInvocationContext,
                InvocationInterceptor,
                AfterEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                TestWatcher {
    private static final List<Class<?>> PARAMETERS =
            List.of(Simulation.class, SimulationSettings.class, Recorder.class);

    private final Sweep sweep;
    private final SeedRun run;
    private @Nullable Thread driver;
    private @Nullable Throwable reported;
    private boolean isConcluded;

    SeededRun(Sweep sweep, SeedRun run) {
        this.sweep = sweep;
        this.run = run;
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return run.name();
    }

    /** Begins the run, because no later callback precedes the construction of a nested test's outer instance. */
    @Override
    public List<Extension> getAdditionalExtensions() {
        if (driver == null) {
            driver = Thread.currentThread();
            run.begin();
        }
        return List.of(this);
    }

    /** Ends the run after all callbacks. JUnit calls none if the invocation is filtered out or has no test instance. */
    void release() {
        if (driver == null) {
            sweep.skipped();
        }
        run.close();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return PARAMETERS.contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        var type = parameter.getParameter().getType();
        if (type == Simulation.class) {
            return run.simulation();
        }
        return type == Recorder.class ? run.recorder() : run.settings();
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        proceedOnDriver(call);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (isConcluded) { // a @BeforeEach method has failed
            call.skip();
            return;
        }
        proceedOnDriver(call);
        run.endTest();
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        proceedOnDriver(call);
    }

    private void proceedOnDriver(Invocation<Void> call) throws Throwable {
        if (Thread.currentThread() != driver) {
            throw run.reject(
                    "JUnit moved the test to thread \"" + Thread.currentThread().getName()
                            + "\", which is outside the simulation. Write @Timeout(value = ..., threadMode = SAME_THREAD)");
        }
        call.proceed();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        fail(context, thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        fail(context, thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        fail(context, thrown);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent() || isConcluded) {
            return;
        }
        Throwable failure = null;
        try {
            run.verify();
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
        }
        conclude(context, failure);
    }

    /** Ends the sweep after a failure in a constructor or another extension, which JUnit has reported directly. */
    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable thrown) {
        if (reported == null && thrown != null) {
            sweep.stop();
            ReplayException.attach(command(context), thrown);
        }
    }

    private void fail(ExtensionContext context, Throwable thrown) throws Throwable {
        if (thrown instanceof IncompleteExecutionException) {
            throw thrown;
        }
        if (isConcluded) { // an @AfterEach method failed after an earlier failure
            if (reported != null && thrown != reported) {
                reported.addSuppressed(thrown);
            }
            return;
        }
        if (isJUnitTimeout(thrown)) {
            run.timedOut();
        }
        conclude(context, thrown);
    }

    private static boolean isJUnitTimeout(Throwable thrown) {
        return thrown instanceof TimeoutException
                && Stream.of(thrown.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().startsWith("org.junit."));
    }

    /** Throws the exception that stands for the verdict, unless the run has passed. */
    private void conclude(ExtensionContext context, @Nullable Throwable thrown) {
        isConcluded = true;
        if (run.hasPauses()) {
            allowUnusedStubs(context);
        }
        var verdict = run.conclude(thrown);
        if (verdict instanceof Verdict.Deferred deferred) {
            throw abort(deferred.summary());
        }
        if (verdict instanceof Verdict.Rejected rejected) {
            throw report(rejected.reason());
        }
        if (verdict instanceof Verdict.Failed failed) {
            // Gradle's console does not print suppressed exceptions.
            var replay = BuildTool.current().isGradle() ? "\nReplay: " + command(context) : "";
            var error = SeededTests.withDetails(failed.thrown(), failed.report() + replay);
            ReplayException.attach(command(context), error);
            throw report(error);
        }
        if (verdict instanceof Verdict.Finding finding) {
            finding.print(
                    SeededTests.name(context.getRequiredTestClass()) + "."
                            + context.getRequiredTestMethod().getName(),
                    command(context));
        }
        if (thrown != null && hasOtherExtensions(context)) {
            throw abort("the test did not run to its end under a pause: " + thrown);
        }
    }

    /** Another extension may verify a test that seems to have passed, and RingSim cannot catch its exception. */
    private static boolean hasOtherExtensions(ExtensionContext context) {
        return AnnotationSupport.findRepeatableAnnotations(context.getRequiredTestMethod(), ExtendWith.class)
                                .size()
                        > 1
                || context.getRequiredTestInstances().getAllInstances().stream()
                        .anyMatch(test -> !AnnotationSupport.findRepeatableAnnotations(
                                                test.getClass(), ExtendWith.class)
                                        .isEmpty()
                                || !AnnotationSupport.findAnnotatedFields(test.getClass(), RegisterExtension.class)
                                        .isEmpty());
    }

    /** After a pause, a correct program may skip a call. The seeds without pauses still check Mockito's stubs. */
    private static void allowUnusedStubs(ExtensionContext context) {
        var session = context.getStore(ExtensionContext.Namespace.create("org.mockito"))
                .get("session");
        if (session != null) {
            ReflectionSupport.findMethods(
                            session.getClass(),
                            method -> method.getName().equals("setStrictness"),
                            HierarchyTraversalMode.BOTTOM_UP)
                    .forEach(method -> Stream.of(method.getParameterTypes()[0].getEnumConstants())
                            .filter(strictness -> strictness.toString().equals("LENIENT"))
                            .forEach(lenient -> ReflectionSupport.invokeMethod(method, session, lenient)));
        }
    }

    private TestAbortedException abort(String reason) {
        var aborted = new TestAbortedException(reason);
        aborted.setStackTrace(new StackTraceElement[0]);
        return report(aborted);
    }

    private <T extends Throwable> T report(T result) {
        reported = result;
        return result;
    }

    private String command(ExtensionContext context) {
        return SeededTests.command(
                context.getRequiredTestClass(),
                context.getRequiredTestMethod().getName(),
                run.settings().seed());
    }
}
