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

/** Resolves the supertypes of one class loader's classes by reading class files, without loading them. Thread-safe. */
final class ClassHierarchy {
    private final WeakReference<ClassLoader> loader;
    private final Map<String, Declared> declarations = new ConcurrentHashMap<>();

    /** The direct supertypes of a type, and the methods that it implements. */
    private record Declared(List<String> parents, Set<String> methods) {}

    ClassHierarchy(ClassLoader loader) {
        this.loader = new WeakReference<>(loader);
    }

    /**
     * Returns the hook for a call, including calls to methods inherited from a JDK type, or null if the call is not
     * redirected.
     */
    Rules.@Nullable Target find(String type, String method, String descriptor) {
        var target = Rules.find(type, method, descriptor);
        if (target != null || !Rules.mayBeInherited(type, method, descriptor)) {
            return target;
        }
        var declared = declared(type);
        // An override must run. The hooks for interrupt and cancel call it; the others might not.
        if (declared.methods.contains(method + descriptor) && !method.equals("interrupt") && !method.equals("cancel")) {
            return null;
        }
        for (var parent : declared.parents) {
            var inherited = find(parent, method, descriptor);
            if (inherited != null) {
                return inherited;
            }
        }
        return null;
    }

    private Declared declared(String type) {
        var declared = declarations.get(type);
        if (declared == null) { // not computeIfAbsent: reading may load classes, and so return here
            declared = read(type);
            declarations.put(type, declared);
        }
        return declared;
    }

    private Declared read(String type) {
        var declared = new Declared(new ArrayList<>(), new HashSet<>());
        try (var bytes = Objects.requireNonNull(loader.get()).getResourceAsStream(type + ".class")) {
            if (bytes == null) {
                return declared;
            }
            var reader = new ClassReader(bytes);
            declared.parents.add(reader.getSuperName());
            declared.parents.addAll(List.of(reader.getInterfaces()));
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
                                declared.methods.add(name + descriptor);
                            }
                            return null;
                        }
                    },
                    ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            return declared;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
