package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Launches the nested classes as an application's build would. */
class LifecycleTest {
    private static final SimpleStatement WRITE = SimpleStatement.newInstance(
                    "INSERT INTO orders (who, at) VALUES ('alice', 1)")
            .setConsistencyLevel(ConsistencyLevel.ALL);
    private static final String LAUNCHED = "io.ringsim.junit.LifecycleTest#isLaunched";

    static boolean isLaunched(ExtensionContext context) {
        return context.getConfigurationParameter(LAUNCHED).isPresent();
    }

    abstract static class Base {
        @RegisterExtension
        static final TestRing RING = TestRing.ofNodes(2).schema("orders.cql");

        @BeforeAll
        static void setUp(CqlSession session) {
            session.execute(WRITE);
        }

        @RepeatedTest(2)
        void seesOnlyItsOwnFaultsAndStatements(CqlSession session) {
            session.execute(WRITE);
            RING.isolate("n1");
            RING.statements("orders").timeOut();
            assertThatThrownBy(() -> session.execute(WRITE)).isInstanceOf(WriteTimeoutException.class);
            assertThat(RING.statements("orders").asked()).hasSize(2);
            session.execute("USE system");
        }
    }

    @EnabledIf(LAUNCHED)
    static class First extends Base {}

    @EnabledIf(LAUNCHED)
    static class Second extends Base {
        @Nested
        class Inner {
            @Test
            void writes(CqlSession session) {
                session.execute(WRITE);
            }
        }
    }

    @EnabledIf(LAUNCHED)
    static class Misspelled {
        @RegisterExtension
        final TestRing ring = Base.RING;

        @Test
        void writes(CqlSession session) {
            ring.statements("INSERT INTO ordres").timeOut();
            session.execute(WRITE);
        }
    }

    @EnabledIf(LAUNCHED)
    static class RingPerTest {
        static final List<TestRing> RINGS = new CopyOnWriteArrayList<>();

        @RegisterExtension
        final TestRing ring = TestRing.ofNodes(1);

        @RepeatedTest(6)
        void startsEmpty() {
            RINGS.add(ring);
            ring.execute("CREATE TABLE t (id int PRIMARY KEY)");
        }
    }

    private static TestExecutionSummary launch(Class<?>... classes) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(classes)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .configurationParameter(LAUNCHED, "true")
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                                .configurationParameter("junit.jupiter.execution.parallel.config.dynamic.factor", "2")
                                .build(),
                        summary);
        return summary.getSummary();
    }

    private static void assertPass(int tests, Class<?>... classes) {
        var summary = launch(classes);
        assertThat(summary.getFailures())
                .extracting(TestExecutionSummary.Failure::getException)
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(tests);
    }

    @Tag("full")
    @Test
    void aSharedRingServesParallelClassesAndLaterLaunchesWhileUnsharedRingsAreClosed() {
        assertPass(2, First.class);
        var session = Base.RING.session();

        assertPass(6, RingPerTest.class);
        assertPass(5, First.class, Second.class);

        assertThat(Base.RING.session()).isSameAs(session);
        assertThat(RingPerTest.RINGS).filteredOn(TestRing::isRunning).hasSize(4);
    }

    @Test
    void aRuleThatNeverFiredFailsItsTest() {
        assertThat(launch(Misspelled.class).getFailures())
                .singleElement()
                .satisfies(
                        failure -> assertThat(failure.getException())
                                .hasMessageStartingWith(
                                        "the rule timeout for 'INSERT INTO ordres' never fired; the ring received INSERT test.orders"));
    }

    @Tag("full")
    @Test
    void aRingStartsAndClosesWithoutAFramework() {
        try (var ring = TestRing.ofNodes(1).schema("orders.cql").start()) {
            ring.session().close();
            ring.session().execute(WRITE);
            assertThatThrownBy(() -> ring.schema("rows.cql")).hasMessageContaining("already running");
            ring.statements("orders").timeOut();

            assertThatThrownBy(ring::close).hasMessageContaining("never fired");

            assertThatThrownBy(ring::contactPoint).hasMessageStartingWith("the ring is closed");
            assertThat(ring.start().session().execute("SELECT * FROM orders").all())
                    .isEmpty();
        }
    }
}
