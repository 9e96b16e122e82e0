package io.ringsim.agent;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/**
 * Adds the hooks that only observe a run: {@link RecordedMethods} to Akka, and {@link StateAccesses} to the
 * application. Application classes are those in directories, as opposed to jars, and those in the packages that the
 * system property {@value #PACKAGES} lists.
 */
final class ObservingTransformer implements ClassFileTransformer {
    private static final String PACKAGES = "ringsim.callbacks.packages";
    private static final String CHECK = "ringsim.callbacks.check";
    private static final List<String> NEVER_APPLICATION = List.of("io/ringsim/", "akka/", "scala/");

    private final RewrittenClasses scope;
    private final boolean checksCallbacks;
    private final List<String> packages = Arrays.stream(
                    System.getProperty(PACKAGES, "").split(","))
            .filter(name -> !name.isBlank())
            .map(name -> name.strip().replace('.', '/') + "/")
            .toList();

    ObservingTransformer(RewrittenClasses scope) {
        var checkSetting = System.getProperty(CHECK, "true");
        if (!checkSetting.equals("true") && !checkSetting.equals("false")) {
            throw new IllegalArgumentException(
                    "ringsim agent: " + CHECK + " must be true or false, not \"" + checkSetting + "\"");
        }
        this.scope = scope;
        this.checksCallbacks = checkSetting.equals("true");
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String className,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        boolean isRedefinition = redefined != null;
        if (loader == null || className == null || isRedefinition) {
            return null;
        }
        if (!scope.includes(loader, className)) {
            return null;
        }
        boolean isRecorded = RecordedMethods.appliesTo(className);
        boolean hasCheckedCallbacks = checksCallbacks && isApplication(className, domain);
        if (!isRecorded && !hasCheckedCallbacks) {
            return null;
        }
        try {
            var reader = new ClassReader(bytes);
            var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            reader.accept(isRecorded ? new RecordedMethods(writer, className) : new StateAccesses(writer, reader), 0);
            return writer.toByteArray();
        } catch (RuntimeException unreadable) {
            System.err.println("ringsim agent: " + className + " is simulated, but cannot be observed: " + unreadable);
            return null;
        }
    }

    private boolean isApplication(String className, @Nullable ProtectionDomain domain) {
        if (startsWithAny(className, NEVER_APPLICATION)) {
            return false;
        }
        return startsWithAny(className, packages) || isInDirectory(domain);
    }

    static boolean isInDirectory(@Nullable ProtectionDomain domain) {
        var source = domain == null ? null : domain.getCodeSource();
        var location = source == null ? null : source.getLocation();
        return location != null
                && location.getProtocol().equals("file")
                && location.getPath().endsWith("/");
    }

    private static boolean startsWithAny(String className, List<String> prefixes) {
        for (var prefix : prefixes) {
            if (className.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
