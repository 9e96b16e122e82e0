package io.ringsim.runtime.commandline;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives the reports of each execution of a test a name of their own. A method runs several times under
 * {@code @ParameterizedClass} or {@code @RepeatedTest}, and overloads and classes of different packages share a name.
 * Executions are counted, because a sweep or a test factory cannot ask the test framework. Thread-safe.
 */
public final class ReportNames {
    private static final Map<String, Integer> EXECUTIONS = new TreeMap<>();

    private ReportNames() {}

    /**
     * Returns an empty string for the first execution of a test in this JVM, and then {@code .2}, {@code .3} and so on.
     * A replay uses the same names, because passing executions count too, and each selected seed has its own count.
     */
    public static synchronized String nextSuffix(String test) {
        // Some file systems ignore case.
        var key = fileName(test).toLowerCase(Locale.ROOT) + " "
                + SweepProperties.system().value(SweepProperties.SEED);
        int number = EXECUTIONS.merge(key, 1, Integer::sum);
        return number == 1 ? "" : "." + number;
    }

    /** Returns the name of a test with only characters that every file system accepts. */
    public static String fileName(String test) {
        return test.replaceAll("[^A-Za-z0-9.$-]", "-");
    }
}
