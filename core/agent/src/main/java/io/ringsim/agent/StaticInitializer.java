package io.ringsim.agent;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Surrounds a static initializer with calls that report its start and its end, normal or not, to the simulation. */
final class StaticInitializer extends MethodVisitor {
    static final String NAME = "<clinit>";

    private final String type;
    private final boolean hasFrames;
    private final Label start = new Label();

    StaticInitializer(MethodVisitor next, String type, int version) {
        super(Opcodes.ASM9, next);
        this.type = type;
        int majorVersion = version & 0xFFFF; // the upper half is the minor version
        this.hasFrames = majorVersion >= Opcodes.V1_6;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        emitHook("enter");
        super.visitLabel(start);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.RETURN) {
            emitHook("exit");
        }
        super.visitInsn(opcode);
    }

    /** Adds the exception handler last, so that the initializer's own handlers take precedence. */
    @Override
    public void visitMaxs(int stack, int locals) {
        var handler = new Label();
        super.visitTryCatchBlock(start, handler, handler, null);
        super.visitLabel(handler);
        if (hasFrames) {
            super.visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
        }
        emitHook("exit");
        super.visitInsn(Opcodes.ATHROW);
        super.visitMaxs(stack, locals);
    }

    private void emitHook(String hook) {
        super.visitLdcInsn(type);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.INITIALIZER_HOOKS, hook, "(Ljava/lang/String;)V", false);
    }
}
