package io.ringsim.input;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the errors and warnings of an input, so that all of them can be reported together. */
public final class Problems {
    /** Further errors are counted but not stored. A file with this many errors is probably the wrong file. */
    private static final int MAX_STORED = 100;

    private final List<Problem> errors = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private int droppedErrors;
    private boolean hasDroppedWarning;

    public void error(Source source, int line, int column, int length, String description, String remedy) {
        add(new Problem(
                source.name(), line, column, length, /* isWarning= */ false, description, remedy, source.line(line)));
    }

    public void error(SourceSpan place, String description, String remedy) {
        add(Problem.at(place, /* isWarning= */ false, description, remedy));
    }

    public void error(Source source, String description, String remedy) {
        error(source, /* line= */ 0, /* column= */ 0, /* length= */ 0, description, remedy);
    }

    public void warning(Source source, int line, int column, int length, String description, String remedy) {
        add(new Problem(
                source.name(), line, column, length, /* isWarning= */ true, description, remedy, source.line(line)));
    }

    public void warning(SourceSpan place, String description, String remedy) {
        add(Problem.at(place, /* isWarning= */ true, description, remedy));
    }

    public void warning(Source source, String description, String remedy) {
        warning(source, /* line= */ 0, /* column= */ 0, /* length= */ 0, description, remedy);
    }

    public void add(Problem problem) {
        List<Problem> list = problem.isWarning() ? warnings : errors;
        if (list.contains(problem)) {
            return; // A value that is read several times, for example through an alias, is reported only once.
        }
        if (list.size() < MAX_STORED) {
            list.add(problem);
        } else if (problem.isWarning()) {
            hasDroppedWarning = true;
        } else {
            droppedErrors++;
        }
    }

    /** Removes an error that turned out to be the consequence of another one. */
    public void retract(SourceSpan place, String description) {
        errors.removeIf(error -> isAt(error, place) && error.what().equals(description));
    }

    private static boolean isAt(Problem problem, SourceSpan place) {
        return problem.file().equals(place.source().name())
                && problem.line() == place.line()
                && problem.column() == place.column()
                && problem.path().equals(place.path());
    }

    public boolean hasErrors() {
        return !errors.isEmpty();
    }

    public List<Problem> errors() {
        return sortByLocation(errors);
    }

    public List<Problem> warnings() {
        var sorted = new ArrayList<>(sortByLocation(warnings));
        if (hasDroppedWarning) {
            var omission = "there are more than " + MAX_STORED + " warnings";
            sorted.add(Problem.warning(sorted.getLast().file(), omission, "correct the listed ones to see the others"));
        }
        return List.copyOf(sorted);
    }

    /** Sorts by file, in order of first appearance, then by line and column. */
    private static List<Problem> sortByLocation(List<Problem> problems) {
        List<String> files = problems.stream().map(Problem::file).distinct().toList();
        return problems.stream()
                .sorted(Comparator.comparingInt((Problem problem) -> files.indexOf(problem.file()))
                        .thenComparingInt(Problem::line)
                        .thenComparingInt(Problem::column))
                .toList();
    }

    /** Returns the total number of errors, including the ones that were not stored. */
    public int errorCount() {
        return errors.size() + droppedErrors;
    }

    /** Throws {@link BadInputException} if any error was recorded. */
    public void throwIfAny() {
        if (hasErrors()) {
            throw new BadInputException(errors(), errorCount());
        }
    }
}
