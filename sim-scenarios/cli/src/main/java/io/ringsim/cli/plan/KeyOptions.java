package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that supply partition keys: as arguments, in a file, or on standard input. */
final class KeyOptions {
    @Parameters(
            arity = "0..*",
            paramLabel = "KEY",
            description = "Partition keys as UTF-8 text; - reads them from standard input.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--keys",
            paramLabel = "FILE",
            description = "Reads keys from a file, one per line; - reads standard input.")
    private String file = "";

    @Option(names = "--hex", description = "Interprets the keys as hexadecimal bytes.")
    private boolean isHex;

    /** A key as the user wrote it, with its bytes. */
    static final class Key {
        private final String text;
        private final byte[] bytes;

        private Key(String text, byte[] bytes) {
            this.text = text;
            this.bytes = bytes;
        }

        String text() {
            return text;
        }

        /** Returns the key's token, or throws {@link BadInputException} if the partitioner rejects the key. */
        Token token(Partitioner partitioner) {
            try {
                return partitioner.token(bytes);
            } catch (IllegalArgumentException invalid) {
                throw BadInputException.in("KEY '" + text + "'", String.valueOf(invalid.getMessage()), "", invalid);
            }
        }
    }

    /** Returns all keys in input order. Errors in any of the keys are reported together. */
    List<Key> read(Shell shell) {
        var problems = new Problems();
        var parsedKeys = new ArrayList<Key>();
        for (int i = 0; i < keys.size(); i++) {
            if (keys.get(i).equals("-") && file.isEmpty()) {
                parsedKeys.addAll(parseLines(shell.read("-"), problems));
            } else {
                parse(keys.get(i), Problem.error("KEY " + (i + 1), "", ""), problems)
                        .ifPresent(parsedKeys::add);
            }
        }
        if (!file.isEmpty()) {
            parsedKeys.addAll(parseLines(shell.read(file), problems));
        }

        if (parsedKeys.isEmpty() && !problems.hasErrors()) {
            problems.add(Problem.error("KEY", "no key was given", "pass keys as arguments, or use --keys FILE"));
        }
        problems.throwIfAny();
        return parsedKeys;
    }

    private List<Key> parseLines(Source source, Problems problems) {
        var parsedKeys = new ArrayList<Key>();
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number);
            if (!line.isEmpty()) {
                var place = new Problem(source.name(), number, 1, line.length(), /* isWarning= */ false, "", "", line);
                parse(line, place, problems).ifPresent(parsedKeys::add);
            }
        }
        return parsedKeys;
    }

    /** Parses a key. If it is malformed, adds a problem at the location of {@code place} and returns empty. */
    private Optional<Key> parse(String text, Problem place, Problems problems) {
        if (!isHex) {
            return Optional.of(new Key(text, text.getBytes(StandardCharsets.UTF_8)));
        }
        String digits = text.startsWith("0x") ? text.substring(2) : text;
        if (digits.length() % 2 != 0 || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            problems.add(place.withWording(
                    "'" + text + "' is not hexadecimal", "use two digits per byte, for example 0a1b"));
            return Optional.empty();
        }
        return Optional.of(new Key(text, HexFormat.of().parseHex(digits)));
    }
}
