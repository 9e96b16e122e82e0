package io.ringsim.cli.terminal;

import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.ring.Partitioner;
import java.util.function.Function;

/** Parses option values, and reports an invalid value as a {@link BadInputException} that names the option. */
public final class Arguments {
    private Arguments() {}

    /** Returns the partitioner that the value of {@code --partitioner} names. */
    public static Partitioner partitioner(String name) {
        return read("--partitioner", name, Partitioner::forName);
    }

    /** Parses the value of an option. The parser rejects a value with an {@link IllegalArgumentException} or a {@link MalformedTextException}. */
    public static <T> T read(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (MalformedTextException invalid) {
            throw BadInputException.in(option, invalid.description(), invalid.remedy(), invalid);
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(option, String.valueOf(invalid.getMessage()), "", invalid);
        }
    }
}
