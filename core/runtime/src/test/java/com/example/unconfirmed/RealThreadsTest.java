package com.example.unconfirmed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import akka.Version;
import io.ringsim.runtime.OtherJvm;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs each program in a JVM without the agent. A test passes if the control works and the race occurs. */
@Tag("nightly")
class RealThreadsTest {
    @BeforeAll
    static void requireAVersionThatTheReportsName() {
        assumeTrue(List.of("2.6.21", "1.7.0").contains(Version.current()), "the reports do not cover this version");
    }

    @Test
    void entityOnTwoNodes() {
        assertThat(run(EntityOnTwoNodes.class))
                .contains(
                        "HostShard is not repeated: an entity runs on two nodes = false",
                        "default settings: an entity runs on two nodes = true");
    }

    @Test
    void producerNeverAsked() {
        assertThat(run(ProducerNeverAsked.class))
                .contains(
                        "the worker leaves before the write: the producer is asked again = true",
                        "the worker leaves during the write: the producer is asked again = false");
    }

    @Test
    void droppedChunk() {
        assertThat(run(DroppedChunk.class))
                .contains(
                        "without chunks: the next message is delivered = true",
                        "with chunks: the next message is delivered = false");
    }

    @Test
    void slowChunkWrite() {
        assertThat(run(SlowChunkWrite.class))
                .contains(
                        "the write of chunk 1 is slow: the message is delivered",
                        "the write of chunk 2 is slow: the ProducerController terminates");
    }

    /** Prints the program's output too, because the documentation starts the programs through this test. */
    private static List<String> run(Class<?> program) {
        var output = OtherJvm.run(OtherJvm.thisJavaHome(), List.of(), program);
        output.forEach(System.out::println);
        return output;
    }
}
