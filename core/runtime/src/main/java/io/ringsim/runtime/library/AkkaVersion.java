package io.ringsim.runtime.library;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks the application's version of Akka. When this class is loaded, the Java agent checks that its hooks match. */
public final class AkkaVersion {
    /** The versions on which the build runs the tests. */
    static final List<String> TESTED =
            AkkaNames.PACKAGE.startsWith("org.apache.") ? List.of("1.2.1", "1.7.0") : List.of("2.6.21", "2.8.5");

    private static final String MISMATCHES_PROPERTY = "ringsim.agent.mismatches";
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private AkkaVersion() {}

    /** Fails if a hook does not match, and otherwise warns once about a version that is not tested. */
    public static void check(String version) {
        var remedy = "RingSim is tested with Akka " + String.join(" and ", TESTED);
        var mismatches = System.getProperty(MISMATCHES_PROPERTY, "");
        if (!mismatches.isEmpty()) {
            throw new IllegalStateException("RingSim cannot simulate Akka " + version
                    + ", because its Java agent does not find " + mismatches + ". " + remedy);
        }
        if (!TESTED.contains(version) && !HAS_WARNED.getAndSet(true)) {
            System.err.println("RingSim: warning: Akka " + version
                    + " is not tested, so seeds may not replay and reports may be incomplete. " + remedy);
        }
    }
}
