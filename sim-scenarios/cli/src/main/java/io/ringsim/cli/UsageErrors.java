package io.ringsim.cli;

import io.ringsim.input.Suggestion;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Describes an invalid command line. A typo takes precedence, because it causes picocli's other errors. */
final class UsageErrors {
    private UsageErrors() {}

    static String describe(ParameterException error) {
        var line = error.getCommandLine();
        return typo(line).orElseGet(() -> String.valueOf(error.getMessage()).stripTrailing());
    }

    static String unknownCommand(CommandLine parent, String word) {
        if (parent.getParent() == null && word.equals("bench")) {
            return BenchCommand.UNAVAILABLE;
        }
        return "unknown command " + word + "; "
                + Suggestion.remedy(word, parent.getSubcommands().keySet());
    }

    private static Optional<String> typo(CommandLine line) {
        var parsed = line.getParseResult();
        if (parsed == null) {
            return Optional.empty();
        }
        // picocli skips an unknown word, so it reports "hlep run" as an error of run.
        return Optional.ofNullable(line.getParent())
                .flatMap(UsageErrors::typo)
                .or(() -> misspelledCommand(line, parsed))
                .or(() -> parsed.unmatched().stream().findFirst().map(word -> describeUnmatched(line, word)));
    }

    /** Describes the first positional argument that resembles the name of a subcommand. */
    private static Optional<String> misspelledCommand(CommandLine line, ParseResult parsed) {
        var commandNames = line.getSubcommands().keySet();
        return parsed.matchedPositionals().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .filter(word -> Suggestion.closest(word, commandNames).isPresent())
                .findFirst()
                .map(word -> unknownCommand(line, word));
    }

    private static String describeUnmatched(CommandLine line, String word) {
        var spec = line.getCommandSpec();
        if (word.startsWith("-")) {
            return unknownOption(word.replaceFirst("=.*", ""), spec.optionsMap().keySet());
        }
        boolean expectsCommand =
                !spec.subcommands().isEmpty() && spec.positionalParameters().isEmpty();
        return expectsCommand ? unknownCommand(line, word) : "unexpected argument " + word;
    }

    private static String unknownOption(String option, Set<String> knownOptions) {
        Optional<String> suggestion = Suggestion.closest(option, knownOptions);
        if (suggestion.isEmpty()) {
            suggestion = knownOptions.stream()
                    .filter(known -> known.startsWith(option))
                    .findFirst();
        }
        return "unknown option " + option
                + suggestion.map(name -> "; did you mean " + name + "?").orElse("");
    }
}
