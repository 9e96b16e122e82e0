package io.ringsim.agent;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Checks that the classes and methods of Akka that the agent instruments exist in the application's version. This
 * transformer changes no class. It runs the check when the runtime's class {@code AkkaVersion} is loaded for the first
 * simulation, and passes the result to the runtime in the system property {@value #MISMATCHES}.
 */
final class HookCheck implements ClassFileTransformer {
    private static final String MISMATCHES = "ringsim.agent.mismatches";
    /** The {@link Target#member} that stands for an increment of the class's JVM-wide name counter. */
    private static final String COUNTER = "its counter";

    /** The {@link Target#member} of a hook that only needs the class to exist. */
    private static final String CLASS_ONLY = "";

    /** A public class of each optional module, whose package contains the module's hooks. */
    private static final List<String> MODULES = List.of(
            "akka/stream/Graph",
            "akka/remote/RemoteScope",
            "akka/protobufv3/internal/Message",
            "akka/testkit/TestKit",
            "akka/actor/testkit/typed/TestKitSettings");

    /** A class that a hook needs, with the description of a method, {@link #COUNTER} or {@link #CLASS_ONLY}. */
    private record Target(String type, String member) {
        String describe() {
            return (member.equals(CLASS_ONLY) ? "" : member + " in ") + type.replace('/', '.');
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String className,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (loader != null && (TypeNames.RUNTIME + "library/AkkaVersion").equals(className)) {
            try {
                System.setProperty(MISMATCHES, String.join(", ", mismatches(loader)));
            } catch (IOException | RuntimeException unreadable) { // The JVM ignores the exceptions of a transformer.
                System.setProperty(MISMATCHES, "readable classes (" + unreadable + ")");
            }
        }
        return null;
    }

    /** Returns a description of each class or member that a hook needs and that the class loader lacks. */
    static List<String> mismatches(ClassLoader loader) throws IOException {
        if (loader.getResource("akka/actor/typed/Behavior.class") == null) {
            return List.of("the dependency akka-actor-typed, which tests of classic actors need too");
        }
        var membersByType = new LinkedHashMap<String, List<String>>();
        var mismatches = new ArrayList<String>();
        for (var target : requiredTargets(loader)) {
            var members = membersByType.get(target.type);
            if (members == null) {
                members = readMembers(loader, target.type);
                membersByType.put(target.type, members);
            }
            if (!members.contains(target.member)) {
                mismatches.add(target.describe());
            }
        }
        return List.copyOf(mismatches);
    }

    /** Returns the targets of all hooks, except those in optional modules that the application does not use. */
    private static List<Target> requiredTargets(ClassLoader loader) {
        var targets = new ArrayList<>(List.of(new Target(Rules.SHUTDOWN_TASK, CLASS_ONLY)));
        RecordedMethods.RULES.forEach(
                rule -> targets.add(new Target(rule.owner(), describeMethod(rule.method(), rule.arity()))));
        CheckedTell.OWNERS.forEach(type -> targets.add(new Target(type, describeMethod("$bang", /* arity= */ 2))));
        Rules.WITH_GLOBAL_COUNTER.forEach(type -> targets.add(new Target(type, COUNTER)));
        Rules.WITH_FIXED_HASH.forEach(type -> targets.add(new Target(type, CLASS_ONLY)));
        for (var module : MODULES) {
            if (loader.getResource(module + ".class") == null) {
                var modulePackage = module.substring(0, module.lastIndexOf('/'));
                targets.removeIf(target -> target.type.startsWith(modulePackage));
            }
        }
        return targets;
    }

    private static String describeMethod(String name, int arity) {
        return "the method " + name + "/" + arity;
    }

    /** Returns the members of a class in the form of {@link Target#member}, or nothing if the class is missing. */
    private static List<String> readMembers(ClassLoader loader, String type) throws IOException {
        var members = new ArrayList<String>();
        var counterFinder = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                if (Rules.counterHook(type, owner, name, descriptor) != null) {
                    members.add(COUNTER);
                }
            }
        };
        var memberCollector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                members.add(describeMethod(name, Type.getArgumentCount(descriptor)));
                return Rules.hasGlobalCounter(type) ? counterFinder : null;
            }
        };
        try (var bytes = loader.getResourceAsStream(type + ".class")) {
            if (bytes != null) {
                members.add(CLASS_ONLY);
                new ClassReader(bytes).accept(memberCollector, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        }
        return members;
    }
}
