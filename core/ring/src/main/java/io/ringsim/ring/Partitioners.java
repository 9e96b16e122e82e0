package io.ringsim.ring;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Looks up partitioners by name, or infers them from the format of their tokens. */
final class Partitioners {
    private static final List<Partitioner> ALL =
            List.of(Partitioner.MURMUR3, Partitioner.RANDOM, Partitioner.ORDER_PRESERVING, Partitioner.BYTE_ORDERED);
    private static final String PACKAGE = "org.apache.cassandra.dht.";
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d+");
    private static final Pattern HEXADECIMAL = Pattern.compile("(\\p{XDigit}{2})+|Token\\(bytes\\[\\p{XDigit}*]\\)");
    private static final BigInteger LARGEST_LONG = BigInteger.valueOf(Long.MAX_VALUE);

    private Partitioners() {}

    static Partitioner forName(String name) {
        var stripped = name.strip();
        var simpleName = stripped.startsWith(PACKAGE) ? stripped.substring(PACKAGE.length()) : stripped;
        for (var partitioner : ALL) {
            if (partitioner.name().equalsIgnoreCase(simpleName)) {
                return partitioner;
            }
        }
        throw new IllegalArgumentException("unknown partitioner '" + name + "'; expected one of "
                + String.join(", ", ALL.stream().map(Partitioner::name).toList()));
    }

    static Partitioner inferFrom(Collection<String> tokens) {
        if (tokens.stream().allMatch(token -> WHOLE_NUMBER.matcher(token).matches())) {
            var numbers = tokens.stream().map(BigInteger::new).toList();
            boolean hasNegative = numbers.stream().anyMatch(number -> number.signum() < 0);
            boolean exceedsLong = numbers.stream().anyMatch(number -> number.compareTo(LARGEST_LONG) > 0);
            return exceedsLong && !hasNegative ? Partitioner.RANDOM : Partitioner.MURMUR3;
        }
        boolean isHexadecimal =
                tokens.stream().allMatch(token -> HEXADECIMAL.matcher(token).matches());
        return isHexadecimal ? Partitioner.BYTE_ORDERED : Partitioner.ORDER_PRESERVING;
    }
}
