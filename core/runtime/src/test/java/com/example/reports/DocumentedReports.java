package com.example.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import akka.Version;
import io.ringsim.runtime.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs deliberately failing tests, and compares their reports with the documentation. */
public final class DocumentedReports {
    private static final String OPEN = "```text\n";

    private DocumentedReports() {}

    /** Returns whether this is the version of the toolkit whose reports the pages show. */
    public static boolean isDocumentedVersion() {
        return Version.current().equals("2.6.21");
    }

    /** Returns the message of the test's only failure. */
    public static String of(Class<?> tests, String method) {
        return of(tests, method, Map.of());
    }

    /** Returns the message of the test's only failure, under properties such as {@code ringsim.seed}. */
    public static String of(Class<?> tests, String method, Map<String, String> properties) {
        var summary = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(tests, method, Simulation.class))
                .configurationParameters(properties)
                .enableImplicitConfigurationParameters(false);
        LauncherFactory.create().execute(request.build(), summary);
        var failures = summary.getSummary().getFailures();
        assertThat(failures).hasSize(1);
        return String.valueOf(failures.get(0).getException().getMessage());
    }

    /** Returns the content of the file that the report names as its whole timeline. */
    public static String wholeTimeline(String report) throws IOException {
        var label = "Whole timeline: ";
        var line =
                report.lines().filter(one -> one.startsWith(label)).findFirst().orElseThrow();
        return Files.readString(Path.of(line.substring(label.length())));
    }

    /** Compares the page's first text block after the anchor with the report. */
    public static void check(String page, String anchor, String report) throws IOException {
        if (!isDocumentedVersion()) {
            return;
        }
        var file = Path.of(System.getProperty("ringsim.root", "../..")).resolve(page);
        var text = Files.readString(file);
        assertThat(text).contains(anchor);
        int start = text.indexOf(OPEN, text.indexOf(anchor)) + OPEN.length();
        int end = text.indexOf("```", start);
        var block = report.substring(0, report.indexOf("Diagram: ")).strip() + "\n";
        if ("write".equals(System.getProperty("ringsim.golden"))) {
            Files.writeString(file, text.substring(0, start) + block + text.substring(end));
        } else {
            assertThat(text.substring(start, end))
                    .as("%s; update it with -Dringsim.golden=write", page)
                    .isEqualTo(block);
        }
    }
}
