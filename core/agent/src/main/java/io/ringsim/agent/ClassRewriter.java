package io.ringsim.agent;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Instruments the methods of one class. A class annotated with {@code @RealWorld} is left unchanged. */
final class ClassRewriter extends ClassVisitor {
    private static final String DEFAULT_EXECUTOR = "defaultExecutor";
    private static final String DEFAULT_EXECUTOR_TYPE = "()Ljava/util/concurrent/Executor;";

    private String name = "";
    private String superName = "";
    private boolean isRealWorld;
    private boolean overridesDefaultExecutor;
    private boolean overridesStart;
    private boolean overridesHashCode;
    private boolean changed;
    private int version;
    private final boolean hasRedirections;
    private final ClassHierarchy hierarchy;

    /** Without redirections only the static initializer is parsed, and the other methods are copied. */
    ClassRewriter(ClassVisitor next, ClassHierarchy hierarchy, boolean hasRedirections) {
        super(Opcodes.ASM9, next);
        this.hierarchy = hierarchy;
        this.hasRedirections = hasRedirections;
    }

    /**
     * Returns the hook for a call, including calls to methods inherited from a JDK class, or null if the call is not
     * redirected.
     */
    Rules.@Nullable Target find(String type, String method, String descriptor) {
        return hierarchy.find(type, method, descriptor);
    }

    boolean hasChanged() {
        return changed && !isRealWorld;
    }

    void markChanged() {
        changed = true;
    }

    String name() {
        return name;
    }

    @Override
    public void visit(
            int version,
            int access,
            String name,
            @Nullable String signature,
            @Nullable String superName,
            String @Nullable [] interfaces) {
        this.name = name;
        this.version = version;
        this.superName = superName == null ? "" : superName;
        var parent = Rules.parent(this.superName);
        changed |= !parent.equals(this.superName);
        super.visit(version, access, name, signature, superName == null ? null : parent, interfaces);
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
        boolean isGuarded = GuardedMethod.appliesTo(access) && Rules.guardsMonitorsOf(this.name) && !isRealWorld;
        changed |= isGuarded;
        var next = isGuarded
                ? GuardedMethod.of(cv, this.name, access, name, descriptor, signature, exceptions)
                : super.visitMethod(access, name, descriptor, signature, exceptions);
        if (name.equals(StaticInitializer.NAME)) {
            changed = true;
            next = new StaticInitializer(next, this.name, version);
        }
        if (CheckedTell.appliesTo(this.name, name)) {
            changed = true;
            next = new CheckedTell(next);
        }
        return hasRedirections ? new MethodRewriter(next, this, superName, name.equals("<init>")) : next;
    }

    /**
     * Adds overrides to subclasses of JDK classes. A {@code CompletableFuture} subclass, such as the one that Akka's
     * Java API returns, gets a {@code defaultExecutor} that avoids the common pool. A {@code Thread} subclass gets a
     * {@code start} that calls the hook, because calls that name the subclass are not redirected. The classes
     * of {@link Rules#needsFixedHash} get a constant {@code hashCode}.
     */
    @Override
    public void visitEnd() {
        if (Rules.needsFixedHash(name) && !overridesHashCode) {
            var method = super.visitMethod(Opcodes.ACC_PUBLIC, "hashCode", "()I", null, null);
            method.visitCode();
            method.visitInsn(Opcodes.ICONST_1);
            method.visitInsn(Opcodes.IRETURN);
            method.visitMaxs(1, 1);
            method.visitEnd();
            changed = true;
        }
        if (superName.equals(TypeNames.COMPLETABLE_FUTURE) && !overridesDefaultExecutor) {
            var method = super.visitMethod(Opcodes.ACC_PUBLIC, DEFAULT_EXECUTOR, DEFAULT_EXECUTOR_TYPE, null, null);
            method.visitCode();
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC, TypeNames.FUTURE_HOOKS, "executor", DEFAULT_EXECUTOR_TYPE, false);
            method.visitInsn(Opcodes.ARETURN);
            method.visitMaxs(1, 1);
            method.visitEnd();
            changed = true;
        }
        if (superName.equals(TypeNames.THREAD) && !overridesStart) {
            var method = super.visitMethod(Opcodes.ACC_PUBLIC, "start", "()V", null, null);
            method.visitCode();
            method.visitVarInsn(Opcodes.ALOAD, 0);
            MethodRewriter.emitThreadStart(name, method);
            method.visitInsn(Opcodes.RETURN);
            method.visitMaxs(2, 1);
            method.visitEnd();
            changed = true;
        }
        super.visitEnd();
    }
}
