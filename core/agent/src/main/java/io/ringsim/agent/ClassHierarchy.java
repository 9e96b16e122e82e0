package io.ringsim.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Finds the hooks for calls on the classes of one class loader, including calls to methods that a class inherits from a
 * redirected JDK type. It learns the supertypes by reading class files, without loading the classes. Thread-safe.
 */
final class ClassHierarchy {
    private final WeakReference<ClassLoader> loader;
    private final Map<String, Declaration> declarations = new ConcurrentHashMap<>();

    /** The direct supertypes of a type, and the name and descriptor of each of its non-abstract methods. */
    private record Declaration(List<String> parents, Set<String> methods) {}

    ClassHierarchy(ClassLoader loader) {
        this.loader = new WeakReference<>(loader);
    }

    /**
     * Returns the hook for a call, including calls to methods inherited from a JDK type, or null if the call is not
     * redirected.
     */
    Rules.@Nullable Target findHook(String type, String method, String descriptor) {
        var target = Rules.findHook(type, method, descriptor);
        if (target != null || !Rules.mayBeInherited(type, method, descriptor)) {
            return target;
        }
        var declaration = declarationOf(type);
        // If the type overrides the method, a redirection could bypass that override. Only the hooks for interrupt and
        // cancel are known to call the override, so all other overridden methods are left alone.
        boolean hookCallsOverride = method.equals("interrupt") || method.equals("cancel");
        if (declaration.methods.contains(method + descriptor) && !hookCallsOverride) {
            return null;
        }
        for (var parent : declaration.parents) {
            var inherited = findHook(parent, method, descriptor);
            if (inherited != null) {
                return inherited;
            }
        }
        return null;
    }

    private Declaration declarationOf(String type) {
        var declaration = declarations.get(type);
        // computeIfAbsent cannot be used: reading a class file may load other classes, which reenters this method.
        if (declaration == null) {
            declaration = readDeclaration(type);
            declarations.put(type, declaration);
        }
        return declaration;
    }

    private Declaration readDeclaration(String type) {
        var declaration = new Declaration(new ArrayList<>(), new HashSet<>());
        try (var bytes = Objects.requireNonNull(loader.get()).getResourceAsStream(type + ".class")) {
            if (bytes == null) {
                return declaration;
            }
            var reader = new ClassReader(bytes);
            declaration.parents.add(reader.getSuperName());
            declaration.parents.addAll(List.of(reader.getInterfaces()));
            reader.accept(
                    new ClassVisitor(Opcodes.ASM9) {
                        @Override
                        public @Nullable MethodVisitor visitMethod(
                                int access,
                                String name,
                                String descriptor,
                                @Nullable String signature,
                                String @Nullable [] exceptions) {
                            if ((access & Opcodes.ACC_ABSTRACT) == 0) {
                                declaration.methods.add(name + descriptor);
                            }
                            return null;
                        }
                    },
                    ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            return declaration;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
