package io.ringsim.agent;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Redirects the calls in one method to the hooks of the simulation runtime. */
final class MethodRewriter extends MethodVisitor {
    static final String REAL_WORLD = "Lio/ringsim/runtime/RealWorld;";
    private static final String LAMBDAS = "java/lang/invoke/LambdaMetafactory";
    private static final String EXECUTOR = "()Ljava/util/concurrent/Executor;";

    private final ClassRewriter owner;
    private final String superName;
    private final boolean isConstructor;
    private boolean isRealWorld;

    MethodRewriter(MethodVisitor next, ClassRewriter owner, String superName, boolean isConstructor) {
        super(Opcodes.ASM9, next);
        this.owner = owner;
        this.superName = superName;
        this.isConstructor = isConstructor;
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        isRealWorld |= REAL_WORLD.equals(descriptor);
        return super.visitAnnotation(descriptor, visible);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        var fileWrite = isRealWorld ? null : FileWrite.of(type, name);
        if (fileWrite != null) {
            owner.markChanged();
            fileWrite.emitHook(mv, descriptor);
        }
        if (!isRealWorld && opcode == Opcodes.INVOKESPECIAL && type.equals(TypeNames.THREAD) && name.equals("start")) {
            owner.markChanged();
            emitThreadStart(owner.name(), mv);
            return;
        }
        if (opcode == Opcodes.INVOKESPECIAL
                && type.equals(superName)
                && !Rules.parent(type).equals(type)) {
            super.visitMethodInsn(opcode, Rules.parent(type), name, descriptor, isInterface);
            return;
        }
        if (!isRealWorld && opcode != Opcodes.INVOKESPECIAL && Rules.isForbidden(type, name)) {
            emitRejection(type + "." + name);
        }
        if (isRealWorld || opcode == Opcodes.INVOKESPECIAL) {
            if (isRealWorld || !name.equals("<init>") || !construct(type, descriptor)) {
                super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
            }
            return;
        }
        emitRedirectedCall(opcode, type, name, descriptor, isInterface);
    }

    /** Emits the hook that replaces a call, or the call itself if no rule applies to it. */
    private void emitRedirectedCall(int opcode, String type, String name, String descriptor, boolean isInterface) {
        var unsupported = Rules.unsupported(type, name);
        if (unsupported != null) {
            owner.markChanged();
            super.visitLdcInsn(unsupported);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, TypeNames.THREAD_HOOKS, "unsupported", "(Ljava/lang/String;)V", false);
        }
        if (Rules.isReflectiveCall(type, name)) {
            emitMethodReplacement();
        }
        var counted = Rules.counterHook(owner.name(), type, name, descriptor);
        var target = counted == null ? owner.find(type, name, descriptor) : counted;
        if (target == null) {
            target = Rules.mapHook(owner.name(), type, name, descriptor);
        }
        if (target != null) {
            owner.markChanged();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, target.owner(), target.name(), target.descriptor(), false);
        } else if (Rules.needsExecutor(type, name, descriptor)) {
            owner.markChanged();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.FUTURE_HOOKS, "executor", EXECUTOR, false);
            super.visitMethodInsn(opcode, type, name, Rules.withExecutor(descriptor), isInterface);
        } else {
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        }
    }

    /**
     * Emits the hook call that replaces {@code super.start()} in the given {@code Thread} subclass, for the thread on
     * top of the operand stack.
     */
    static void emitThreadStart(String subclass, MethodVisitor method) {
        method.visitLdcInsn(Type.getObjectType(subclass));
        method.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                TypeNames.THREAD_HOOKS,
                "start",
                "(L" + TypeNames.THREAD + ";Ljava/lang/Class;)V",
                false);
    }

    @Override
    public void visitInsn(int opcode) {
        if (!isRealWorld && opcode == Opcodes.MONITORENTER && Rules.guardsMonitorsOf(owner.name())) {
            owner.markChanged();
            super.visitInsn(Opcodes.DUP);
            emitMonitorHook(mv);
        }
        super.visitInsn(opcode);
    }

    /**
     * Emits a call that reports the monitor on top of the operand stack to the simulation, before the monitor is
     * entered.
     */
    static void emitMonitorHook(MethodVisitor method) {
        method.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.MONITOR_HOOKS, "enter", "(Ljava/lang/Object;)V", false);
    }

    /**
     * Emits a call that replaces the {@code Method} below the two arguments of {@code invoke}. The call of {@code invoke}
     * stays in place, because it checks the permissions of its caller.
     */
    private void emitMethodReplacement() {
        owner.markChanged();
        super.visitInsn(Opcodes.DUP2_X1);
        super.visitInsn(Opcodes.POP2);
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                TypeNames.THREAD_HOOKS,
                "reflected",
                "(Ljava/lang/reflect/Method;)Ljava/lang/reflect/Method;",
                false);
        super.visitInsn(Opcodes.DUP_X2);
        super.visitInsn(Opcodes.POP);
    }

    /** Emits a check that rejects the following call if a simulated actor or task makes it. */
    private void emitRejection(String call) {
        owner.markChanged();
        super.visitLdcInsn(call.replace('/', '.'));
        super.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.SOCKET_HOOKS, "refuse", "(Ljava/lang/String;)V", false);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (!isRealWorld && opcode == Opcodes.NEW && Rules.isForbidden(type, "<init>")) {
            emitRejection("new " + type);
        }
        var replacement = opcode == Opcodes.NEW ? replacement(type) : null;
        if (replacement != null) {
            owner.markChanged();
        }
        super.visitTypeInsn(opcode, replacement == null ? type : replacement);
    }

    /**
     * Returns the class to instantiate in place of {@code type}, or null. There is no replacement in the constructor of
     * a subclass of {@code type}, where {@code <init>} may be the call to {@code super}.
     */
    private @Nullable String replacement(String type) {
        return isRealWorld
                        || (isConstructor
                                && superName.equals(type)
                                && Rules.parent(type).equals(type))
                ? null
                : Rules.replacement(type);
    }

    private boolean construct(String type, String descriptor) {
        var replacement = replacement(type);
        if (replacement != null) {
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, replacement, "<init>", descriptor, false);
            return true;
        }
        var seed = descriptor.equals("()V") ? Rules.seed(type) : null;
        if (seed == null) {
            return false;
        }
        owner.markChanged();
        super.visitMethodInsn(Opcodes.INVOKESTATIC, seed.owner(), seed.name(), seed.descriptor(), false);
        super.visitMethodInsn(Opcodes.INVOKESPECIAL, type, "<init>", "(J)V", false);
        return true;
    }

    /**
     * Redirects method references such as {@code System::nanoTime}, which appear as bootstrap arguments of
     * {@code invokedynamic}.
     */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        var redirected = arguments.clone();
        var captured = descriptor;
        for (int i = 0; i < redirected.length; i++) {
            if (!isRealWorld && redirected[i] instanceof Handle handle) {
                var hook = redirect(handle);
                redirected[i] = hook;
                if (hook.getTag() != handle.getTag() && bootstrap.getOwner().equals(LAMBDAS)) {
                    captured = withReceiver(descriptor, Type.getArgumentTypes(hook.getDesc())[0]);
                }
            }
        }
        super.visitInvokeDynamicInsn(name, captured, bootstrap, redirected);
    }

    /**
     * Changes the type of a bound receiver, as in {@code future::get}, to the exact parameter type of the static hook.
     * The lambda metafactory requires an exact match.
     */
    private static String withReceiver(String descriptor, Type receiver) {
        var bound = Type.getArgumentTypes(descriptor);
        if (bound.length == 0) {
            return descriptor;
        }
        bound[0] = receiver;
        return Type.getMethodDescriptor(Type.getReturnType(descriptor), bound);
    }

    private Handle redirect(Handle handle) {
        if (handle.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            var replacement = Rules.replacement(handle.getOwner());
            return replacement == null
                    ? handle
                    : changed(new Handle(handle.getTag(), replacement, handle.getName(), handle.getDesc(), false));
        }
        var target = owner.find(handle.getOwner(), handle.getName(), handle.getDesc());
        return target == null
                ? handle
                : changed(
                        new Handle(Opcodes.H_INVOKESTATIC, target.owner(), target.name(), target.descriptor(), false));
    }

    private Handle changed(Handle handle) {
        owner.markChanged();
        return handle;
    }
}
