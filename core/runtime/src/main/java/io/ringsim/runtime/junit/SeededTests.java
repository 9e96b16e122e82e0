package io.ringsim.runtime.junit;

import io.ringsim.runtime.SeedRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.opentest4j.AssertionFailedError;

/** The conventions that all seeded JUnit tests share: how seeds are selected, and how failures are reported. */
@API(status = API.Status.INTERNAL)
public final class SeededTests {
    private SeededTests() {}

    /** Returns the seeds that {@code ringsim.seed} or {@code ringsim.seeds} selects, or empty if neither is set. */
    public static Optional<SeedRange> selected(Function<String, Optional<String>> parameter) {
        return parameter
                .apply(Seeds.SEED_PROPERTY)
                .or(() -> parameter.apply(Seeds.SEEDS_PROPERTY))
                .map(any -> Seeds.of(1, parameter));
    }

    /** Returns the shell command that runs a test method with one seed. */
    public static String command(Class<?> type, String method, long seed) {
        var selected = name(type) + "#" + method;
        var quoted = selected.contains("$") ? "'" + selected + "'" : selected;
        return "mvn test -Dtest=" + quoted + " -D" + Seeds.SEED_PROPERTY + "=" + seed;
    }

    /** Returns the binary name of a test class, without its package. */
    public static String name(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    /** Returns the directory for reports, inside the build directory of Maven or Gradle. */
    public static Path reports() {
        var build = Files.isDirectory(Path.of("build")) && !Files.isDirectory(Path.of("target")) ? "build" : "target";
        return Path.of(build, "ringsim");
    }

    /**
     * Returns a copy of the failure with text appended to its message. The stack trace, the expected and actual values
     * and the cause are kept.
     */
    public static AssertionFailedError withDetails(Throwable thrown, String text) {
        boolean isAssertion = thrown instanceof AssertionError;
        var message = (isAssertion ? thrown.getMessage() : thrown) + "\n\n" + text;
        var cause = isAssertion ? thrown.getCause() : thrown;
        var withDetails =
                thrown instanceof AssertionFailedError known && known.isExpectedDefined() && known.isActualDefined()
                        ? new AssertionFailedError(message, known.getExpected(), known.getActual(), cause)
                        : new AssertionFailedError(message, cause);
        withDetails.setStackTrace(thrown.getStackTrace());
        return withDetails;
    }
}
