package io.ringsim.bench.harness;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A benchmark that {@code ringsim bench} can run. */
public interface Bench {
    /** Returns the name that selects this benchmark in {@code ringsim bench NAME}. */
    String name();

    /**
     * Measures every case, alternating between RingSim and the baseline.
     *
     * @param progress receives a human-readable line about the case being measured
     */
    List<BenchResult> run(Consumer<String> progress);

    /** Returns this benchmark extended with the cases that need many minutes or much memory, if it has any. */
    default Optional<Bench> full() {
        return Optional.empty();
    }
}
