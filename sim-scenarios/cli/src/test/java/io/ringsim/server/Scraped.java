package io.ringsim.server;

import io.ringsim.process.DrivenHosts;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Metrics parsed from the Prometheus text format.
 *
 * @param types the metric types by name
 * @param values the sample values by name and labels
 */
record Scraped(Map<String, String> types, Map<String, Double> values) {
    private static final Pattern TYPE = Pattern.compile("# TYPE ([a-z_]+) (counter|gauge|histogram|summary)");
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z_]+(?:\\{[a-z_]+=\"[^\"]*\"(?:,[a-z_]+=\"[^\"]*\")*})?) ([0-9.E+-]+)");

    /** Reads what a simulated host would serve as {@code /metrics}. */
    static Scraped of(DrivenHosts hosts, int number, RequestMetrics requests) {

        return of(page(hosts, number, requests));
    }

    static String page(DrivenHosts hosts, int number, RequestMetrics requests) {
        return PrometheusExporter.render(
                hosts.ring(number).orElseThrow(), requests, new TreeMap<>(Map.of("cql-tls", Instant.EPOCH)));
    }

    static Scraped of(String text) {
        var scraped = new Scraped(new TreeMap<>(), new TreeMap<>());
        for (var line : text.lines().toList()) {
            var type = TYPE.matcher(line);
            var sample = SAMPLE.matcher(line);
            if (type.matches()) {
                scraped.types.put(type.group(1), type.group(2));
            } else if (sample.matches()) {
                scraped.values.put(sample.group(1), Double.valueOf(sample.group(2)));
            }
        }
        return scraped;
    }

    double value(String sample) {
        var value = values.get(sample);
        if (value == null) {
            throw new AssertionError("there is no " + sample + " among " + values.keySet());
        }
        return value;
    }
}
