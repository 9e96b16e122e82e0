package io.ringsim.cli;

import io.ringsim.input.Suggestion;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Describes an invalid command line. If the command line has a misspelled command or option, the description names the
 * typo, because the error that picocli reports is then only a consequence.
 */
final class UsageErrors {
    private UsageErrors() {}

    static String describe(ParameterException error) {
        var line = error.getCommandLine();
        return findTypo(line).orElseGet(() -> String.valueOf(error.getMessage()).stripTrailing());
    }

    static String describeUnknownCommand(CommandLine parent, String word) {
        if (parent.getParent() == null && word.equals("bench")) {
            return BenchCommand.UNAVAILABLE;
        }
        return "unknown command " + word + "; "
                + Suggestion.remedy(word, parent.getSubcommands().keySet());
    }

    /** Describes the first word that this command or one of its parents did not recognize. */
    private static Optional<String> findTypo(CommandLine line) {
        var parsed = line.getParseResult();
        if (parsed == null) {
            return Optional.empty();
        }
        // picocli skips an unknown word, so it reports "hlep run" as an error of run.
        return Optional.ofNullable(line.getParent())
                .flatMap(UsageErrors::findTypo)
                .or(() -> findMisspelledCommand(line, parsed))
                .or(() -> parsed.unmatched().stream().findFirst().map(word -> describeUnmatched(line, word)));
    }

    /** Describes the first positional argument that resembles the name of a subcommand. */
    private static Optional<String> findMisspelledCommand(CommandLine line, ParseResult parsed) {
        var commandNames = line.getSubcommands().keySet();
        return parsed.matchedPositionals().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .filter(word -> Suggestion.findClosest(word, commandNames).isPresent())
                .findFirst()
                .map(word -> describeUnknownCommand(line, word));
    }

    private static String describeUnmatched(CommandLine line, String word) {
        var spec = line.getCommandSpec();
        if (word.startsWith("-")) {
            return describeUnknownOption(
                    word.replaceFirst("=.*", ""), spec.optionsMap().keySet());
        }
        boolean expectsCommand =
                !spec.subcommands().isEmpty() && spec.positionalParameters().isEmpty();
        return expectsCommand ? describeUnknownCommand(line, word) : "unexpected argument " + word;
    }

    private static String describeUnknownOption(String option, Set<String> knownOptions) {
        Optional<String> suggestion = Suggestion.findClosest(option, knownOptions);
        if (suggestion.isEmpty()) {
            suggestion = knownOptions.stream()
                    .filter(name -> name.startsWith(option))
                    .findFirst();
        }
        return "unknown option " + option
                + suggestion.map(name -> "; did you mean " + name + "?").orElse("");
    }
}
