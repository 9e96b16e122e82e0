package io.ringsim.runtime.junit;

import io.ringsim.runtime.Delays;
import io.ringsim.runtime.RandomFault;
import io.ringsim.runtime.SchedulingPolicy;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test method once per seed, each time in a new {@link io.ringsim.runtime.Simulation}. The test method, the
 * constructor and the {@code @BeforeEach} and {@code @AfterEach} methods may declare parameters of type {@code Simulation},
 * {@link io.ringsim.runtime.SimulationSettings} and {@link io.ringsim.runtime.Recorder}.
 *
 * <pre>{@code
 * @SimulationTest(seeds = 200)
 * void everyOrderIsReceived(Simulation simulation) {
 *     var orders = new ArrayList<String>();
 *     ActorSystem<String> shop = simulation.start("shop", Behaviors.receiveMessage(order -> {
 *         orders.add(order);
 *         return Behaviors.same();
 *     }));
 *     shop.tell("tea");
 *     simulation.run();
 *     Assertions.assertEquals(List.of("tea"), orders);
 * }
 * }</pre>
 *
 * <p>The simulation is created before the test instance, so a test kit in an instance field is simulated. It is closed
 * after the test. The test also fails if an actor had an unsupervised failure, if an actor system does not terminate,
 * if nothing was simulated, or if the test uses an actor system that is shared between seeds.
 *
 * <p>An assertion that fails, or a timeout that occurs, only if the seed pauses an actor is a
 * <em>finding</em>. Its report is printed to standard error, and the test passes, unless {@link #failOnFindings} is set.
 *
 * <p>An actor's exception can be a finding only if it is a timeout, or if the actor throws when its own timer or ask
 * expires, or when a message passes such a timeout on as an exception. An exception from another JUnit extension is
 * always a failure.
 *
 * <p>Each failing seed is reported as aborted. After the last seed, the first failing seed is rerun with fewer and
 * fewer of its delays and faults, at most 100 times ({@code -Dringsim.reruns}). The smallest failing run is reported as
 * the failure. The report lists the messages that led to the failure, and ends with the command that reruns the test
 * with that seed. A sequence diagram and the whole timeline are written to {@code target/ringsim}, or with Gradle to
 * {@code build/ringsim}. If the method runs again, as under {@code @ParameterizedClass}, its name in these files gets the
 * suffix {@code .2}, {@code .3} and so on.
 *
 * <p>{@code -Dringsim.seed=17} runs a single seed, {@code -Dringsim.seeds=1000} runs seeds 1 to 1000, and
 * {@code -Dringsim.seeds=200..300} runs that range. Both properties can also be set as JUnit Platform configuration
 * parameters, or as the environment variables {@code RINGSIM_SEED} and {@code RINGSIM_SEEDS}.
 *
 * <p>The seeds run one after another, also if JUnit runs test classes in parallel. {@code @Timeout} limits the real time
 * of each seed, and must not use a separate thread.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SeededInvocations.class)
public @interface SimulationTest {
    /** {@return the number of seeds to run, starting with seed 1} Must be at least 1. */
    int seeds() default 100;

    /** {@return the rule that chooses which actor runs next when several are ready at the same instant} */
    SchedulingPolicy policy() default SchedulingPolicy.MIXED;

    /** {@return the random delays of messages, futures and timers} */
    Delays delays() default Delays.MILD;

    /** {@return the kinds of faults to generate from the seed} The test fails if no seed can inject one of them. */
    RandomFault[] faults() default {};

    /** {@return whether a finding fails the test} {@code -Dringsim.failOnFindings=true} turns this on for all tests. */
    boolean failOnFindings() default false;

    /** {@return whether the test fails if RingSim's Java agent is not loaded} */
    boolean strict() default false;
}
