package io.ringsim.runtime.junit;

import io.ringsim.runtime.commandline.SeedRange;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Selects the seeds of a test from the properties {@code ringsim.seed} and {@code ringsim.seeds}. Thread-safe. */
public final class Seeds {
    private Seeds() {}

    /**
     * Returns the seeds for a test that does not use {@link SimulationTest}. The system properties
     * {@code -Dringsim.seed=7} and {@code -Dringsim.seeds=100..900} override the default, as do the
     * environment variables {@code RINGSIM_SEED} and {@code RINGSIM_SEEDS}.
     *
     * @param count the default number of seeds, starting at 1
     * @return a new array of seeds in ascending order
     * @throws ExtensionConfigurationException if a property is invalid, or the range is empty
     */
    public static long[] upTo(int count) {
        return of(count, name -> Optional.ofNullable(System.getProperty(name))).stream()
                .toArray();
    }

    /** Returns the seeds from 1 to {@code count}, unless a configuration parameter overrides them. */
    static SeedRange of(int count, Function<String, Optional<String>> parameter) {
        if (count < 1) {
            throw new ExtensionConfigurationException("the number of seeds must be at least 1, not " + count);
        }
        return SeededTests.selectedSeeds(parameter).orElseGet(() -> new SeedRange(1, count));
    }
}
