package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.report.Markup.Element;
import java.util.ArrayList;
import java.util.List;

/** Builds a self-contained HTML page that loads no external resources. */
public final class HtmlPage {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot";
    private static final String STYLES = "default-src 'none'; style-src 'unsafe-inline'";
    private static final String SCRIPTS = STYLES + "; script-src 'unsafe-inline'";

    /** The initial buffer size, in characters: about the length of a small run's report, including the player. */
    private static final int USUAL_LENGTH = 1 << 17;

    /** The charting library, loaded once for all pages. */
    private static final class Uplot {
        static final String SCRIPT = StyleSheet.read(UPLOT + ".iife.min.js") + StyleSheet.read("save-svg.js");
        static final String CSS = StyleSheet.read(UPLOT + ".min.css");
    }

    private HtmlPage() {}

    /** Returns a page that may not run scripts. */
    public static String of(String title, String css, List<? extends Markup> body) {
        return page(title, css, STYLES, body);
    }

    /** Returns a page that ends with a script, which can use the charting library uPlot. */
    public static String withCharts(String title, String css, List<? extends Markup> body, String script) {
        return chartPage(title, css, SCRIPTS, body, script);
    }

    /** Returns a page whose inline script may connect to the server that served the page. */
    static String live(String title, String css, List<? extends Markup> body, String script) {
        return chartPage(title, css, SCRIPTS + "; connect-src 'self'", body, script);
    }

    private static String chartPage(
            String title, String css, String policy, List<? extends Markup> body, String script) {
        var all = new ArrayList<Markup>(body);
        // The CDATA section keeps the page well-formed XML.
        all.add(element("script").add(new Markup.Verbatim("/*<![CDATA[*/\n" + Uplot.SCRIPT + "/*]]>*/")));
        all.add(element("script").add(new Markup.Verbatim("/*<![CDATA[*/\n" + script + "/*]]>*/")));
        return page(title, Uplot.CSS + css, policy, all);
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
