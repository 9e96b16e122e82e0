package io.ringsim.agent;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Inserts calls of {@code RecorderHooks} into Akka, for the events that cannot be observed at a mailbox: the signals
 * between stream stages, supervision, replies to an ask, and the steps of remote messages.
 */
final class RecordedMethods extends ClassVisitor {
    /**
     * A method of Akka, and the hook that it calls.
     *
     * @param arity the number of the method's parameters
     * @param slots the local variables that are passed to the hook; 0 is {@code this}, and 1 is the first parameter
     * @param isAtReturn whether the hook runs when a void method returns, and not at its start
     */
    record Rule(String owner, String method, int arity, String hook, List<Integer> slots, boolean isAtReturn) {
        Rule(String owner, String method, int arity, String hook, List<Integer> slots) {
            this(owner, method, arity, hook, slots, /* isAtReturn= */ false);
        }

        boolean matches(String className, String name, String descriptor) {
            return owner.equals(className) && method.equals(name) && arity == Type.getArgumentCount(descriptor);
        }
    }

    private static final String INTERPRETER = "akka/stream/impl/fusing/GraphInterpreter";
    static final List<Rule> RULES = List.of(
            new Rule(INTERPRETER, "processPush", 1, "push", List.of(1)),
            new Rule(INTERPRETER, "processPull", 1, "pull", List.of(1)),
            new Rule(INTERPRETER, "complete", 1, "complete", List.of(1)),
            new Rule(INTERPRETER, "fail", 2, "fail", List.of(1, 2)),
            new Rule(INTERPRETER, "cancel", 2, "cancel", List.of(1)),
            new Rule(INTERPRETER, "runAsyncInput", 4, "asyncInput", List.of(1, 2)),
            new Rule(INTERPRETER, "finalizeStage", 1, "stopped", List.of(1)),
            new Rule(
                    "akka/stream/stage/GraphStageLogic$ConcurrentAsyncCallback",
                    "invokeWithPromise",
                    2,
                    "callback",
                    List.of()),
            new Rule("akka/actor/typed/internal/AbstractSupervisor", "log", 3, "supervised", List.of(0, 2)),
            new Rule("akka/pattern/PromiseActorRef", "$bang", 2, "replied", List.of(1)),
            new Rule("akka/remote/RemoteActorRef", "$bang", 2, "outbound", List.of(0, 1)),
            new Rule(
                    "akka/remote/artery/EnvelopeBuffer",
                    "writeHeader",
                    2,
                    "encoded",
                    List.of(0, 2),
                    /* isAtReturn= */ true),
            new Rule("akka/remote/artery/ReusableInboundEnvelope", "withMessage", 1, "decoded", List.of(0)),
            new Rule("akka/remote/artery/MessageDispatcher", "dispatch", 1, "inbound", List.of(1)));
    private static final List<String> OWNERS =
            RULES.stream().map(Rule::owner).distinct().toList();

    private final String owner;

    RecordedMethods(ClassVisitor next, String owner) {
        super(Opcodes.ASM9, next);
        this.owner = owner;
    }

    static boolean appliesTo(String className) {
        return OWNERS.contains(className);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        var next = super.visitMethod(access, name, descriptor, signature, exceptions);
        for (var rule : RULES) {
            if (rule.matches(owner, name, descriptor)) {
                return insertHookCall(rule, next);
            }
        }
        return next;
    }

    private static MethodVisitor insertHookCall(Rule rule, MethodVisitor next) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                if (!rule.isAtReturn) {
                    emitHook();
                }
            }

            @Override
            public void visitInsn(int opcode) {
                if (rule.isAtReturn && opcode == Opcodes.RETURN) {
                    emitHook();
                }
                super.visitInsn(opcode);
            }

            private void emitHook() {
                rule.slots.forEach(slot -> next.visitVarInsn(Opcodes.ALOAD, slot));
                var descriptor = "(" + "Ljava/lang/Object;".repeat(rule.slots.size()) + ")V";
                next.visitMethodInsn(
                        Opcodes.INVOKESTATIC, TypeNames.HOOKS + "RecorderHooks", rule.hook, descriptor, false);
            }
        };
    }
}
