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
    /**
     * A generated static method that replaces a method reference such as {@code list::add}. The reference has no call
     * instruction that could be instrumented, so the generated method makes the call.
     *
     * @param line the source line of the method reference
     */
    private record Bridge(Handle generatedMethod, Handle target, int line) {}

    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String STRING = "Ljava/lang/String;";

    /** The operand types of the instructions from IASTORE to SASTORE. */
    private static final List<String> ARRAY_ELEMENT_TYPES = List.of("I", "J", "F", "D", OBJECT, "I", "I", "I");

    /** Methods that are not observed. Immutable classes may cache a hash code or a string without synchronization. */
    private static final List<String> SKIPPED_METHODS = List.of("<clinit>", "hashCode", "toString");

    /** The prefix of the fields that Akka's traits add to a Scala class, such as the cached logger of ActorLogging. */
    private static final String TRAIT_FIELD_PREFIX = "akka/".replace('/', '$');

    /** The field name that hooks receive when the contents of a collection are accessed. */
    private static final String NO_FIELD = "";

    /** The index of the referenced method among the bootstrap arguments of {@code LambdaMetafactory.metafactory}. */
    private static final int IMPLEMENTATION_ARGUMENT = 1;

    private final String className;
    private final boolean isInterface;
    /** The number of local variable slots of each method, by name and descriptor. */
    private final Map<String, Integer> maxLocals = new LinkedHashMap<>();

    private final List<Bridge> bridges = new ArrayList<>();
    private int writeSiteCount;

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
        return SKIPPED_METHODS.contains(name)
                ? next
                : new AccessInstrumenter(next, maxLocals.getOrDefault(name + descriptor, 0), name.equals("<init>"));
    }

    @Override
    public void visitEnd() {
        bridges.forEach(this::emitBridge);
        super.visitEnd();
    }

    private void emitBridge(Bridge bridge) {
        var descriptor = bridge.generatedMethod.getDesc();
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        int argumentSlots = Type.getArgumentsAndReturnSizes(descriptor) >> 2; // the low two bits are the result's size
        var generatedMethod = super.visitMethod(access, bridge.generatedMethod.getName(), descriptor, null, null);
        var code = new AccessInstrumenter(generatedMethod, argumentSlots, /* isConstructor= */ false);
        var start = new Label();
        var target = bridge.target;
        code.visitCode();
        code.visitLabel(start);
        code.visitLineNumber(bridge.line, start);
        code.loadOperands(/* firstSlot= */ 0, Type.getArgumentTypes(descriptor));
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

    /** Fills {@link #maxLocals} in a first pass, because ASM reports the number only at the end of a method. */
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
    private final class AccessInstrumenter extends MethodVisitor {
        private final int firstFreeSlot;
        private final boolean isConstructor;
        private int line;

        private AccessInstrumenter(MethodVisitor next, int firstFreeSlot, boolean isConstructor) {
            super(Opcodes.ASM9, next);
            this.firstFreeSlot = firstFreeSlot;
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
                emitReadHook(name);
            } else if (opcode == Opcodes.PUTFIELD && observesWritesTo(name)) {
                var fieldType = Type.getType(descriptor);
                storeOperands(fieldType);
                emitWriteHook(name);
                loadOperands(firstFreeSlot, fieldType);
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        /** A constructor may write fields before it calls {@code super}, when the object cannot be passed to a hook. */
        private boolean observesWritesTo(String field) {
            return !isConstructor && !field.startsWith(TRAIT_FIELD_PREFIX);
        }

        @Override
        public void visitInsn(int opcode) {
            boolean loadsArrayElement = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
            boolean storesArrayElement = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
            if (loadsArrayElement) {
                super.visitInsn(Opcodes.DUP2); // the array and the index
                emitHookCall("read", OBJECT + "I");
            } else if (storesArrayElement) {
                var element = Type.getType(ARRAY_ELEMENT_TYPES.get(opcode - Opcodes.IASTORE));
                storeOperands(element);
                super.visitInsn(Opcodes.DUP2);
                pushWriteSiteId();
                emitHookCall("write", OBJECT + "I" + STRING);
                loadOperands(firstFreeSlot, element);
            } else if (opcode == Opcodes.MONITORENTER) {
                emitHookCall("synchronize", "");
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
            var call = StateCall.of(owner, name);
            var arguments = Type.getArgumentTypes(descriptor);
            if (call == StateCall.SYNCHRONIZE) {
                // The hook also precedes the call, because the call may run a callback before it returns.
                emitHookCall("synchronize", "");
                super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
                emitHookCall("synchronize", "");
                return;
            }
            if (call == StateCall.ACTOR_ONLY) {
                super.visitLdcInsn(owner.substring(owner.lastIndexOf('/') + 1) + "." + name);
                emitHookCall("actorOnly", STRING);
            }
            if (owner.startsWith("java/") && endsWithCollection(arguments)) {
                emitReadHook(NO_FIELD); // A JDK method such as List.copyOf(items) reads its last argument.
            }
            boolean isVirtualCall = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
            boolean accessesCollection = call.reads() || call.writes();
            if (isVirtualCall && accessesCollection) {
                emitReceiverHooks(call, arguments);
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
        }

        private static boolean endsWithCollection(Type[] arguments) {
            return arguments.length > 0 && StateCall.isCollection(arguments[arguments.length - 1].getInternalName());
        }

        /** Reports an access to the receiver of a call, which lies below the arguments on the operand stack. */
        private void emitReceiverHooks(StateCall call, Type[] arguments) {
            storeOperands(arguments);
            if (call.writes()) {
                emitWriteHook(NO_FIELD);
            }
            if (call.reads()) {
                emitReadHook(NO_FIELD);
            }
            loadOperands(firstFreeSlot, arguments);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            var capturedTypes = Type.getArgumentTypes(descriptor);
            var newArguments = arguments.clone();
            boolean mayBeBoundReference = bootstrap.getName().equals("metafactory") && capturedTypes.length == 1;
            if (mayBeBoundReference && arguments[IMPLEMENTATION_ARGUMENT] instanceof Handle target) {
                newArguments[IMPLEMENTATION_ARGUMENT] = bridgeIfWriting(capturedTypes[0], target);
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, newArguments);
        }

        /** Adds a bridge and returns its handle if the target modifies a collection. Otherwise returns the target. */
        private Handle bridgeIfWriting(Type receiver, Handle target) {
            if (!StateCall.of(target.getOwner(), target.getName()).writes()) {
                return target;
            }
            var name = "reference$" + bridges.size();
            var descriptor = "(" + receiver.getDescriptor() + target.getDesc().substring(1);
            var generatedMethod = new Handle(Opcodes.H_INVOKESTATIC, className, name, descriptor, isInterface);
            bridges.add(new Bridge(generatedMethod, target, line));
            return generatedMethod;
        }

        /** Reports a read of the object on top of the operand stack, and leaves the stack unchanged. */
        private void emitReadHook(String field) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(field);
            emitHookCall("read", OBJECT + STRING);
        }

        /** Reports a write to the object on top of the operand stack, and leaves the stack unchanged. */
        private void emitWriteHook(String field) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(field);
            pushWriteSiteId();
            emitHookCall("write", OBJECT + STRING + STRING);
        }

        /** Pushes a new ID that identifies the write instruction within the application. */
        private void pushWriteSiteId() {
            super.visitLdcInsn(className + "#" + writeSiteCount++);
        }

        private void emitHookCall(String name, String parameters) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, TypeNames.HOOKS + "StateHooks", name, "(" + parameters + ")V", false);
        }

        /** Moves operands from the top of the stack to unused local variables. The last operand is the topmost. */
        private void storeOperands(Type... operands) {
            int slot = firstFreeSlot;
            for (var operand : operands) {
                slot += operand.getSize();
            }
            for (int i = operands.length - 1; i >= 0; i--) {
                slot -= operands[i].getSize();
                super.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slot);
            }
        }

        private void loadOperands(int firstSlot, Type... operands) {
            int slot = firstSlot;
            for (var operand : operands) {
                super.visitVarInsn(operand.getOpcode(Opcodes.ILOAD), slot);
                slot += operand.getSize();
            }
        }
    }
}
