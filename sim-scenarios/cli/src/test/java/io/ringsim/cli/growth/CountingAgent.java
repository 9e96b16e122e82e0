package io.ringsim.cli.growth;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A Java agent that counts the work of each RingSim method: its calls, the iterations of its loops, and the array
 * elements that it copies. The loops and arrays of {@code java.util}, Scala and Akka count for the RingSim
 * method that has called them, so a scan in {@code List.contains} is not lost among that method's other callers.
 */
public final class CountingAgent implements ClassFileTransformer {
    private static final String COUNTER = "io/ringsim/cli/growth/WorkCounter";
    private static final String MANIFEST = """
        Premain-Class: io.ringsim.cli.growth.CountingAgent
        Boot-Class-Path: counter.jar
        Can-Retransform-Classes: true
        """;

    /**
     * The classes that are instrumented. Every simulated node has bit sets of all nodes, and {@code BitSet} handles 64 of
     * them in one step, so its loops are left out. A scan that visits each bit still counts, in the calling method.
     */
    private static final Pattern COUNTED =
            Pattern.compile("(io.ringsim|java.util|scala|akka)\\b(?!.BitSet|.*(WorkCounter|CountingAgent)).*");

    /** The names of the methods, by their IDs. */
    private static final List<String> METHODS = new ArrayList<>(List.of("libraries"));

    /** Writes the agent's jar, which also puts {@link WorkCounter} on the boot class path, and returns the JVM option. */
    static String jvmOption(Path directory) throws IOException {
        var jar = directory.resolve("counter.jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(jar));
                var counter = WorkCounter.class.getResourceAsStream("WorkCounter.class")) {
            out.putNextEntry(new ZipEntry(JarFile.MANIFEST_NAME));
            out.write(MANIFEST.getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry(COUNTER + ".class"));
            counter.transferTo(out);
        }
        return "-javaagent:" + jar;
    }

    public static void premain(String arguments, Instrumentation instrumentation) throws UnmodifiableClassException {
        WorkCounter.add(0); // initializes the class before the JDK calls it
        var loadedClasses = Arrays.stream(instrumentation.getAllLoadedClasses())
                .filter(type -> COUNTED.matcher(type.getName()).matches() && instrumentation.isModifiableClass(type))
                .toArray(Class<?>[]::new);
        instrumentation.addTransformer(new CountingAgent(), true);
        instrumentation.retransformClasses(loadedClasses);
    }

    /** Returns the work of all threads since the previous call, by method name. */
    static Map<String, Long> takeWork() {
        var work = new TreeMap<String, Long>();
        for (int method = 0; method < METHODS.size(); method++) {
            work.merge(METHODS.get(method), WorkCounter.take(method), Long::sum);
        }
        return work;
    }

    private static synchronized int register(String method) {
        METHODS.add(method);
        return METHODS.size() - 1;
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String type, Class<?> old, ProtectionDomain domain, byte[] code) {
        if (!COUNTED.matcher(type).matches()) {
            return null;
        }
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        var visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                var method = super.visitMethod(access, name, descriptor, generic, thrown);
                // The JDK copies only some strings with Arrays, depending on their length.
                boolean copiesText = type.equals("java/util/Arrays") && descriptor.startsWith("([B");
                int id = type.startsWith("io/ringsim/") ? register(type.replace('/', '.') + "." + name) : 0;
                return copiesText ? method : new CountedMethod(method, id);
            }
        };
        try {
            new ClassReader(code).accept(visitor, 0);
            return writer.toByteArray();
        } catch (RuntimeException failure) {
            // The JVM would ignore an exception, and load the class without counters. It rejects an invalid class.
            failure.printStackTrace();
            return new byte[1];
        }
    }

    private static final class CountedMethod extends MethodVisitor {
        private final Set<Label> earlierLabels = new HashSet<>();
        private final int id;

        CountedMethod(MethodVisitor writer, int id) {
            super(Opcodes.ASM9, writer);
            this.id = id;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (id != 0) {
                call("enter", id);
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (id != 0 && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                call("leave", id);
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitLabel(Label label) {
            earlierLabels.add(label);
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (earlierLabels.contains(target)) {
                call("add", 1);
            }
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (name.equals("arraycopy")) {
                super.visitInsn(Opcodes.DUP); // the last argument is the length
                call("add");
            } else if (name.equals("clone") && owner.startsWith("[")) {
                super.visitInsn(Opcodes.DUP);
                super.visitInsn(Opcodes.ARRAYLENGTH);
                call("add");
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void call(String hook, int argument) {
            super.visitLdcInsn(argument);
            call(hook);
        }

        private void call(String hook) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, COUNTER, hook, "(I)V", false);
        }
    }
}
