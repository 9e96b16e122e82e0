package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.SeedRange;
import io.ringsim.runtime.TestTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares {@code plan} with {@code run} on random scenarios. {@code -Dringsim.plan.seeds=1..500} selects the cases. */
class PlanMatchesRunTest {
    private static final double TOLERANCE = 0.03;
    private static final int BUILD_CASES = 50;

    private final SortedMap<String, Integer> verdicts = new TreeMap<>();

    @Test
    void eachStepEndsAsPlannedAndStreamsThePlannedBytes() {
        var seeds = SeedRange.parse(System.getProperty("ringsim.plan.seeds", "1.." + TestTier.count(BUILD_CASES)))
                .orElseThrow();
        var disagreements = new ArrayList<String>();

        seeds.stream()
                .mapToObj(RandomChange::scenario)
                .forEach(text -> disagreement(text).ifPresent(found -> disagreements.add("\n" + found + "\n" + text)));

        System.out.println(seeds.count() + " scenarios; steps by verdict: " + verdicts);
        assertThat(disagreements).isEmpty();
        if (seeds.count() >= BUILD_CASES) {
            assertThat(verdicts).hasSize(PlanVerdict.values().length);
        }
    }

    private Optional<String> disagreement(String text) {
        var command = CommandResult.piped(text, "plan", "-", "--format", "json");
        if (command.exitCode() > 1) {
            return Optional.of("plan exits with " + command.exitCode() + ": " + command.err());
        }
        var steps = command.json().path("steps");
        var scenario = ScenarioReader.read(Source.of("change.yaml", text), Path.of("."), List.of(), new Problems());
        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);
        for (int i = 0; i < Math.max(steps.size(), run.operations().size()); i++) {
            if (i >= steps.size() || i >= run.operations().size()) {
                return Optional.of("plan has " + steps.size() + " steps, run has "
                        + run.operations().size() + ": " + run.reason());
            }
            var step = steps.path(i);
            var operation = run.operations().get(i);
            verdicts.merge(step.path("verdict").asText(), 1, Integer::sum);
            if (!agree(step, operation)) {
                return Optional.of("plan of step %s, %s %s: %s, %s bytes, %s; run: %s, %s bytes, %s"
                        .formatted(
                                i + 1,
                                operation.operation(),
                                operation.node(),
                                step.path("verdict"),
                                step.path("totalBytes"),
                                step.path("reason"),
                                operation.outcome(),
                                bytes(operation),
                                operation.reason()));
            }
            if (hasFailedSession(operation)) {
                break; // the data that a failed stream leaves behind depends on the order of its sessions
            }
        }
        boolean works = run.operations().stream()
                .allMatch(operation -> verdictsFor(operation).contains(PlanVerdict.WITH_RISKS));
        return works == (command.exitCode() == 0)
                ? Optional.empty()
                : Optional.of("plan exits with " + command.exitCode() + ": "
                        + command.json().path("reason") + "; run: " + run.reason());
    }

    private static boolean agree(JsonNode step, OperationRun operation) {
        long difference = Math.abs(step.path("totalBytes").asLong() - bytes(operation));
        return verdictsFor(operation).stream()
                        .anyMatch(verdict ->
                                verdict.toString().equals(step.path("verdict").asText()))
                && (hasFailedSession(operation) || difference <= TOLERANCE * bytes(operation));
    }

    /** A removal takes effect even if its streams fail, which a plan must still report as a failure. */
    private static List<PlanVerdict> verdictsFor(OperationRun operation) {
        return switch (operation.outcome()) {
            case COMPLETED -> List.of(PlanVerdict.WILL_WORK, PlanVerdict.WITH_RISKS);
            case INCOMPLETE -> List.of(hasFailedSession(operation) ? PlanVerdict.WILL_FAIL : PlanVerdict.WITH_RISKS);
            case FAILED, UNFINISHED -> List.of(PlanVerdict.WILL_FAIL);
            case REFUSED -> List.of(PlanVerdict.REFUSED);
        };
    }

    private static boolean hasFailedSession(OperationRun operation) {
        return operation.sessions().stream()
                .anyMatch(session -> !session.failure().isEmpty());
    }

    private static long bytes(OperationRun operation) {
        return operation.sessions().stream()
                .mapToLong(session -> session.bytesSent() + session.bytesReceived())
                .sum();
    }
}
