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
 * Checks that the classes and methods of Akka that the agent instruments exist in the application's version. The check
 * runs when the first simulation is created, which reads the result from the system property {@value #MISMATCHES}.
 */
final class HookCheck implements ClassFileTransformer {
    private static final String MISMATCHES = "ringsim.agent.mismatches";
    private static final String COUNTER = "its counter";

    /** A public class of each optional module, whose package contains the module's hooks. */
    private static final List<String> MODULES = List.of(
            "akka/stream/Graph",
            "akka/remote/RemoteScope",
            "akka/protobufv3/internal/Message",
            "akka/testkit/TestKit",
            "akka/actor/testkit/typed/TestKitSettings");

    /** A class, and the member of it that a hook needs; empty if the class is enough. */
    private record Target(String type, String member) {}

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
            } catch (IOException | RuntimeException unreadable) { // the JVM would ignore it
                System.setProperty(MISMATCHES, "readable classes (" + unreadable + ")");
            }
        }
        return null;
    }

    static List<String> mismatches(ClassLoader loader) throws IOException {
        if (loader.getResource("akka/actor/typed/Behavior.class") == null) {
            return List.of("the dependency akka-actor-typed, which tests of classic actors need too");
        }
        var targets = new ArrayList<>(List.of(new Target(Rules.SHUTDOWN_TASK, "")));
        RecordedMethods.RULES.forEach(
                rule -> targets.add(new Target(rule.owner(), method(rule.method(), rule.arity()))));
        CheckedTell.OWNERS.forEach(type -> targets.add(new Target(type, method("$bang", 2))));
        Rules.WITH_GLOBAL_COUNTER.forEach(type -> targets.add(new Target(type, COUNTER)));
        Rules.WITH_FIXED_HASH.forEach(type -> targets.add(new Target(type, "")));
        for (var module : MODULES) {
            if (loader.getResource(module + ".class") == null) {
                targets.removeIf(target -> target.type.startsWith(module.substring(0, module.lastIndexOf('/'))));
            }
        }
        var members = new LinkedHashMap<String, List<String>>();
        for (var type : targets.stream().map(Target::type).distinct().toList()) {
            members.put(type, members(loader, type));
        }
        return targets.stream()
                .filter(target -> !members.getOrDefault(target.type, List.of()).contains(target.member))
                .map(target -> (target.member.isEmpty() ? "" : target.member + " in ") + target.type.replace('/', '.'))
                .toList();
    }

    private static String method(String name, int arity) {
        return "the method " + name + "/" + arity;
    }

    private static List<String> members(ClassLoader loader, String type) throws IOException {
        var members = new ArrayList<String>();
        var calls = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                if (Rules.counterHook(type, owner, name, descriptor) != null) {
                    members.add(COUNTER);
                }
            }
        };
        var methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                members.add(method(name, Type.getArgumentCount(descriptor)));
                return Rules.hasGlobalCounter(type) ? calls : null;
            }
        };
        try (var bytes = loader.getResourceAsStream(type + ".class")) {
            if (bytes != null) {
                members.add("");
                new ClassReader(bytes).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        }
        return members;
    }
}
