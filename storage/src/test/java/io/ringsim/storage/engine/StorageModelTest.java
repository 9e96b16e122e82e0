package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.fail;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableIndex;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.runtime.junit.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A model-based test of the store. It generates random writes, deletions, TTLs, flushes, compactions, power losses at
 * any disk operation, restarts and full disks. Reads must match the model, within the guarantees of the sync mode. A
 * failing history is shrunk until no step can be removed.
 *
 * <p>{@code -Dringsim.seeds=10000} runs more seeds, and {@code -Dringsim.seed=N} runs one.
 */
@Tag("full")
class StorageModelTest {
    private static final int SEEDS = 1_000;
    private static final int LENGTH = 120;
    private static final List<TableOptions.Compression> COMPRESSIONS =
            List.of(TableOptions.Compression.NONE, TableOptions.Compression.LZ4, TableOptions.Compression.ZSTD);

    @Test
    void readsMatchTheModelUnderRandomFaults() {
        for (long seed : Seeds.upTo(TestTier.choose(48, SEEDS))) {
            var schema = schema(seed);
            var steps = RandomHistory.random(Randomness.of(seed), schema, LENGTH);
            var failure = run(seed, schema, steps);
            if (failure.isPresent()) {
                var shrunk = shrink(seed, schema, steps);
                fail("seed %d: %s%nshrunk to %d steps: %s%n%s"
                        .formatted(
                                seed,
                                failure.get(),
                                shrunk.size(),
                                run(seed, schema, shrunk).orElse("?"),
                                String.join(
                                        "\n",
                                        shrunk.stream()
                                                .map(HistoryStep::toString)
                                                .toList())));
            }
        }
    }

    private static List<TableMetadata> schema(long seed) {
        var options = TableOptions.defaults()
                .withGcGrace(Duration.ofSeconds(10))
                .withCompression(COMPRESSIONS.get(Math.floorMod(seed, 3)), 1024)
                .withColumnIndexSize(seed % 2 == 0 ? 128 : 64 << 10)
                .withCaches(seed % 4 == 0 ? 0 : 10, seed % 5 == 0 ? 3 : 0);
        return List.of(
                TableMetadata.standard(new TableId("shop", "orders")).withOptions(options),
                TableMetadata.standard(new TableId("shop", "lines"))
                        .withOptions(options)
                        .withIndexes(List.of(new TableIndex(
                                "by_c", TableIndex.Source.VALUE, Bytes.utf8("c0"), 0, List.of(ComparatorType.BYTES)))));
    }

    private static List<HistoryStep> shrink(long seed, List<TableMetadata> schema, List<HistoryStep> failing) {
        var steps = new ArrayList<>(failing);
        for (int size = steps.size() / 2; size > 0; size /= 2) {
            for (int from = 0; from + size <= steps.size(); ) {
                var fewer = new ArrayList<>(steps);
                fewer.subList(from, from + size).clear();
                if (run(seed, schema, fewer).isPresent()) {
                    steps = fewer;
                } else {
                    from += size;
                }
            }
        }
        return steps;
    }

    /** Runs a history, and returns its failure, if any. */
    private static Optional<String> run(long seed, List<TableMetadata> schema, List<HistoryStep> steps) {
        var run = new HistoryRun(seed, schema);
        for (int i = 0; i < steps.size(); i++) {
            try {
                run.take(steps.get(i));
            } catch (IOException | RuntimeException | AssertionError wrong) {
                var trace = new StringWriter();
                wrong.printStackTrace(new PrintWriter(trace));
                return Optional.of("at step " + i + ", " + steps.get(i) + ": " + trace);
            }
        }
        return Optional.empty();
    }
}
