package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.OtherJvm;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.Simulation;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests the classes that are loaded before JUnit attaches the agent, as with Maven Surefire before 3.5.4. */
@Tag("full")
class EarlyClassesTest {
    private static final Duration DAY = Duration.ofDays(1);

    static final class Plain {
        static long now() {
            return System.nanoTime();
        }

        @RealWorld("shows that the annotation is seen in a loaded class")
        static long realNow() {
            return System.nanoTime();
        }
    }

    /** The check of callbacks adds a method for the reference to {@code add}. */
    static final class WithMethodReference {
        static long now() {
            var times = new ArrayList<Long>();
            LongConsumer add = times::add;
            add.accept(System.nanoTime());
            return times.get(0);
        }
    }

    /** The agent splits a synchronized method in two. */
    static final class Synchronized {
        static synchronized long now() {
            return System.nanoTime();
        }
    }

    static final class Main {
        public static void main(String[] arguments) {
            System.setErr(System.out);
            System.out.println("loaded " + List.of(Plain.class, WithMethodReference.class, Synchronized.class));
            LauncherFactory.openSession().close();
            try (var simulation = Simulation.seeded(1)) {
                simulation.runFor(DAY);
                var times = List.of(Plain.now(), Plain.realNow(), WithMethodReference.now(), Synchronized.now());
                System.out.println(
                        times.stream().map(time -> time == DAY.toNanos()).toList());
            }
        }
    }

    @Test
    void aClassThatIsAlreadyLoadedIsSimulatedOrGetsAWarning() {
        var arguments = new ArrayList<>(OtherJvm.QUICK);
        var classPath = System.getProperty("ringsim.agent.jar") + File.pathSeparator + OtherJvm.classPath();
        arguments.addAll(List.of("-cp", classPath, Main.class.getName()));

        assertThat(String.join("\n", OtherJvm.run(OtherJvm.thisJavaHome(), arguments)))
                .contains(
                        "[true, false, true, false]",
                        "WithMethodReference was loaded before the agent, so its callbacks are not checked",
                        "Synchronized was loaded before the agent, so its clocks, threads and random numbers are NOT")
                .doesNotContain("Plain was", "Main was");
    }
}
