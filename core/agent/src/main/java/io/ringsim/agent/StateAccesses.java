package io.ringsim.agent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Calls {@code StateHooks} before an application class accesses a field, an array element or a collection. */
final class StateAccesses extends ClassVisitor {
    /** A static method that replaces a method reference such as {@code list::add}, which has no call to instrument. */
    private record Bridge(Handle method, Handle target, int line) {}

    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String STRING = "Ljava/lang/String;";

    /** The operand types of the instructions from IASTORE to SASTORE. */
    private static final List<String> ELEMENTS = List.of("I", "J", "F", "D", OBJECT, "I", "I", "I");

    /** Methods that are not observed. Immutable classes may cache a hash code or a string without synchronization. */
    private static final List<String> SKIPPED = List.of("<clinit>", "hashCode", "toString");

    /** The prefix of the fields that Akka's traits add to a Scala class, such as the cached logger of ActorLogging. */
    private static final String TRAIT_FIELD = "akka/".replace('/', '$');

    private final String className;
    private final boolean isInterface;
    private final Map<String, Integer> maxLocals = new LinkedHashMap<>();
    private final List<Bridge> bridges = new ArrayList<>();
    private int sites;

    StateAccesses(ClassVisitor next, ClassReader reader) {
        super(Opcodes.ASM9, next);
        this.className = reader.getClassName();
        this.isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
        reader.accept(new LocalsCounter(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        var next = super.visitMethod(access, name, descriptor, signature, exceptions);
        return SKIPPED.contains(name)
                ? next
                : new Accesses(next, maxLocals.getOrDefault(name + descriptor, 0), name.equals("<init>"));
    }

    @Override
    public void visitEnd() {
        bridges.forEach(this::emit);
        super.visitEnd();
    }

    private void emit(Bridge bridge) {
        var descriptor = bridge.method.getDesc();
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        var code = new Accesses(
                super.visitMethod(access, bridge.method.getName(), descriptor, null, null),
                Type.getArgumentsAndReturnSizes(descriptor) >> 2,
                false);
        var start = new Label();
        var target = bridge.target;
        code.visitCode();
        code.visitLabel(start);
        code.visitLineNumber(bridge.line, start);
        code.load(0, Type.getArgumentTypes(descriptor));
        code.visitMethodInsn(
                target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
                target.getOwner(),
                target.getName(),
                target.getDesc(),
                target.isInterface());
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private final class LocalsCounter extends ClassVisitor {
        private LocalsCounter() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMaxs(int stack, int locals) {
                    maxLocals.put(name + descriptor, locals);
                }
            };
        }
    }

    /** Instruments one method. Operands are saved in new local variables while a hook runs. */
    private final class Accesses extends MethodVisitor {
        private final int firstFree;
        private final boolean isConstructor;
        private int line;

        private Accesses(MethodVisitor next, int firstFree, boolean isConstructor) {
            super(Opcodes.ASM9, next);
            this.firstFree = firstFree;
            this.isConstructor = isConstructor;
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETFIELD) {
                read(name);
            } else if (opcode == Opcodes.PUTFIELD && !isConstructor && !name.startsWith(TRAIT_FIELD)) {
                save(Type.getType(descriptor));
                write(name);
                load(firstFree, Type.getType(descriptor));
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
                super.visitInsn(Opcodes.DUP2);
                hook("read", OBJECT + "I");
            } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
                var element = Type.getType(ELEMENTS.get(opcode - Opcodes.IASTORE));
                save(element);
                super.visitInsn(Opcodes.DUP2);
                pushSite();
                hook("write", OBJECT + "I" + STRING);
                load(firstFree, element);
            } else if (opcode == Opcodes.MONITORENTER) {
                hook("synchronize", "");
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
            var call = StateCall.of(owner, name);
            var arguments = Type.getArgumentTypes(descriptor);
            if (call == StateCall.SYNCHRONIZE) {
                hook("synchronize", ""); // for a callback that runs within the call
                super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
                hook("synchronize", "");
                return;
            }
            if (call == StateCall.ACTOR_ONLY) {
                super.visitLdcInsn(owner.substring(owner.lastIndexOf('/') + 1) + "." + name);
                hook("actorOnly", STRING);
            }
            if (owner.startsWith("java/")
                    && arguments.length > 0
                    && StateCall.isCollection(arguments[arguments.length - 1].getInternalName())) {
                read(""); // as in List.copyOf(items)
            }
            if ((call.reads() || call.writes())
                    && (opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE)) {
                save(arguments);
                if (call.writes()) {
                    write("");
                }
                if (call.reads()) {
                    read("");
                }
                load(firstFree, arguments);
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            var captured = Type.getArgumentTypes(descriptor);
            var bridged = arguments.clone();
            if (bootstrap.getName().equals("metafactory")
                    && captured.length == 1
                    && arguments[1] instanceof Handle target
                    && StateCall.of(target.getOwner(), target.getName()).writes()) {
                var type = "(" + captured[0].getDescriptor() + target.getDesc().substring(1);
                var method =
                        new Handle(Opcodes.H_INVOKESTATIC, className, "reference$" + bridges.size(), type, isInterface);
                bridges.add(new Bridge(method, target, line));
                bridged[1] = method;
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, bridged);
        }

        private void read(String field) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(field);
            hook("read", OBJECT + STRING);
        }

        private void write(String field) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(field);
            pushSite();
            hook("write", OBJECT + STRING + STRING);
        }

        private void pushSite() {
            super.visitLdcInsn(className + "#" + sites++);
        }

        private void hook(String name, String parameters) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, TypeNames.HOOKS + "StateHooks", name, "(" + parameters + ")V", false);
        }

        private void save(Type... operands) {
            int slot = firstFree;
            for (var operand : operands) {
                slot += operand.getSize();
            }
            for (int i = operands.length - 1; i >= 0; i--) {
                slot -= operands[i].getSize();
                super.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slot);
            }
        }

        private void load(int first, Type... operands) {
            int slot = first;
            for (var operand : operands) {
                super.visitVarInsn(operand.getOpcode(Opcodes.ILOAD), slot);
                slot += operand.getSize();
            }
        }
    }
}
