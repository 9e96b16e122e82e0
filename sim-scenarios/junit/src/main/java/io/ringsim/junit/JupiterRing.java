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
 * <p>JUnit cannot report that a class is the last to use a ring: build tools may launch it once per class, and Spring keeps its
 * contexts until the JVM exits. So a ring keeps running, unless it evidently belongs to one test class or instance.
 */
final class JupiterRing extends TestRing
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                InvocationInterceptor,
                ParameterResolver {
    private static final int MAX_IDLE_RINGS = 4;

    /** The unshared rings whose tests have ended, oldest first. Also guards the usage fields of all rings. */
    private static final Deque<JupiterRing> IDLE_RINGS = new ArrayDeque<>();

    private static final AtomicLong LOCK_ORDER = new AtomicLong();
    private static final ThreadLocal<List<JupiterRing>> LOCKED_RINGS = ThreadLocal.withInitial(ArrayList::new);

    /** Faults affect the whole ring, so its tests take turns. */
    private final ReentrantLock lock = new ReentrantLock();

    private final long lockOrder = LOCK_ORDER.incrementAndGet();
    private final Optional<StackWalker.StackFrame> initializer;
    private final Set<String> activeContextIds = new HashSet<>();
    private boolean isShared;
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

    @Override
    public TestRing start() {
        synchronized (IDLE_RINGS) {
            isShared = true;
            IDLE_RINGS.remove(this);
        }
        return super.start();
    }

    private void enter(ExtensionContext context) {
        synchronized (IDLE_RINGS) {
            boolean wasIdle = IDLE_RINGS.remove(this);
            isShared |= wasIdle || !belongsTo(context.getRequiredTestClass());
            activeContextIds.add(context.getUniqueId());
        }
        super.start();
    }

    private void leave(ExtensionContext context) {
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

    /** A test may have several rings. Locking them in one global order prevents deadlocks. */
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
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        lock();
        enter(context);
        clearAsked();
        restoreKeyspaces = running().saveKeyspaces();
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
            leave(context);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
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
