package io.ringsim.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method once per seed, each time on a new ring of the class's {@link RingScenario}. The method and its
 * {@code @BeforeEach} and {@code @AfterEach} methods may declare a {@link io.ringsim.sim.SimulatedRing} parameter.
 *
 * <pre>{@code
 * public @RingTest void aNodeJoins(SimulatedRing ring) {
 *     ring.add("n6").bootstrap().await();
 *     Assertions.assertEquals(6, ring.members().size());
 * }
 * }</pre>
 *
 * <p>After the test, running operations and timed faults end, the ring settles, and all invariants are checked. A
 * failure names the seed, the command that repeats it, and {@code target/ringsim/CLASS/METHOD/SEED/report.html}.
 * If the method runs again, as under {@code @ParameterizedClass}, its folders are {@code METHOD.2}, {@code METHOD.3} and so on.
 *
 * <p>{@code -Dringsim.seed=17} runs one seed, and writes its report even if it passes. {@code -Dringsim.seeds=1000} and
 * {@code -Dringsim.seeds=200..300} run a range. Both can also be set as JUnit Platform configuration parameters.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(RingInvocations.class)
public @interface RingTest {}
