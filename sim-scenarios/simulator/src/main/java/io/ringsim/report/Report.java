package io.ringsim.report;

import io.ringsim.trace.TraceRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Renders a stored run in one of the report formats. */
public final class Report {
    /** The supported formats, named by file extension. */
    static final List<String> FORMATS = List.of("html", "svg", "json", "csv", "xml");

    private Report() {}

    /** Writes the report in the format given by the file's extension. */
    public static void write(StoredRun run, Path file) {
        FolderFiles.write(FolderFiles.followLatest(file), render(run, checkFormat(file)));
    }

    /**
     * Returns the format given by the file's extension.
     *
     * @throws RunFolderException if the extension is not one of {@link #FORMATS}
     */
    public static String checkFormat(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        String format = name.substring(name.lastIndexOf('.') + 1);
        if (format.equals(name) || !FORMATS.contains(format)) {
            throw RunFolderException.badInput(
                    file.toString(), "unsupported report format", "use one of ." + String.join(", .", FORMATS));
        }
        return format;
    }

    /**
     * Returns the report as text.
     *
     * @param format one of {@link #FORMATS}: svg draws the ring before and after the run, csv lists the stream
     *     sessions, and xml is a JUnit report
     */
    public static String render(StoredRun run, String format) {
        return switch (format) {
            case "html" -> HtmlReport.renderStandalone(run);
            case "svg" -> RingSvg.of(run);
            case "json" -> Json.pretty(RunJson.document(run));
            case "csv" -> StreamTable.csv(run.result());
            case "xml" -> JunitXml.of(run);
            default ->
                throw new IllegalArgumentException(
                        "unsupported report format " + format + "; supported formats: " + FORMATS);
        };
    }

    /**
     * Writes the rows of a trace to a file as a sequence diagram in SVG.
     *
     * @throws RunFolderException if the file cannot be written
     */
    public static void writeTrace(String title, List<TraceRow> rows, Path file) {
        FolderFiles.write(
                FolderFiles.followLatest(file), TraceDiagram.of(title, rows).toSvg());
    }
}
