package io.ringsim.runtime.junit;

import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.SeedFailureReport;
import io.ringsim.runtime.SimulationSettings;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Runs the seeds of one test sequentially. A failing seed is counted and reported as aborted. After the last seed, the
 * first seed of each kind of failure is rerun with a recorder and reported as the failure. The most similar passing
 * seed is rerun just before it, for comparison.
 */
final class Sweep {
    private static final int MAX_PASSING = 200; // passing seeds kept for comparison
    private static final int MAX_REPORTS = 3; // kinds of failure that get a report

    /** One kind of failure, represented by the first seed that showed it. */
    private static final class FailureGroup {
        private final long seed;
        private final Throwable thrown;
        private final Recorder order;
        private int seeds = 1;
        private long passing;
        private List<Message> other = List.of();

        private FailureGroup(long seed, Throwable thrown, Recorder order) {
            this.seed = seed;
            this.thrown = thrown;
            this.order = order;
        }
    }

    private final String test;
    private final Class<?> type;
    private final boolean wantsMessages;
    private final Map<String, FailureGroup> failures = new LinkedHashMap<>();
    private final Map<Long, Recorder> passed = new LinkedHashMap<>();
    private int seeds;

    /**
     * Creates a sweep.
     *
     * @param test the name of the test, used in file names
     * @param type the test class
     * @param wantsMessages whether the test has a {@link Recorder} parameter
     */
    Sweep(String test, Class<?> type, boolean wantsMessages) {
        this.test = test;
        this.type = type;
        this.wantsMessages = wantsMessages;
    }

    /** Creates the invocation for one seed. */
    SeededInvocations.Invocation seed(SimulationSettings settings) {
        long seed = settings.seed();
        var order = wantsMessages ? Recorder.ofMessages() : Recorder.ofOrder();
        return new SeededInvocations.Invocation(
                "seed " + seed, settings.recorder(order), order, new SeedOutcomeHandler() {
                    @Override
                    public void passed() {
                        seeds++;
                        if (passed.size() < MAX_PASSING) {
                            passed.put(seed, order);
                        }
                    }

                    @Override
                    public Throwable failed(Throwable thrown) {
                        seeds++;
                        var kind = kind(thrown);
                        var known = failures.get(kind);
                        if (known == null) {
                            failures.put(kind, new FailureGroup(seed, thrown, order));
                        } else {
                            known.seeds++;
                        }
                        return new TestAbortedException(
                                "seed " + seed + " failed; see the last invocation for details: " + thrown);
                    }
                });
    }

    /**
     * Returns a key that groups failures by the class of their root cause and the line of the test that they came from.
     */
    private String kind(Throwable thrown) {
        var root = thrown;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        var place = Arrays.stream(root.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(type.getName()))
                .findFirst();
        return root.getClass().getName() + " " + place.map(Object::toString).orElse("");
    }

    /** Returns the invocations that report the failures. Call this only after all seeds have run. */
    Stream<SeededInvocations.Invocation> explanations(SimulationSettings settings) {
        return failures.values().stream()
                .limit(MAX_REPORTS)
                .flatMap(failing ->
                        Stream.concat(comparison(settings, failing), Stream.of(explanation(settings, failing))));
    }

    private Stream<SeededInvocations.Invocation> comparison(SimulationSettings settings, FailureGroup failing) {
        return passed.entrySet().stream()
                .min(Comparator.comparingLong(one -> one.getValue().distance(failing.order)))
                .stream()
                .map(nearest -> {
                    var recorder = Recorder.ofMessages();
                    long seed = nearest.getKey();
                    return new SeededInvocations.Invocation(
                            "seed " + seed + " (rerun for comparison)",
                            settings.seed(seed).recorder(recorder),
                            recorder,
                            new SeedOutcomeHandler() {
                                @Override
                                public void passed() {
                                    failing.passing = seed;
                                    failing.other = recorder.messages();
                                }

                                @Override
                                public Throwable failed(Throwable thrown) {
                                    return new TestAbortedException(
                                            "seed " + seed + " passed earlier but failed when rerun: " + thrown);
                                }
                            });
                });
    }

    private SeededInvocations.Invocation explanation(SimulationSettings settings, FailureGroup failing) {
        var recorder = Recorder.ofMessages();
        var counts = failing.seeds + " of " + seeds + " seeds failed" + (failures.size() == 1 ? "" : " this way")
                + ", first with seed " + failing.seed
                + (failures.size() > MAX_REPORTS
                        ? "; there are " + (failures.size() - MAX_REPORTS) + " more kinds of failure"
                        : "");
        return new SeededInvocations.Invocation(
                counts, settings.seed(failing.seed).recorder(recorder), recorder, new SeedOutcomeHandler() {
                    @Override
                    public void passed() {
                        throw SeededTests.withDetails(
                                failing.thrown,
                                counts + ". The seed passed when it was rerun, so the test is nondeterministic."
                                        + " Check that RingSim's Java agent is loaded, and that no state in static"
                                        + " fields carries over from one run to the next.");
                    }

                    @Override
                    public Throwable failed(Throwable thrown) {
                        return SeededTests.withDetails(
                                thrown,
                                new SeedFailureReport(test, failing.seed, counts + ".", failing.passing, failing.other)
                                        .text(recorder, false, SeededTests.reports()));
                    }
                });
    }

    /** Creates a test invocation whose failure report covers one seed. Used for a single seed or concurrent seeds. */
    static SeededInvocations.Invocation standalone(String test, SimulationSettings settings) {
        var recorder = Recorder.ofMessages();
        return new SeededInvocations.Invocation(
                "seed " + settings.seed(), settings.recorder(recorder), recorder, new SeedOutcomeHandler() {
                    @Override
                    public void passed() {}

                    @Override
                    public Throwable failed(Throwable thrown) {
                        return SeededTests.withDetails(
                                thrown,
                                SeedFailureReport.forSingleSeed(test, settings.seed())
                                        .text(recorder, false, SeededTests.reports()));
                    }
                });
    }
}
