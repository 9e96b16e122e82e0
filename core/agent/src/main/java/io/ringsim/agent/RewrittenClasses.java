package io.ringsim.agent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the classes to instrument: Akka, Scala and application classes whose class loader can see the hooks. The JDK,
 * the simulation runtime, and test and logging tools are excluded and keep the real clock.
 */
final class RewrittenClasses {
    private static final String EXCLUDE = "exclude=";
    private static final String HOOKS_RESOURCE = TypeNames.FUTURE_HOOKS + ".class";
    private static final List<String> ALWAYS_EXCLUDED = List.of(
            "java/",
            "javax/",
            "jdk/",
            "sun/",
            "com/sun/",
            "io/ringsim/runtime/",
            "io/ringsim/agent/",
            "org/junit/",
            "org/opentest4j/",
            "org/apiguardian/",
            "org/assertj/",
            "org/hamcrest/",
            "org/mockito/",
            "org/testng/",
            "net/bytebuddy/",
            "org/apache/maven/",
            "org/gradle/",
            "com/intellij/",
            "org/eclipse/jdt/",
            "org/jacoco/",
            // lz4-java tests itself with random data once per JVM, which would shift one run's random numbers.
            "net/jpountz/",
            "ch/qos/logback/",
            "org/apache/logging/",
            "org/apache/log4j/",
            "org/slf4j/");

    /** The classes in which test tools wait for the code under test. They are instrumented despite their packages. */
    private static final List<String> WAITING_TOOL_CLASSES = List.of(
            "org/assertj/core/internal/Futures",
            "org/mockito/internal/stubbing/answers/AnswersWithDelay",
            "org/mockito/internal/util/Timer",
            "org/mockito/internal/verification/VerificationOverTimeImpl");

    private final List<String> excludedPrefixes;
    private final Map<ClassLoader, Boolean> seesHooksByLoader = Collections.synchronizedMap(new WeakHashMap<>());

    private RewrittenClasses(List<String> excludedPrefixes) {
        this.excludedPrefixes = excludedPrefixes;
    }

    static RewrittenClasses parse(@Nullable String arguments) {
        var excludedPrefixes = new ArrayList<>(ALWAYS_EXCLUDED);
        if (arguments != null && !arguments.isBlank()) {
            if (!arguments.startsWith(EXCLUDE)) {
                throw new IllegalArgumentException("ringsim agent: \"" + arguments
                        + "\" is not a valid argument; expected exclude=package,package");
            }
            for (String name : arguments.substring(EXCLUDE.length()).split(",", -1)) {
                excludedPrefixes.add(name.strip().replace('.', '/'));
            }
        }
        return new RewrittenClasses(List.copyOf(excludedPrefixes));
    }

    boolean includes(@Nullable ClassLoader loader, String className) {
        for (String prefix : excludedPrefixes) {
            if (className.startsWith(prefix) && !WAITING_TOOL_CLASSES.contains(className)) {
                return false;
            }
        }
        return loader != null && seesHooksByLoader.computeIfAbsent(loader, RewrittenClasses::canLoadHooks);
    }

    private static boolean canLoadHooks(ClassLoader loader) {
        return loader.getResource(HOOKS_RESOURCE) != null;
    }
}
