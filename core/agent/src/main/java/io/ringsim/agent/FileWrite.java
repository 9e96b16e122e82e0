package io.ringsim.agent;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The ways in which a call of the JDK can write to a file. Each has a hook, which sees the call's first arguments. */
enum FileWrite {
    /** The first argument is the file. */
    WRITES,
    /** The first argument is the file, and the second says whether it is opened for writing. */
    OPENS,
    /** The second argument is the file. */
    COPIES;

    private static final String OBJECT = "Ljava/lang/Object;";

    /** Returns the kind of a call, or null if the call writes to no file. */
    static @Nullable FileWrite of(String owner, String name) {
        return switch (owner) {
            case "java/nio/file/Files" ->
                switch (name) {
                    case "write", "writeString", "newOutputStream", "newBufferedWriter" -> WRITES;
                    case "newByteChannel" -> OPENS;
                    case "copy", "move" -> COPIES;
                    default -> null;
                };
            case "java/nio/channels/FileChannel", "java/nio/channels/AsynchronousFileChannel" ->
                name.equals("open") ? OPENS : null;
            case "java/io/RandomAccessFile" -> name.equals("<init>") ? OPENS : null;
            case "java/io/FileOutputStream", "java/io/FileWriter", "java/io/PrintWriter", "java/io/PrintStream" ->
                name.equals("<init>") ? WRITES : null;
            default -> null;
        };
    }

    /** Emits the call of the hook. The arguments of the JDK's method, one slot each, stay on the operand stack. */
    void emitHook(MethodVisitor method, String descriptor) {
        int argumentCount = Type.getArgumentCount(descriptor);
        // Copies the first two arguments to the top of the stack. A single argument is copied twice.
        int[] copyFirstTwo = switch (argumentCount) {
            case 1 -> new int[] {Opcodes.DUP, Opcodes.DUP};
            case 2 -> new int[] {Opcodes.DUP2};
            case 3 -> new int[] {Opcodes.DUP_X2, Opcodes.POP, Opcodes.DUP2_X1};
            default -> new int[] {Opcodes.DUP2_X2, Opcodes.POP2, Opcodes.DUP2_X2};
        };
        for (int opcode : copyFirstTwo) {
            method.visitInsn(opcode);
        }
        if (this == WRITES) {
            method.visitInsn(Opcodes.POP); // the second argument may be a boolean
        }
        var parameters = this == WRITES ? OBJECT : OBJECT + OBJECT;
        var hook = name().toLowerCase(Locale.ROOT);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, TypeNames.FILE_HOOKS, hook, "(" + parameters + ")V", false);
    }
}
