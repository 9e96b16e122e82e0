package io.ringsim.agent;

import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A static method that makes the call of a method or constructor reference, as the body of a lambda would. A reference
 * needs one if no single hook replaces its call, so that {@link MethodRewriter} has an instruction to rewrite.
 */
record Bridge(String name, Handle call) {
    static final int ACCESS = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

    String descriptor() {
        return switch (call.getTag()) {
            case Opcodes.H_INVOKESTATIC -> call.getDesc();
            case Opcodes.H_NEWINVOKESPECIAL -> call.getDesc().replace(")V", ")L" + call.getOwner() + ";");
            default -> RedirectedCalls.withReceiver(call.getOwner(), call.getDesc());
        };
    }

    void emitBody(MethodVisitor method) {
        method.visitCode();
        if (call.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            method.visitTypeInsn(Opcodes.NEW, call.getOwner());
            method.visitInsn(Opcodes.DUP);
        }
        int slot = 0;
        for (var argument : Type.getArgumentTypes(descriptor())) {
            method.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        int opcode = switch (call.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
        method.visitMethodInsn(opcode, call.getOwner(), call.getName(), call.getDesc(), call.isInterface());
        method.visitInsn(Type.getReturnType(descriptor()).getOpcode(Opcodes.IRETURN));
        method.visitMaxs(0, 0);
        method.visitEnd();
    }
}
