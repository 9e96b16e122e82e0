package io.ringsim.run;

import static io.ringsim.intercept.MessageAction.CORRUPT;
import static io.ringsim.intercept.MessageAction.DROP;
import static io.ringsim.intercept.MessageAction.DUPLICATE;
import static io.ringsim.intercept.MessageAction.HOLD;
import static io.ringsim.intercept.MessageAction.PASS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.intercept.Interception;
import io.ringsim.intercept.MessageAction;
import io.ringsim.operation.StreamRanges;
import io.ringsim.sim.RingBuilder;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedRing;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests {@link SimulatedRing#intercept}. Closing a ring checks that a recorded fault explains each failed session. */
class InterceptionTest {
    private final List<String> messages = new ArrayList<>();

    private SimulatedRing start() {
        return start(SimulatedRing.ofNodes(3));
    }

    private SimulatedRing start(RingBuilder builder) {
        var ring = builder.replicationFactor(3)
                .set("keyspaces.ks.tables.t", "{ data_per_node: 3MiB, sstables: 3 }")
                .start();
        ring.watchSessions(message -> messages.add(message.toString()));
        return ring;
    }

    private static RunningOperation stream(SimulatedRing ring) {
        return ring.operate(StreamRanges.of("n1", "n2", "ks"));
    }

    /** Applies the action to the first message of a type that concerns file 1. */
    private static Interception once(SimulatedRing ring, String type, MessageAction action) {
        var isUsed = new AtomicBoolean();
        return ring.intercept(
                message -> message.is(type) && message.file().equals(OptionalInt.of(1)) && !isUsed.getAndSet(true)
                        ? action
                        : PASS);
    }

    @Test
    void aFailureNamesTheDroppedMessage() {
        try (var ring = start(SimulatedRing.ofNodes(3).set("model.stream_resume_timeout", "0s"))) {
            once(ring, "FILE", DROP);

            assertThatThrownBy(stream(ring)::await)
                    .hasMessageContaining("intercept dropped")
                    .hasMessageContaining("dropped FILE of file 1 of ks.t from n1 to n2");
        }
    }

    @Test
    void aHeldMessageAndThoseBehindItWaitForTheRelease() {
        try (var ring = start()) {
            var interception = once(ring, "RECEIVED", HOLD);
            var operation = stream(ring);
            ring.runFor(ofSeconds(10));

            assertThat(interception.held())
                    .map(Object::toString)
                    .containsExactly("RECEIVED of file 1 of ks.t from n2 to n1");
            assertThat(messages)
                    .filteredOn(text -> text.startsWith("n1 received RECEIVED"))
                    .hasSize(1);

            interception.release();
            operation.await();
            assertThat(interception.held()).isEmpty();
            assertThat(messages)
                    .filteredOn(text -> text.startsWith("n1 received RECEIVED"))
                    .hasSize(3)
                    .isSorted();
        }
    }

    @Test
    void healEndsAnInterceptionAndReleasesItsMessages() {
        try (var ring = start()) {
            var interception = ring.intercept(message -> message.is("FILE") ? HOLD : PASS);
            var operation = stream(ring);
            ring.runFor(ofSeconds(10));
            assertThat(interception.held()).isNotEmpty();

            ring.heal();

            assertThat(operation.await().sessions()).hasSize(1);
        }
    }

    @Test
    void aDelayAddsToTheOperation() {
        try (var ring = start()) {
            once(ring, "FILE", MessageAction.delay(ofSeconds(7)));

            stream(ring).await();

            assertThat(ring.now()).isBetween(ofSeconds(7), ofSeconds(9));
        }
    }

    @Test
    void aCorruptChunkIsRetried() {
        try (var ring = start()) {
            once(ring, "CHUNK", CORRUPT);

            stream(ring).await();

            assertThat(messages).containsOnlyOnce("n2 sent RETRY 1 [ks.t] to n1");
        }
    }

    @Test
    void aSessionDropsADuplicate() {
        try (var ring = start()) {
            once(ring, "RECEIVED", DUPLICATE);

            stream(ring).await();

            assertThat(messages).containsOnlyOnce("n1 received RECEIVED 1 [ks.t] from n2");
        }
    }

    @Test
    void aDuplicateArrivesTwiceInACassandraProfile() {
        try (var ring = start(SimulatedRing.ofNodes(3).set("profile", "\"2.1\""))) {
            once(ring, "RECEIVED", DUPLICATE);

            var operation = stream(ring);
            ring.runFor(ofSeconds(10));

            assertThat(operation.outcome()).isPresent();
            assertThat(messages)
                    .filteredOn("n1 received RECEIVED 1 [ks.t] from n2"::equals)
                    .hasSize(2);
        }
    }

    @Test
    void aMisspelledTypeFailsTheTest() {
        try (var ring = start()) {
            try (var interception = ring.intercept(message -> message.is("RECIEVED") ? HOLD : PASS)) {
                assertThatThrownBy(() -> stream(ring).await()).hasMessageContaining("did you mean RECEIVED");
                assertThat(interception.held()).isEmpty();
            }
        }
    }
}
