package io.ringsim.cli;

import io.ringsim.input.Suggestion;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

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
                .or(() -> parsed.matchedPositionals().stream()
                        .flatMap(parameter -> parameter.originalStringValues().stream())
                        .filter(word -> Suggestion.closest(
                                        word, line.getSubcommands().keySet())
                                .isPresent())
                        .findFirst()
                        .map(word -> unknownCommand(line, word)))
                .or(() -> parsed.unmatched().stream().findFirst().map(word -> unmatched(line, word)));
    }

    private static String unmatched(CommandLine line, String word) {
        var spec = line.getCommandSpec();
        if (word.startsWith("-")) {
            var option = word.replaceFirst("=.*", "");
            return "unknown option " + option
                    + Suggestion.closest(option, spec.optionsMap().keySet())
                            .or(() -> spec.optionsMap().keySet().stream()
                                    .filter(candidate -> candidate.startsWith(option))
                                    .findFirst())
                            .map(suggestion -> "; did you mean " + suggestion + "?")
                            .orElse("");
        }
        return spec.subcommands().isEmpty() || !spec.positionalParameters().isEmpty()
                ? "unexpected argument " + word
                : unknownCommand(line, word);
    }
}
