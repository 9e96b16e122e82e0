package io.ringsim.runtime;

import io.ringsim.runtime.SeedRun.Verdict;
import io.ringsim.runtime.commandline.BuildTool;
import io.ringsim.runtime.commandline.ReportNames;
import io.ringsim.runtime.commandline.SweepProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A loop that runs a test once per seed, each time in a new {@link Simulation}. It works in any test framework, such as
 * ScalaTest, JUnit 4 or TestNG, and checks, shrinks and reports as {@code @SimulationTest} does.
 *
 * <pre>{@code
 * SimulationSweep.seeds(200).run(simulation -> {
 *     ActorSystem<String> shop = simulation.start("shop", Behaviors.ignore());
 *     shop.tell("tea");
 *     simulation.runFor(Duration.ofMinutes(1));
 * });
 * }</pre>
 *
 * <p>Create test kits and actor systems inside the body, so that each seed has its own.
 *
 * <p>Start Java with {@code -javaagent:ringsim-agent.jar}. {@code -Dringsim.seed=17} runs a single seed, and
 * {@code -Dringsim.seeds=1000} or {@code 200..300} other seeds. So do the environment variables {@code RINGSIM_SEED} and
 * {@code RINGSIM_SEEDS}. Immutable and thread-safe.
 */
public final class SimulationSweep {
    /** The code of a test. It runs many times, so it must create all its actor systems and mutable state itself. */
    @FunctionalInterface
    public interface Body {
        /**
         * Runs the test with one seed.
         *
         * @param simulation a new simulation, which the sweep closes
         * @throws Throwable if the test fails
         */
        void run(Simulation simulation) throws Throwable;
    }

    private final int count;
    private final SimulationSettings settings;
    private final String name;
    private final boolean failOnFindings;

    private SimulationSweep(int count, SimulationSettings settings, String name, boolean failOnFindings) {
        this.count = count;
        this.settings = settings;
        this.name = name;
        this.failOnFindings = failOnFindings;
    }

    /**
     * {@return a sweep with the default options}
     *
     * @param count the number of seeds, starting with seed 1
     * @throws IllegalArgumentException if the count is less than 1
     */
    public static SimulationSweep seeds(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of seeds must be at least 1, not " + count);
        }
        var settings = SimulationSettings.defaults()
                .policy(SchedulingPolicy.MIXED)
                .delays(Delays.MILD)
                .strict(true);
        return new SimulationSweep(count, settings, "", /* failOnFindings= */ false);
    }

    /**
     * {@return a copy with the given scheduling policy}
     *
     * @param policy the rule that chooses which ready actor runs next; {@link SchedulingPolicy#MIXED} by default
     */
    public SimulationSweep policy(SchedulingPolicy policy) {
        return new SimulationSweep(count, settings.policy(policy), name, failOnFindings);
    }

    /**
     * {@return a copy with the given random delays}
     *
     * @param delays the delays of messages, futures and timers; {@link Delays#MILD} by default
     */
    public SimulationSweep delays(Delays delays) {
        return new SimulationSweep(count, settings.delays(delays), name, failOnFindings);
    }

    /**
     * {@return a copy with the given random faults}
     *
     * @param faults the kinds of fault that the seed injects; none by default
     */
    public SimulationSweep faults(RandomFault... faults) {
        return new SimulationSweep(count, settings.faults(faults), name, failOnFindings);
    }

    /**
     * {@return a copy that does or does not fail for a finding} A finding is an assertion that fails, or a timeout that
     * occurs, only if the seed pauses an actor.
     *
     * @param fail true to fail the test; by default, the report is printed to standard error and the test passes.
     *     {@code -Dringsim.failOnFindings=true} turns this on for all tests.
     */
    public SimulationSweep failOnFindings(boolean fail) {
        return new SimulationSweep(count, settings, name, fail);
    }

    /**
     * {@return a copy that does or does not require the Java agent}
     *
     * @param strict whether {@link #run} fails without the agent; true by default, because only JUnit Jupiter loads the agent
     *     automatically
     */
    public SimulationSweep strict(boolean strict) {
        return new SimulationSweep(count, settings.strict(strict), name, failOnFindings);
    }

    /**
     * {@return a copy with the given name}
     *
     * @param name the title and file name of diagrams; by default, the calling test's class and its method or line. If
     *     sweeps in one JVM have the same name, the second gets the suffix {@code .2}, and so on
     */
    public SimulationSweep named(String name) {
        return new SimulationSweep(count, settings, name, failOnFindings);
    }

    /**
     * Runs the test on the calling thread, and blocks until all seeds have run. A failed assumption skips its seed, and
     * is rethrown if it skips every seed.
     *
     * @throws AssertionError if the test fails; the message has a report and a replay command for each kind of failure
     * @throws IllegalStateException if the sweep is strict and the Java agent is not loaded
     * @throws IllegalArgumentException if a property that selects seeds is invalid
     */
    public void run(Body body) {
        var caller = CallingTest.find();
        var title = name.isEmpty() ? caller.name() : name;
        var test = new TestIdentity(title + ReportNames.nextSuffix(title), caller.type());
        var sweep = new Sweep(
                test, settings, count, failOnFindings, SweepProperties.system(), /* recordsMessages= */ false);
        var errors = new ArrayList<AssertionError>();
        RuntimeException skip = null;
        boolean hasConcluded = false;
        for (var next = sweep.next(); next.isPresent(); next = sweep.next()) {
            try (var run = next.get()) {
                var thrown = execute(body, run).orElse(null);
                if (thrown instanceof RuntimeException assumption && CallingTest.isSkip(assumption)) {
                    skip = assumption;
                } else {
                    hasConcluded = true;
                    handleVerdict(run.conclude(thrown), caller, run.settings().seed())
                            .ifPresent(errors::add);
                }
            }
        }
        if (!errors.isEmpty()) {
            throw combineErrors(errors);
        }
        if (skip != null && !hasConcluded) {
            throw skip;
        }
    }

    private static Optional<Throwable> execute(Body body, SeedRun run) {
        run.begin();
        try {
            body.run(run.simulation());
            run.endTest();
            run.verify();
            return Optional.empty();
        } catch (Throwable thrown) {
            return Optional.of(thrown);
        }
    }

    /** Prints a finding. Returns the error to throw if the verdict fails the test. */
    private static Optional<AssertionError> handleVerdict(Verdict verdict, CallingTest caller, long seed) {
        var replay = BuildTool.current().replayCommand(caller.type(), caller.method(), seed);
        if (verdict instanceof Verdict.Finding finding) {
            finding.print(caller.name(), replay);
        }
        if (verdict instanceof Verdict.Failed failed) {
            return Optional.of(new AssertionError(
                    failed.thrown() + "\n\n" + failed.report() + "\nReplay: " + replay, failed.thrown()));
        }
        return verdict instanceof Verdict.Rejected rejected ? Optional.of(rejected.reason()) : Optional.empty();
    }

    /** Joins the messages, because some test runners do not print suppressed exceptions. */
    private static AssertionError combineErrors(List<AssertionError> errors) {
        return errors.size() == 1
                ? errors.get(0)
                : new AssertionError(
                        errors.stream().map(Throwable::getMessage).collect(Collectors.joining("\n\n")),
                        errors.get(0).getCause());
    }
}
