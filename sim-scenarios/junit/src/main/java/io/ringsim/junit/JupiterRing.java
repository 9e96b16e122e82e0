package io.ringsim.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * A {@link TestRing} as a JUnit Jupiter extension. This class is loaded only if the application has Jupiter.
 *
 * <p>JUnit cannot report that a test class is the last to use a ring: build tools may launch JUnit once per class, and
 * Spring keeps its contexts until the JVM exits. A ring is therefore considered shared, and keeps running, unless an
 * initializer of the test class that uses it has created it. A ring that is not shared becomes idle when its tests have
 * ended. The oldest idle ring is closed when there are more than {@link #MAX_IDLE_RINGS}.
 */
final class JupiterRing extends TestRing
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                InvocationInterceptor,
                ParameterResolver {
    private static final int MAX_IDLE_RINGS = 4;

    /**
     * The unshared rings whose tests have ended, oldest first. The monitor of this queue also guards
     * {@link #activeContextIds} and {@link #isShared} of all rings.
     */
    private static final Deque<JupiterRing> IDLE_RINGS = new ArrayDeque<>();

    private static final AtomicLong LOCK_ORDER = new AtomicLong();
    private static final ThreadLocal<List<JupiterRing>> LOCKED_RINGS = ThreadLocal.withInitial(ArrayList::new);

    /** Faults affect the whole ring, so its tests take turns. */
    private final ReentrantLock lock = new ReentrantLock();

    private final long lockOrder = LOCK_ORDER.incrementAndGet();
    /** The constructor or static initializer that created the ring, if any. */
    private final Optional<StackWalker.StackFrame> initializer;

    /** The JUnit ids of the test classes and tests that are using the ring. */
    private final Set<String> activeContextIds = new HashSet<>();
    /** Whether the ring may outlive the test class that uses it, so that it is never closed as an idle ring. */
    private boolean isShared;

    /** Switches the sessions back to the keyspaces that they had before the current test. Guarded by {@link #lock}. */
    private Runnable restoreKeyspaces = () -> {};

    private JupiterRing(RingDefinition definition, Optional<StackWalker.StackFrame> initializer) {
        super(definition);
        this.initializer = initializer;
    }

    static TestRing create(RingDefinition definition) {
        return new JupiterRing(definition, findInitializer());
    }

    /** Returns the innermost constructor ({@code <init>}) or static initializer ({@code <clinit>}) on the stack. */
    private static Optional<StackWalker.StackFrame> findInitializer() {
        var walker = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
        return walker.walk(frames ->
                frames.filter(frame -> frame.getMethodName().endsWith("init>")).findFirst());
    }

    /** Returns true if a field initializer of this test class, of its instance or of an enclosing class created the ring. */
    private boolean belongsTo(Class<?> test) {
        if (initializer.filter(frame -> isInitializerOf(frame, test)).isPresent()) {
            return true;
        }
        Class<?> enclosingClass = test.getEnclosingClass();
        return enclosingClass != null && belongsTo(enclosingClass);
    }

    private static boolean isInitializerOf(StackWalker.StackFrame frame, Class<?> test) {
        boolean isConstructor = frame.getMethodName().equals("<init>");
        return isConstructor
                ? frame.getDeclaringClass().isAssignableFrom(test)
                : frame.getDeclaringClass().equals(test);
    }

    /** Starts the ring and marks it as shared, because a caller that starts a ring also decides when to close it. */
    @Override
    public TestRing start() {
        synchronized (IDLE_RINGS) {
            isShared = true;
            IDLE_RINGS.remove(this);
        }
        return super.start();
    }

    /**
     * Registers a test class or test as a user of the ring, and starts the ring unless it is running. The ring becomes
     * shared if it is used again after it was idle, or by a class that did not create it.
     */
    private void startForContext(ExtensionContext context) {
        synchronized (IDLE_RINGS) {
            boolean wasIdle = IDLE_RINGS.remove(this);
            isShared |= wasIdle || !belongsTo(context.getRequiredTestClass());
            activeContextIds.add(context.getUniqueId());
        }
        super.start();
    }

    /** Unregisters a test class or test, and closes the oldest idle ring if there are now too many idle rings. */
    private void releaseFromContext(ExtensionContext context) {
        synchronized (IDLE_RINGS) {
            boolean wasActive = activeContextIds.remove(context.getUniqueId());
            boolean wasLastUser = wasActive && activeContextIds.isEmpty();
            if (wasLastUser && !isShared) {
                IDLE_RINGS.add(this);
            }
            if (IDLE_RINGS.size() > MAX_IDLE_RINGS) {
                IDLE_RINGS.remove().close();
            }
        }
    }

    /**
     * Locks this ring for the current thread, which may already hold the locks of other rings. If this ring is busy, the
     * thread releases those locks and acquires all of them in one global order, which prevents deadlocks.
     */
    private void lock() {
        var lockedRings = LOCKED_RINGS.get();
        if (lock.tryLock()) {
            lockedRings.add(this);
            return;
        }
        lockedRings.forEach(ring -> ring.lock.unlock());
        lockedRings.add(this);
        lockedRings.sort(Comparator.comparingLong(ring -> ring.lockOrder));
        lockedRings.forEach(ring -> ring.lock.lock());
    }

    private void unlock() {
        if (LOCKED_RINGS.get().remove(this)) {
            lock.unlock();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        startForContext(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        lock();
        startForContext(context);
        clearAsked();
        restoreKeyspaces = startedRing().saveKeyspaces();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        try {
            // JUnit also calls this method if another extension failed before beforeEach.
            if (lock.isHeldByCurrentThread()) {
                try {
                    reset();
                } finally {
                    restoreKeyspaces.run();
                }
            }
        } finally {
            unlock();
            releaseFromContext(context);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        releaseFromContext(context);
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> invocation, ExtensionContext context)
            throws Throwable {
        lock();
        try {
            method.proceed();
        } finally {
            unlock();
        }
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> invocation, ExtensionContext context)
            throws Throwable {
        lock();
        try {
            method.proceed();
            reset();
        } finally {
            unlock();
        }
    }

    /** Leaves {@code @Autowired} parameters and constructors to Spring, because JUnit rejects competing resolvers. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        String typeName = parameter.getParameter().getType().getName();
        return typeName.equals("com.datastax.oss.driver.api.core.CqlSession")
                && !hasSpringAnnotation(parameter.getParameter())
                && !hasSpringAnnotation(parameter.getDeclaringExecutable());
    }

    private static boolean hasSpringAnnotation(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().startsWith("org.springframework.beans."));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return session();
    }
}
