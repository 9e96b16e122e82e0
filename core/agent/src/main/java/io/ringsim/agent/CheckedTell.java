package io.ringsim.agent;

import java.util.List;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Adds a hook to the {@code tell} method of local actors, which detects messages that leave a test's simulation. */
final class CheckedTell extends MethodVisitor {
    static final List<String> OWNERS = List.of("akka/actor/LocalActorRef", "akka/actor/RepointableActorRef");

    CheckedTell(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static boolean appliesTo(String className) {
        return OWNERS.contains(className);
    }

    static boolean appliesTo(String className, String method) {
        return method.equals("$bang") && appliesTo(className);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                TypeNames.HOOKS + "ForeignSystemHooks",
                "tell",
                "(Lakka/actor/ActorRefWithCell;)V",
                false);
    }
}
