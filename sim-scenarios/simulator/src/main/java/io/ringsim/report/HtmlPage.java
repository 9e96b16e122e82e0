package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.report.Markup.Element;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Builds a self-contained HTML page that loads no external resources, and allows its scripts only by hash. */
public final class HtmlPage {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot";
    private static final String POLICY =
            "default-src 'none'; base-uri 'none'; form-action 'none'; style-src 'unsafe-inline'";

    /** The initial buffer size, in characters: about the length of a small run's report, including the player. */
    private static final int USUAL_LENGTH = 1 << 17;

    private static final String COPY_SCRIPT = StyleSheet.read("copy.js");

    /** The charting library and the button that saves a chart, loaded once for all pages. */
    private static final class Uplot {
        static final String SCRIPT = StyleSheet.read(UPLOT + ".iife.min.js") + StyleSheet.read("save-svg.js");
        static final String CSS = StyleSheet.read(UPLOT + ".min.css");
    }

    private HtmlPage() {}

    /** Returns a page whose only script adds the Copy buttons. */
    public static String of(String title, String css, List<? extends Markup> body) {
        return scriptedPage(title, css, POLICY, body, List.of(COPY_SCRIPT));
    }

    /** Returns a page that ends with a script, which can use the charting library uPlot. */
    public static String withCharts(String title, String css, List<? extends Markup> body, String script) {
        return chartPage(title, css, POLICY, body, script);
    }

    /** Returns a page whose inline script may connect to the server that served the page. */
    static String withLiveScript(String title, String css, List<? extends Markup> body, String script) {
        return chartPage(title, css, POLICY + "; connect-src 'self'", body, script);
    }

    private static String chartPage(
            String title, String css, String policy, List<? extends Markup> body, String script) {
        return scriptedPage(title, Uplot.CSS + css, policy, body, List.of(Uplot.SCRIPT + COPY_SCRIPT, script));
    }

    private static String scriptedPage(
            String title, String css, String policy, List<? extends Markup> body, List<String> scripts) {
        var bodyWithScripts = new ArrayList<Markup>(body);
        var hashes = new StringBuilder();
        for (var code : scripts) {
            // The CDATA section keeps the page well-formed XML. A browser normalizes line ends before it hashes.
            var content = "/*<![CDATA[*/\n" + code.replace("\r\n", "\n") + "/*]]>*/";
            bodyWithScripts.add(element("script").add(new Markup.Verbatim(content)));
            hashes.append(" 'sha256-").append(sha256(content)).append('\'');
        }
        return page(title, css, policy + "; script-src" + hashes, bodyWithScripts);
    }

    private static String sha256(String script) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM must provide SHA-256", missing);
        }
    }

    private static String page(String title, String css, String policy, List<? extends Markup> body) {
        var out = new StringBuilder(USUAL_LENGTH).append("<!DOCTYPE html>\n");
        element("html")
                .with("lang", "en")
                .add(head(title, css, policy), element("body").add(body))
                .render(out);
        return out.toString();
    }

    private static Element head(String title, String css, String policy) {
        return element("head")
                .add(element("meta").with("charset", "utf-8"))
                .add(element("meta").with("name", "viewport").with("content", "width=device-width, initial-scale=1"))
                .add(element("meta")
                        .with("http-equiv", "Content-Security-Policy")
                        .with("content", policy))
                .add(element("title").text(title))
                .add(element("style").add(new Markup.Verbatim(css)));
    }
}
