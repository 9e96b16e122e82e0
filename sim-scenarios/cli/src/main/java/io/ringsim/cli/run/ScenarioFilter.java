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
    private List<String> excludedTags = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "TEXT",
            split = ",",
            description = "Runs only those whose name or path contains a text; '*' is a wildcard.")
    private List<String> names = new ArrayList<>();

    /** Returns the files that satisfy all options, and throws {@link BadInputException} if there are none. */
    List<ScenarioOptions.Loaded> select(List<ScenarioOptions.Loaded> files, Shell shell) {
        checkValues(files, shell);
        var selected = files.stream().filter(this::isSelected).toList();
        if (selected.isEmpty()) {
            throw BadInputException.in(
                    "--tag, --exclude-tag and --name", "no scenario is selected", "omit one of the filters");
        }
        return selected;
    }

    /** Reports each tag or name that matches nothing, because it is probably a typo. */
    private void checkValues(List<ScenarioOptions.Loaded> files, Shell shell) {
        var knownTags = files.stream()
                .flatMap(file -> file.experiment().firstScenario().tags().stream())
                .distinct()
                .sorted()
                .toList();
        var problems = new Problems();
        for (String tag : tags) {
            if (!knownTags.contains(tag)) {
                problems.error(
                        Source.of("--tag", ""),
                        "no scenario has the tag '" + tag + "'",
                        knownTags.isEmpty() ? "add tags: [" + tag + "] to a file" : Suggestion.remedy(tag, knownTags));
            }
        }
        for (String tag : excludedTags) {
            if (!knownTags.contains(tag)) {
                shell.printErr("--exclude-tag: warning: no scenario has the tag '" + tag + "'");
            }
        }
        for (String name : names) {
            if (files.stream().noneMatch(file -> matches(name, file))) {
                problems.error(
                        Source.of("--name", ""),
                        "no scenario's name or path contains '" + name + "'",
                        "ringsim validate lists the scenarios of a directory");
            }
        }
        problems.throwIfAny();
    }

    private boolean isSelected(ScenarioOptions.Loaded file) {
        boolean matchesTag = tags.isEmpty() || hasAny(tags, file);
        boolean matchesName = names.isEmpty() || names.stream().anyMatch(name -> matches(name, file));
        return matchesTag && matchesName && !hasAny(excludedTags, file);
    }

    private static boolean hasAny(List<String> tags, ScenarioOptions.Loaded file) {
        return !Collections.disjoint(tags, file.experiment().firstScenario().tags());
    }

    private static boolean matches(String text, ScenarioOptions.Loaded file) {
        var pattern = Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"));
        return pattern.matcher(file.experiment().firstScenario().name()).find()
                || pattern.matcher(file.path()).find();
    }
}
