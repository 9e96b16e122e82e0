package io.ringsim.input;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Thrown when user input is invalid. None of the input has been applied. */
public final class BadInputException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Problem> problems;
    private final int errorCount;

    BadInputException(List<Problem> problems, int errorCount) {
        this(problems, errorCount, null);
    }

    private BadInputException(List<Problem> problems, int errorCount, @Nullable Throwable cause) {
        super(problems.stream().map(Problem::headline).collect(Collectors.joining("\n")), cause, false, false);
        this.problems = List.copyOf(problems);
        this.errorCount = errorCount;
    }

    /** Creates an exception for an error that concerns the whole input rather than one line. */
    public static BadInputException in(String name, String description, String remedy) {
        return new BadInputException(List.of(Problem.error(name, description, remedy)), /* errorCount= */ 1);
    }

    public static BadInputException in(String name, String description, String remedy, Throwable cause) {
        return new BadInputException(List.of(Problem.error(name, description, remedy)), /* errorCount= */ 1, cause);
    }

    /** Creates an exception for an error in one line. Line 0 stands for the whole input. */
    public static BadInputException at(String name, int line, String description, String remedy) {
        return new BadInputException(
                List.of(Problem.error(name, Math.max(0, line), description, remedy)), /* errorCount= */ 1);
    }

    public static BadInputException at(String name, int line, String description, String remedy, Throwable cause) {
        return new BadInputException(
                List.of(Problem.error(name, Math.max(0, line), description, remedy)), /* errorCount= */ 1, cause);
    }

    /** Creates an exception for an error at a place in a source. */
    public static BadInputException at(SourceSpan place, String description, String remedy) {
        var problems = new Problems();
        problems.error(place, description, remedy);
        return new BadInputException(problems.errors(), /* errorCount= */ 1);
    }

    public static BadInputException at(SourceSpan place, String description, String remedy, Throwable cause) {
        var problems = new Problems();
        problems.error(place, description, remedy);
        return new BadInputException(problems.errors(), /* errorCount= */ 1, cause);
    }

    public List<Problem> problems() {
        return problems;
    }

    /** Returns the total number of errors, which can exceed the size of {@link #problems()}. */
    public int errorCount() {
        return errorCount;
    }
}
