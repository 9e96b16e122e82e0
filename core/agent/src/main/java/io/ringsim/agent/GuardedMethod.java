package io.ringsim.agent;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Splits a synchronized method in two. The wrapper keeps the name and annotations, reports the monitor to the
 * simulation, and calls a private synchronized method that contains the original body.
 */
final class GuardedMethod extends MethodVisitor {
    private static final String BODY_SUFFIX = "$synchronized";
    private static final int RETAINED_FLAGS = Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_VARARGS;

    private final MethodVisitor wrapper;
    private final Runnable emitWrapperCode;

    private GuardedMethod(MethodVisitor wrapper, Runnable emitWrapperCode, MethodVisitor body) {
        super(Opcodes.ASM9, body);
        this.wrapper = wrapper;
        this.emitWrapperCode = emitWrapperCode;
    }

    static boolean appliesTo(int access) {
        return (access & Opcodes.ACC_SYNCHRONIZED) != 0 && (access & Opcodes.ACC_NATIVE) == 0;
    }

    static MethodVisitor of(
            ClassVisitor type,
            String owner,
            int access,
            String name,
            String descriptor,
            @Nullable String signature,
            String @Nullable [] exceptions) {
        var wrapper = type.visitMethod(access & ~Opcodes.ACC_SYNCHRONIZED, name, descriptor, signature, exceptions);
        int bodyAccess = (access & RETAINED_FLAGS) | Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;
        var body = type.visitMethod(bodyAccess, name + BODY_SUFFIX, descriptor, signature, exceptions);
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        return new GuardedMethod(
                wrapper, () -> emitWrapper(wrapper, owner, isStatic, name + BODY_SUFFIX, descriptor), body);
    }

    @Override
    public void visitCode() {
        emitWrapperCode.run();
        super.visitCode();
    }

    /** Emits code that reports the monitor, then passes all arguments to the method named {@code body}. */
    private static void emitWrapper(
            MethodVisitor wrapper, String owner, boolean isStatic, String body, String descriptor) {
        wrapper.visitCode();
        if (isStatic) {
            wrapper.visitLdcInsn(Type.getObjectType(owner));
        } else {
            wrapper.visitVarInsn(Opcodes.ALOAD, 0);
        }
        MethodRewriter.emitMonitorHook(wrapper);

        // The receiver, if any, and the arguments occupy the first local variable slots.
        int slot = 0;
        if (!isStatic) {
            wrapper.visitVarInsn(Opcodes.ALOAD, slot++);
        }
        for (var argument : Type.getArgumentTypes(descriptor)) {
            wrapper.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        int invokeOpcode = isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL;
        wrapper.visitMethodInsn(invokeOpcode, owner, body, descriptor, false);
        wrapper.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        wrapper.visitMaxs(0, 0);
        wrapper.visitEnd();
    }

    @Override
    public void visitParameter(String name, int access) {
        wrapper.visitParameter(name, access);
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return wrapper.visitAnnotation(descriptor, visible);
    }

    @Override
    public void visitAnnotableParameterCount(int count, boolean visible) {
        wrapper.visitAnnotableParameterCount(count, visible);
    }

    @Override
    public @Nullable AnnotationVisitor visitParameterAnnotation(int parameter, String descriptor, boolean visible) {
        return wrapper.visitParameterAnnotation(parameter, descriptor, visible);
    }
}
