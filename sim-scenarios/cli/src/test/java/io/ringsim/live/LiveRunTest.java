package io.ringsim.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.input.BadInputException;
import io.ringsim.operation.Operation;
import io.ringsim.run.RingRunner;
import io.ringsim.verdict.FailedOperation;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Edits a playground session without a server. */
@Timeout(120)
class LiveRunTest {
    /** Entries of which none is invalid without another, with a place for a node. */
    private static final List<String> ENTRIES = List.of(
            "do: write, node: %s, key: k, value: v",
            "fault: pause, node: %s, for: 1s",
            "fault: slow-disk, node: r1, factor: 2, for: 2s",
            "fault: partition, between: [%s, all], for: 1s",
            "after: first, fault: pause, node: [%s, n4], for: 1s",
            "with: first, wait: 1s, do: read, node: %s, key: k",
            "when: %s is NORMAL, wait: 1s, fault: heal",
            "when: %s is LEAVING, fault: heal");

    private LiveRun run = new LiveRun(LiveServerTest.read(LiveServerTest.RING), 7, 1);
    private Thread simulation = new Thread();

    /** All events of the latest simulation, logged or not. */
    private final List<RunEvent> events = new CopyOnWriteArrayList<>();

    private void start(String more) {
        run = new LiveRun(LiveServerTest.read(LiveServerTest.RING + more), 7, 1);
        simulation = Thread.ofPlatform()
                .start(() -> run.simulate(
                        (scenario, seed, listener) -> new RingRunner().run(scenario, seed, recording(listener)),
                        _ -> {}));
        run.step();
    }

    private RunListener recording(RunListener listener) {
        events.clear();
        return (RunListener) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RunListener.class}, (_, method, arguments) -> {
                    if (method.getName().equals("onEvent")) {
                        events.add((RunEvent) arguments[0]);
                    }
                    return method.invoke(listener, arguments);
                });
    }

    @AfterEach
    void stop() throws InterruptedException {
        run.stop();
        simulation.join();
    }

    private JsonNode frame() throws Exception {
        return new ObjectMapper().readTree(run.awaitFrame(0, Duration.ZERO).json());
    }

    private List<String> steps() throws Exception {
        var playground = frame().get("playground");
        var steps = new ArrayList<String>();
        playground.get("steps").forEach(step -> steps.add(step.asText()));
        playground.get("waiting").forEach(step -> steps.add(step.asText()));
        return steps;
    }

    private Duration timeOf(Class<? extends RunEvent> type) {
        return events.stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow()
                .at();
    }

    private List<RunEvent> eventsBefore(long millis) {
        return events.stream().filter(event -> event.at().toMillis() < millis).toList();
    }

    @Tag("full")
    @Test
    void undoAndRedoWalkThroughAllScriptsAndNoAddedStepChangesThePast() throws Exception {
        start("timeline: [{ name: first, at: 500ms, do: flush, node: n1 }]\n");
        var random = new Random(Long.getLong("ringsim.seed", 1));
        var scripts = new ArrayList<>(List.of(steps()));
        int position = 0;

        for (int i = 0; i < 30; i++) {
            int choice = random.nextInt(10);
            if (choice < 3 && position > 0) {
                run.undo();
                position--;
            } else if (choice < 6 && position + 1 < scripts.size()) {
                run.redo();
                position++;
            } else {
                changeAtRandom(random);
                position++;
                scripts.subList(position, scripts.size()).clear();
                scripts.add(steps());
            }

            var playground = frame().get("playground");
            assertThat(steps()).isEqualTo(scripts.get(position));
            assertThat(playground.get("undo").asText().isEmpty()).isEqualTo(position == 0);
            assertThat(playground.get("redo").asText().isEmpty()).isEqualTo(position + 1 == scripts.size());
        }
    }

    private void changeAtRandom(Random random) throws Exception {
        run.step();
        var before = steps();
        int choice = random.nextInt(8);
        if (choice == 0) {
            run.restart();
            assertThat(steps()).hasSize(1);
        } else if (choice < 3 && before.size() > 1) {
            run.removeStep(before.getLast());
            assertThat(steps()).isSubsetOf(before).hasSizeLessThan(before.size());
        } else {
            var entry = ENTRIES.get(random.nextInt(ENTRIES.size())).replace("%s", "n" + random.nextInt(1, 4));
            long now = frame().get("end").asLong();
            var past = eventsBefore(now);
            run.addStep(entry);
            assertThat(eventsBefore(now)).as(entry).isEqualTo(past);
            assertThat(steps()).containsAll(before).hasSizeGreaterThan(before.size());
        }
    }

    @Test
    void undoReturnsToTheTimeOfTheChangeAndRedoToTheTimeOfTheUndo() throws Exception {
        start("");
        var timeOfChange = frame().get("end");
        run.addStep("fault: crash, node: n1");
        run.step();
        var timeOfUndo = frame().get("end");

        run.undo();
        assertThat(frame().get("end")).isEqualTo(timeOfChange);
        run.redo();
        assertThat(frame().get("end")).isEqualTo(timeOfUndo);
    }

    @Test
    void theDelayOfAWhenStepFollowsItsCondition() {
        start("");
        run.addStep("when: n5 is NORMAL, wait: 20s, fault: pause, node: n1, for: 1s");
        run.addStep("at: 5s, do: bootstrap, node: n5");

        run.setSpeed(120);
        run.step();

        assertThat(timeOf(RunEvent.FaultStarted.class))
                .isGreaterThanOrEqualTo(timeOf(RunEvent.OperationEnded.class).plusSeconds(20));
    }

    @Test
    void theReasonThatThePageShowsNamesNoOptionOfTheTerminal() {
        var failure = Operation.Failure.of(Operation.Cause.INVALID_REQUEST, "a long reason ".repeat(20));

        assertThat(FailedOperation.describe(failure)).endsWith("...").doesNotContain("--");
    }

    @Test
    void theEndOfARunCanBeUndoneAndRedone() throws Exception {
        start("");
        run.end();
        var ended = run.scenarioYaml();

        run.undo();
        assertThat(frame().get("pace").asText()).isEqualTo("paused");
        run.redo();

        assertThat(frame().get("pace").asText()).startsWith("end");
        assertThat(run.scenarioYaml()).isEqualTo(ended);
    }

    @Test
    void anEntryIsRefusedIfTheRingRefusesAnyOfItsSteps() throws Exception {
        start("");

        assertThatThrownBy(() -> run.addStep("do: remove, node: [n1, n2], gap: 1m"))
                .hasMessageContaining("n1 is alive");

        assertThat(steps()).isEmpty();
    }

    @Test
    void aStepThatWouldChangeThePastByItsMerePresenceIsRefused() {
        start("");
        run.addStep("fault: pause, node: n1, for: 1m");
        run.addStep("do: read, node: n1, key: k");
        run.step();

        // The timeout of all clients follows the longest timeout that any step sets.
        assertThatThrownBy(() -> run.addStep("do: set, read_request_timeout: 30s"))
                .hasMessageContaining("would change what the page has shown");
    }

    @Test
    void aStepWaitsOnlyIfItLacksNothingButAnotherStep() throws Exception {
        start("");
        for (var invalid : List.of(
                "fault: pause, node: n9, for: 1s",
                "when: n5 is NORMAL, fault: heal, bogus: 1",
                "do: flush, node: n5")) {
            assertThatThrownBy(() -> run.addStep(invalid), invalid).isInstanceOf(BadInputException.class);
        }

        run.addStep("fault: slow-disk, node: n5, factor: 2");
        run.addStep("when: n6 is JOINING, fault: heal");
        run.addStep("do: bootstrap, node: n5");

        assertThat(frame().at("/playground/waiting")).hasSize(1);
        assertThat(events)
                .filteredOn(RunEvent.FaultStarted.class::isInstance)
                .singleElement()
                .asString()
                .contains("slow-disk", "LASTING");
    }
}
