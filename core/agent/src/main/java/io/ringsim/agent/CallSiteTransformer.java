package io.ringsim.agent;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Instruments classes as they are loaded. Classes that are excluded, or have no calls to redirect, are left unchanged.
 */
final class CallSiteTransformer implements ClassFileTransformer {
    private static final int UTF8 = 1;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private final RewrittenClasses scope;
    private final Map<ClassLoader, ClassHierarchy> hierarchies = Collections.synchronizedMap(new WeakHashMap<>());

    CallSiteTransformer(RewrittenClasses scope) {
        this.scope = scope;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String className,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        if (loader == null || className == null || redefined != null || !scope.includes(loader, className)) {
            return null;
        }
        try {
            return rewrite(bytes, hierarchies.computeIfAbsent(loader, ClassHierarchy::new));
        } catch (RuntimeException unreadable) {
            System.err.println("ringsim agent: " + className + " could not be instrumented: " + unreadable);
            return null;
        }
    }

    private static byte @Nullable [] rewrite(byte[] bytes, ClassHierarchy hierarchy) {
        var reader = new ClassReader(bytes);
        boolean hasRedirections = mayNeedRewriting(reader, bytes.length, hierarchy);
        if (!hasRedirections && !hasStaticInitializer(reader)) {
            return null;
        }
        var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        var rewriter = new ClassRewriter(writer, hierarchy, hasRedirections);
        reader.accept(rewriter, 0);
        return rewriter.hasChanged() ? writer.toByteArray() : null;
    }

    /** Scans the constant pool for calls to redirect, so that most classes need not be parsed in full. */
    private static boolean mayNeedRewriting(ClassReader reader, int length, ClassHierarchy hierarchy) {
        if (Rules.hasGlobalCounter(reader.getClassName()) || Rules.needsFixedHash(reader.getClassName())) {
            return true;
        }
        var parent = reader.getSuperName();
        if (parent != null
                && (parent.equals(TypeNames.COMPLETABLE_FUTURE)
                        || parent.equals(TypeNames.THREAD)
                        || !Rules.parent(parent).equals(parent))) {
            return true;
        }
        if (Rules.guardsMonitorsOf(reader.getClassName()) && mayEnterMonitors(reader, length)) {
            return true;
        }
        if (CheckedTell.appliesTo(reader.getClassName())) {
            return true;
        }
        var buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int item = reader.getItem(i); // The offset is 0 for the second slot of a long or double constant.
            int tag = item == 0 ? 0 : reader.readByte(item - 1);
            if ((tag == METHOD || tag == INTERFACE_METHOD) && isRedirected(reader, item, buffer, hierarchy)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the class has a synchronized method, or any byte that could be a {@code monitorenter}
     * instruction.
     */
    private static boolean mayEnterMonitors(ClassReader reader, int length) {
        for (int i = reader.header; i < length; i++) {
            if (reader.readByte(i) == Opcodes.MONITORENTER) {
                return true;
            }
        }
        var synchronizes = new boolean[1];
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        synchronizes[0] |= GuardedMethod.appliesTo(access);
                        return null;
                    }
                },
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return synchronizes[0];
    }

    private static boolean isRedirected(ClassReader reader, int method, char[] buffer, ClassHierarchy hierarchy) {
        var owner = reader.readClass(method, buffer);
        int nameAndType = reader.getItem(reader.readUnsignedShort(method + 2));
        var name = reader.readUTF8(nameAndType, buffer);
        var descriptor = reader.readUTF8(nameAndType + 2, buffer);
        if (FileWrite.of(owner, name) != null) {
            return true;
        }
        if (!Rules.mayRedirect(owner)) {
            return Rules.mayBeInherited(owner, name, descriptor) && hierarchy.find(owner, name, descriptor) != null;
        }
        return (name.equals("<init>") && (Rules.replacement(owner) != null || Rules.seed(owner) != null))
                || Rules.isForbidden(owner, name)
                || Rules.mapHook(reader.getClassName(), owner, name, descriptor) != null
                || Rules.unsupported(owner, name) != null
                || Rules.isReflectiveCall(owner, name)
                || hierarchy.find(owner, name, descriptor) != null
                || Rules.needsExecutor(owner, name, descriptor);
    }

    private static boolean hasStaticInitializer(ClassReader reader) {
        for (int i = 1; i < reader.getItemCount(); i++) {
            int item = reader.getItem(i);
            if (item != 0
                    && reader.readByte(item - 1) == UTF8
                    && reader.readUnsignedShort(item) == StaticInitializer.NAME.length()
                    && reader.readByte(item + 2) == '<') {
                return true;
            }
        }
        return false;
    }
}
