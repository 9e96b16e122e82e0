package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code run} that select among the scenarios. */
final class ScenarioFilter {
    @Option(
            names = "--tag",
            paramLabel = "TAG",
            split = ",",
            description = "Runs only the scenarios that have one of these tags.")
    private List<String> tags = new ArrayList<>();

    @Option(
            names = "--exclude-tag",
            paramLabel = "TAG",
            split = ",",
            description = "Skips the scenarios that have one of these tags.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "TEXT",
            split = ",",
            description =
                    "Runs only the scenarios whose name or path contains one of these texts. '*' matches any text.")
    private List<String> names = new ArrayList<>();

    /** Returns the files that satisfy all options. A tag or name that matches nothing is probably a typo, and is reported. */
    List<ScenarioOptions.Loaded> select(List<ScenarioOptions.Loaded> files, Shell shell) {
        var knownTags = files.stream()
                .flatMap(file -> file.experiment().first().tags().stream())
                .distinct()
                .sorted()
                .toList();
        var problems = new Problems();
        tags.stream()
                .filter(tag -> !knownTags.contains(tag))
                .forEach(tag -> problems.error(
                        Source.of("--tag", ""),
                        "no scenario has the tag '" + tag + "'",
                        knownTags.isEmpty() ? "add tags: [" + tag + "] to a file" : Suggestion.remedy(tag, knownTags)));
        excluded.stream()
                .filter(tag -> !knownTags.contains(tag))
                .forEach(tag -> shell.printErr("--exclude-tag: warning: no scenario has the tag '" + tag + "'"));
        names.stream()
                .filter(name -> files.stream().noneMatch(file -> matches(name, file)))
                .forEach(name -> problems.error(
                        Source.of("--name", ""),
                        "no scenario's name or path contains '" + name + "'",
                        "ringsim validate lists the scenarios of a directory"));
        problems.throwIfAny();
        var selected = files.stream()
                .filter(file -> (tags.isEmpty() || hasAny(tags, file)) && !hasAny(excluded, file))
                .filter(file -> names.isEmpty() || names.stream().anyMatch(name -> matches(name, file)))
                .toList();
        if (selected.isEmpty()) {
            throw BadInputException.in(
                    "--tag, --exclude-tag and --name", "no scenario is selected", "omit one of the filters");
        }
        return selected;
    }

    private static boolean hasAny(List<String> tags, ScenarioOptions.Loaded file) {
        return !Collections.disjoint(tags, file.experiment().first().tags());
    }

    private static boolean matches(String text, ScenarioOptions.Loaded file) {
        var pattern = Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"));
        return pattern.matcher(file.experiment().first().name()).find()
                || pattern.matcher(file.path()).find();
    }
}
