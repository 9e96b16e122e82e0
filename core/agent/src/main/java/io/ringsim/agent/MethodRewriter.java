package io.ringsim.agent;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Redirects the calls, constructors and method references in one method to the hooks of the simulation runtime, and
 * reports the monitors that the method enters. A method annotated with {@code @RealWorld} keeps its original calls.
 */
final class MethodRewriter extends MethodVisitor {
    static final String REAL_WORLD = "Lio/ringsim/runtime/RealWorld;";
    private static final String LAMBDA_METAFACTORY = "java/lang/invoke/LambdaMetafactory";
    private static final Rules.Target EXECUTOR_HOOK =
            new Rules.Target(TypeNames.FUTURE_HOOKS, "executorOf", "(Ljava/lang/Object;)" + TypeNames.EXECUTOR);

    private final ClassRewriter classRewriter;
    private final String superName;
    private final boolean isConstructor;
    private boolean isRealWorld;

    /** The instances of the superclass that were allocated, and whose constructor has not been called yet. */
    private int pendingInstances;

    MethodRewriter(MethodVisitor next, ClassRewriter classRewriter, String superName, boolean isConstructor) {
        super(Opcodes.ASM9, next);
        this.classRewriter = classRewriter;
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
            classRewriter.markChanged();
            fileWrite.emitHook(mv, descriptor);
        }
        if (opcode == Opcodes.INVOKESPECIAL) {
            emitSpecialCall(type, name, descriptor, isInterface);
        } else if (isRealWorld) {
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        } else {
            emitChecks(type, name, descriptor);
            emitRedirectedCall(opcode, type, name, descriptor, isInterface);
        }
    }

    /** Emits an {@code invokespecial}: a call to a constructor, a method of the superclass, or a private method. */
    private void emitSpecialCall(String type, String name, String descriptor, boolean isInterface) {
        boolean startsThread = type.equals(TypeNames.THREAD) && name.equals("start");
        if (startsThread && !isRealWorld) {
            classRewriter.markChanged();
            emitThreadStart(classRewriter.className(), mv);
        } else if (type.equals(superName) && Rules.isReplacedAsSuperclass(type)) {
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, Rules.superclassFor(type), name, descriptor, isInterface);
        } else if (name.equals("<init>") && !isRealWorld) {
            emitConstructorCall(type, descriptor);
        } else {
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, type, name, descriptor, isInterface);
        }
    }

    /** Emits the hooks that precede a forbidden, unsupported or reflective call. */
    private void emitChecks(String type, String name, String descriptor) {
        if (Rules.isForbidden(type, name)) {
            emitRejection(type + "." + name);
        }
        var unsupportedMessage = ThreadRules.unsupportedMessage(type, name, descriptor);
        if (unsupportedMessage != null) {
            classRewriter.markChanged();
            super.visitLdcInsn(unsupportedMessage);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, TypeNames.THREAD_HOOKS, "unsupported", "(Ljava/lang/String;)V", false);
        }
        if (Rules.isReflectiveCall(type, name)) {
            emitMethodReplacement();
        }
    }

    /** Emits the hook that replaces a call, or the call itself if no rule applies to it. */
    private void emitRedirectedCall(int opcode, String type, String name, String descriptor, boolean isInterface) {
        var target = Rules.counterHook(classRewriter.className(), type, name, descriptor);
        if (target == null) {
            target = classRewriter.findHook(type, name, descriptor);
        }
        if (target == null) {
            target = Rules.mapHook(classRewriter.className(), type, name, descriptor);
        }
        if (target != null) {
            emitHookedCall(target, opcode, type, name, descriptor, isInterface);
        } else if (Rules.needsExecutor(type, name, descriptor)) {
            emitCopyOfReceiver(Type.getArgumentCount(descriptor));
            emitHook(EXECUTOR_HOOK);
            super.visitMethodInsn(opcode, type, name, Rules.withExecutor(descriptor), isInterface);
        } else {
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        }
    }

    /** Pushes the receiver that lies below one or two object arguments. */
    private void emitCopyOfReceiver(int arguments) {
        if (arguments == 1) {
            super.visitInsn(Opcodes.DUP2);
            super.visitInsn(Opcodes.POP);
        } else {
            super.visitInsn(Opcodes.DUP2_X1);
            super.visitInsn(Opcodes.POP2);
            super.visitInsn(Opcodes.DUP_X2);
        }
    }

    private void emitHookedCall(
            Rules.Target hook, int opcode, String type, String name, String descriptor, boolean isInterface) {
        switch (hook.role()) {
            case REPLACEMENT -> emitHook(hook);
            case LAST_ARGUMENT -> {
                emitHook(hook);
                int end = hook.descriptor().indexOf(')');
                var oldParameter = hook.descriptor().substring(1, end);
                var newParameter = hook.descriptor().substring(end + 1);
                var overload = descriptor.replace(oldParameter + ")", newParameter + ")");
                super.visitMethodInsn(opcode, type, name, overload, isInterface);
            }
            case RESULT -> {
                super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
                emitHook(hook);
                var result = name.equals("<init>") ? Type.getObjectType(type) : Type.getReturnType(descriptor);
                if (result.getSort() == Type.OBJECT) {
                    super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
                }
            }
        }
    }

    private void emitHook(Rules.Target hook) {
        classRewriter.markChanged();
        super.visitMethodInsn(Opcodes.INVOKESTATIC, hook.owner(), hook.name(), hook.descriptor(), false);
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
        boolean entersGuardedMonitor =
                opcode == Opcodes.MONITORENTER && Rules.guardsMonitorsOf(classRewriter.className());
        if (entersGuardedMonitor && !isRealWorld) {
            classRewriter.markChanged();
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
        classRewriter.markChanged();
        // Move the Method to the top of the stack, pass it through the hook, and move the result back below the
        // arguments.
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
        classRewriter.markChanged();
        super.visitLdcInsn(call.replace('/', '.'));
        super.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.SOCKET_HOOKS, "refuse", "(Ljava/lang/String;)V", false);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        boolean createsForbiddenObject = opcode == Opcodes.NEW && Rules.isForbidden(type, "<init>");
        if (createsForbiddenObject && !isRealWorld) {
            emitRejection("new " + type);
        }
        if (opcode == Opcodes.NEW && type.equals(superName)) {
            pendingInstances++;
        }
        var replacement = opcode == Opcodes.NEW ? replacement(type) : null;
        if (replacement != null) {
            classRewriter.markChanged();
        }
        super.visitTypeInsn(opcode, replacement == null ? type : replacement);
    }

    /**
     * Returns the class to instantiate in place of {@code type}, or null. There is no replacement in the constructor of
     * a subclass of {@code type}, where {@code <init>} may be the call to {@code super}.
     */
    private @Nullable String replacement(String type) {
        boolean mayBeSuperCall = isConstructor && superName.equals(type);
        boolean keepsSuperclass = mayBeSuperCall && !Rules.isReplacedAsSuperclass(type);
        return isRealWorld || keepsSuperclass ? null : Rules.replacement(type);
    }

    /** Calls the constructor of the replacement class, or adapts the call, if a rule asks for it. */
    private void emitConstructorCall(String type, String descriptor) {
        boolean isSuperCall = type.equals(superName) && pendingInstances == 0;
        if (type.equals(superName) && !isSuperCall) {
            pendingInstances--;
        }
        var replacement = replacement(type);
        var hook = replacement == null ? Rules.findHook(type, "<init>", descriptor) : null;
        if (hook == null) {
            var owner = replacement == null ? type : replacement;
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, owner, "<init>", descriptor, false);
        } else if (isSuperCall && hook.role() == Rules.Role.RESULT) {
            // Unlike new, super(...) leaves no object on the operand stack.
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, type, "<init>", descriptor, false);
            super.visitVarInsn(Opcodes.ALOAD, 0);
            emitHook(hook);
            super.visitInsn(Opcodes.POP);
        } else {
            emitHookedCall(hook, Opcodes.INVOKESPECIAL, type, "<init>", descriptor, false);
        }
    }

    /**
     * Redirects method references such as {@code System::nanoTime}, which appear as bootstrap arguments of
     * {@code invokedynamic}.
     */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        var newArguments = arguments.clone();
        var callSiteDescriptor = descriptor;
        for (int i = 0; i < newArguments.length; i++) {
            if (!isRealWorld
                    && newArguments[i] instanceof Handle handle
                    && handle.getTag() != Opcodes.H_INVOKESPECIAL) {
                var hook = redirectHandle(handle);
                newArguments[i] = hook;
                boolean becameStatic = hook.getTag() != handle.getTag();
                if (becameStatic && bootstrap.getOwner().equals(LAMBDA_METAFACTORY)) {
                    callSiteDescriptor = withReceiverType(descriptor, hook);
                }
            }
        }
        super.visitInvokeDynamicInsn(name, callSiteDescriptor, bootstrap, newArguments);
    }

    /**
     * Changes the type of a bound receiver, as in {@code future::get}, to the exact parameter type of the static hook.
     * The lambda metafactory requires an exact match.
     */
    private static String withReceiverType(String descriptor, Handle hook) {
        var capturedTypes = Type.getArgumentTypes(descriptor);
        if (capturedTypes.length == 0) {
            return descriptor;
        }
        capturedTypes[0] = Type.getArgumentTypes(hook.getDesc())[0];
        return Type.getMethodDescriptor(Type.getReturnType(descriptor), capturedTypes);
    }

    /** Returns the handle of the replacement class, the hook or a bridge, or else the given handle. */
    private Handle redirectHandle(Handle handle) {
        var type = handle.getOwner();
        var name = handle.getName();
        var replacement = handle.getTag() == Opcodes.H_NEWINVOKESPECIAL ? Rules.replacement(type) : null;
        if (replacement != null) {
            classRewriter.markChanged();
            return new Handle(handle.getTag(), replacement, name, handle.getDesc(), false);
        }
        var target = classRewriter.findHook(type, name, handle.getDesc());
        if (target != null && target.role() == Rules.Role.REPLACEMENT) {
            classRewriter.markChanged();
            return new Handle(Opcodes.H_INVOKESTATIC, target.owner(), target.name(), target.descriptor(), false);
        }
        boolean isChecked =
                Rules.isForbidden(type, name) || ThreadRules.unsupportedMessage(type, name, handle.getDesc()) != null;
        boolean isAdapted = target != null || Rules.needsExecutor(type, name, handle.getDesc());
        return isChecked || isAdapted ? classRewriter.addBridge(handle) : handle;
    }
}
