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
 * Applies a {@link ClassRewriter} to classes as they are loaded. A class is left unchanged if it is excluded, or if a
 * quick scan finds neither a static initializer nor anything to redirect.
 */
final class CallSiteTransformer implements ClassFileTransformer {
    // The tags of constant pool entries, from section 4.4 of the JVM specification.
    private static final int UTF8_TAG = 1;
    private static final int METHOD_TAG = 10;
    private static final int INTERFACE_METHOD_TAG = 11;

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
        boolean isRedefinition = redefined != null;
        if (loader == null || className == null || isRedefinition) {
            return null;
        }
        if (!scope.includes(loader, className)) {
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

    /** Returns false if there is certainly nothing to redirect, so that most classes need not be parsed in full. */
    private static boolean mayNeedRewriting(ClassReader reader, int classFileBytes, ClassHierarchy hierarchy) {
        var className = reader.getClassName();
        if (Rules.hasGlobalCounter(className) || Rules.needsFixedHash(className)) {
            return true;
        }
        var superName = reader.getSuperName();
        if (superName != null && requiresChangesInSubclasses(superName)) {
            return true;
        }
        if (Rules.guardsMonitorsOf(className) && mayEnterMonitors(reader, classFileBytes)) {
            return true;
        }
        return CheckedTell.appliesTo(className) || refersToRedirectedMethod(reader, hierarchy);
    }

    private static boolean requiresChangesInSubclasses(String superName) {
        boolean needsOverride = superName.equals(TypeNames.COMPLETABLE_FUTURE) || superName.equals(TypeNames.THREAD);
        return needsOverride || Rules.isReplacedAsSuperclass(superName);
    }

    /** Scans the method references in the constant pool. */
    private static boolean refersToRedirectedMethod(ClassReader reader, ClassHierarchy hierarchy) {
        var buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int itemOffset = reader.getItem(i); // The offset is 0 for the second slot of a long or double constant.
            int tag = itemOffset == 0 ? 0 : reader.readByte(itemOffset - 1);
            boolean isMethod = tag == METHOD_TAG || tag == INTERFACE_METHOD_TAG;
            if (isMethod && isRedirected(reader, itemOffset, buffer, hierarchy)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the class has a synchronized method, or any byte that could be a {@code monitorenter}
     * instruction.
     */
    private static boolean mayEnterMonitors(ClassReader reader, int classFileBytes) {
        for (int i = reader.header; i < classFileBytes; i++) {
            if (reader.readByte(i) == Opcodes.MONITORENTER) {
                return true;
            }
        }
        var visitor = new ClassVisitor(Opcodes.ASM9) {
            private boolean hasSynchronizedMethod;

            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                hasSynchronizedMethod |= GuardedMethod.appliesTo(access);
                return null;
            }
        };
        reader.accept(visitor, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return visitor.hasSynchronizedMethod;
    }

    /**
     * Returns whether any rule applies to a method reference in the constant pool. The entry at the offset consists of
     * two indexes of 2 bytes each: that of the class, and that of the method's name and descriptor.
     */
    private static boolean isRedirected(ClassReader reader, int methodOffset, char[] buffer, ClassHierarchy hierarchy) {
        var owner = reader.readClass(methodOffset, buffer);
        int nameAndType = reader.getItem(reader.readUnsignedShort(methodOffset + 2));
        var name = reader.readUTF8(nameAndType, buffer);
        var descriptor = reader.readUTF8(nameAndType + 2, buffer);
        if (FileWrite.of(owner, name) != null) {
            return true;
        }
        if (!Rules.mayRedirect(owner)) {
            return Rules.mayBeInherited(owner, name, descriptor) && hierarchy.findHook(owner, name, descriptor) != null;
        }
        return (name.equals("<init>") && Rules.replacement(owner) != null)
                || Rules.isForbidden(owner, name)
                || Rules.mapHook(reader.getClassName(), owner, name, descriptor) != null
                || ThreadRules.unsupportedMessage(owner, name, descriptor) != null
                || Rules.isReflectiveCall(owner, name)
                || hierarchy.findHook(owner, name, descriptor) != null
                || Rules.needsExecutor(owner, name, descriptor);
    }

    /** Looks for {@code <clinit>} in the constant pool. A false positive only makes the agent parse the class. */
    private static boolean hasStaticInitializer(ClassReader reader) {
        for (int i = 1; i < reader.getItemCount(); i++) {
            int itemOffset = reader.getItem(i);
            if (itemOffset != 0 && resemblesInitializerName(reader, itemOffset)) {
                return true;
            }
        }
        return false;
    }

    /** Compares only the length and the first character, which avoids decoding the string. */
    private static boolean resemblesInitializerName(ClassReader reader, int itemOffset) {
        return reader.readByte(itemOffset - 1) == UTF8_TAG
                && reader.readUnsignedShort(itemOffset) == StaticInitializer.NAME.length()
                && reader.readByte(itemOffset + 2) == '<';
    }
}
