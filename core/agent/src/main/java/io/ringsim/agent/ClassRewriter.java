package io.ringsim.agent;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Instruments the methods of one class. A class annotated with {@code @RealWorld} is left unchanged. */
final class ClassRewriter extends ClassVisitor {
    private static final String DEFAULT_EXECUTOR = "defaultExecutor";
    private static final String DEFAULT_EXECUTOR_TYPE = "()Ljava/util/concurrent/Executor;";

    private String className = "";
    private String superName = "";
    private boolean isInterface;
    private boolean isRealWorld;
    private boolean overridesDefaultExecutor;
    private boolean overridesStart;
    private boolean overridesHashCode;
    private boolean hasChanged;
    private int version;
    private final boolean hasRedirections;
    private final ClassHierarchy hierarchy;
    private final List<Bridge> bridges = new ArrayList<>();

    /**
     * Creates the rewriter of one class.
     *
     * @param hasRedirections whether the class may contain calls to redirect. If false, only the static initializer is
     *     instrumented, and the other methods are copied without being parsed.
     */
    ClassRewriter(ClassVisitor next, ClassHierarchy hierarchy, boolean hasRedirections) {
        super(Opcodes.ASM9, next);
        this.hierarchy = hierarchy;
        this.hasRedirections = hasRedirections;
    }

    /**
     * Returns the hook for a call, including calls to methods inherited from a JDK class, or null if the call is not
     * redirected.
     */
    Rules.@Nullable Target findHook(String type, String method, String descriptor) {
        return hierarchy.findHook(type, method, descriptor);
    }

    /** Adds a {@link Bridge} for a method or constructor reference to the class, and returns the bridge's handle. */
    Handle addBridge(Handle call) {
        markChanged();
        var bridge = new Bridge("ringsim$bridge$" + bridges.size(), call);
        bridges.add(bridge);
        return new Handle(Opcodes.H_INVOKESTATIC, className, bridge.name(), bridge.descriptor(), isInterface);
    }

    boolean hasChanged() {
        return hasChanged && !isRealWorld;
    }

    void markChanged() {
        hasChanged = true;
    }

    String className() {
        return className;
    }

    @Override
    public void visit(
            int version,
            int access,
            String name,
            @Nullable String signature,
            @Nullable String superName,
            String @Nullable [] interfaces) {
        this.className = name;
        this.version = version;
        this.isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        this.superName = superName == null ? "" : superName;
        hasChanged |= Rules.isReplacedAsSuperclass(this.superName);
        var newSuperName = superName == null ? null : Rules.superclassFor(superName);
        super.visit(version, access, name, signature, newSuperName, interfaces);
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        isRealWorld |= MethodRewriter.REAL_WORLD.equals(descriptor);
        return super.visitAnnotation(descriptor, visible);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        overridesDefaultExecutor |= name.equals(DEFAULT_EXECUTOR) && descriptor.equals(DEFAULT_EXECUTOR_TYPE);
        overridesStart |= name.equals("start") && descriptor.equals("()V");
        overridesHashCode |= name.equals("hashCode") && descriptor.equals("()I");
        // Each visitor below wraps the previous one.
        boolean isGuarded = GuardedMethod.appliesTo(access) && Rules.guardsMonitorsOf(className) && !isRealWorld;
        hasChanged |= isGuarded;
        var next = isGuarded
                ? GuardedMethod.of(cv, className, access, name, descriptor, signature, exceptions)
                : super.visitMethod(access, name, descriptor, signature, exceptions);
        if (name.equals(StaticInitializer.NAME)) {
            hasChanged = true;
            next = new StaticInitializer(next, className, version);
        }
        if (CheckedTell.appliesTo(className, name)) {
            hasChanged = true;
            next = new CheckedTell(next);
        }
        return hasRedirections ? new MethodRewriter(next, this, superName, name.equals("<init>")) : next;
    }

    /**
     * Adds the bridges, and overrides to subclasses of JDK classes. A {@code CompletableFuture} subclass, such as the
     * one that Akka's Java API returns, gets a {@code defaultExecutor} that avoids the common pool. A {@code Thread}
     * subclass gets a {@code start} that calls the hook, because calls that name the subclass are not redirected. The
     * classes of {@link Rules#needsFixedHash} get a constant {@code hashCode}.
     */
    @Override
    public void visitEnd() {
        for (var bridge : bridges) {
            bridge.emitBody(visitMethod(Bridge.ACCESS, bridge.name(), bridge.descriptor(), null, null));
        }
        if (Rules.needsFixedHash(className) && !overridesHashCode) {
            addConstantHashCode();
        }
        if (superName.equals(TypeNames.COMPLETABLE_FUTURE) && !overridesDefaultExecutor) {
            addDefaultExecutor();
        }
        if (superName.equals(TypeNames.THREAD) && !overridesStart) {
            addThreadStart();
        }
        super.visitEnd();
    }

    private void addConstantHashCode() {
        var method = beginPublicMethod("hashCode", "()I");
        method.visitInsn(Opcodes.ICONST_1);
        method.visitInsn(Opcodes.IRETURN);
        method.visitMaxs(1, 1);
        method.visitEnd();
    }

    private void addDefaultExecutor() {
        var method = beginPublicMethod(DEFAULT_EXECUTOR, DEFAULT_EXECUTOR_TYPE);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.FUTURE_HOOKS, "executor", DEFAULT_EXECUTOR_TYPE, false);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(1, 1);
        method.visitEnd();
    }

    private void addThreadStart() {
        var method = beginPublicMethod("start", "()V");
        method.visitVarInsn(Opcodes.ALOAD, 0);
        MethodRewriter.emitThreadStart(className, method);
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(2, 1);
        method.visitEnd();
    }

    private MethodVisitor beginPublicMethod(String methodName, String descriptor) {
        markChanged();
        var method = super.visitMethod(Opcodes.ACC_PUBLIC, methodName, descriptor, null, null);
        method.visitCode();
        return method;
    }
}
