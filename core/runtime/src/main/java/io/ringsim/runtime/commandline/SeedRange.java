package io.ringsim.runtime.commandline;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * An inclusive range of seeds. Immutable and thread-safe.
 *
 * @param first the lowest seed
 * @param last the highest seed
 */
public record SeedRange(long first, long last) {
    private static final Pattern FORM = Pattern.compile("(-?\\d{1,18})\\.\\.(-?\\d{1,18})");

    /**
     * Creates a range of at least one seed.
     *
     * @throws IllegalArgumentException if {@code last} is less than {@code first}
     */
    public SeedRange {
        if (last < first) {
            throw new IllegalArgumentException("the seed range " + first + ".." + last + " is empty");
        }
    }

    /**
     * Parses a range such as {@code 1..200}.
     *
     * @param text two integers separated by two dots
     * @return the range, or empty if the text has another form
     * @throws IllegalArgumentException if the second seed is less than the first
     */
    public static Optional<SeedRange> parse(String text) {
        var range = FORM.matcher(text);
        return range.matches()
                ? Optional.of(new SeedRange(Long.parseLong(range.group(1)), Long.parseLong(range.group(2))))
                : Optional.empty();
    }

    /** {@return the number of seeds} */
    public long count() {
        return last - first + 1;
    }

    /** {@return the seeds in ascending order} */
    public LongStream stream() {
        return LongStream.rangeClosed(first, last);
    }
}
