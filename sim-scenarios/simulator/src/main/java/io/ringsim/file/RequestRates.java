package io.ringsim.file;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.setup.RequestRate;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and writes a {@link RequestRate}: a constant, one stage, or a list of stages. */
public final class RequestRates {
    private static final Pattern RATE =
            Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*([kKM]?)\\s*(?:ops|req)?\\s*/\\s*s(?:ec|econd)?");
    private static final Pattern CALL = Pattern.compile("(hold|ramp)\\s*\\(([^()]*)\\)");

    /** A comma outside parentheses. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?![^()]*\\))");

    private static final String REMEDY =
            "use 500/s, 20k/s, \"ramp(10k/s, 80k/s, 1h)\", or a list such as [\"hold(10k/s, 5m)\", 20k/s]";

    private static final int MAX_ROW_BYTES = 256 << 10;
    private static final double MAX_PER_SECOND = 1e9;

    private RequestRates() {}

    static Optional<RequestRate> read(Keys keys, String key) {
        var value = keys.value(key).orElse(null);
        if (value instanceof Yaml.Sequence list) {
            // YAML splits a stage without quotes at its commas, so the items are joined first.
            var items = list.items().stream()
                    .map(item -> item instanceof Yaml.Scalar stage ? stage.text() : "{...}")
                    .toList();
            return keys.with(key, items.isEmpty() ? "[]" : String.join(", ", items))
                    .read(key, RequestRates::parse);
        }
        return value instanceof Yaml.Mapping
                ? keys.with(key, "{...}").read(key, RequestRates::parse)
                : keys.read(key, RequestRates::parse);
    }

    /** Parses a rate or its stages, and throws {@link MalformedTextException} if the text is invalid. */
    public static RequestRate parse(String text) {
        var stages = Stream.of(SEPARATOR.split(text, -1))
                .map(stage -> parseStage(stage.strip()))
                .toList();
        if (stages.subList(0, stages.size() - 1).stream()
                .anyMatch(stage -> stage.length().isZero())) {
            throw new MalformedTextException(
                    "only the last stage can be without a duration", "use \"hold(10k/s, 5m)\"");
        }
        return new RequestRate(stages);
    }

    private static RequestRate.Stage parseStage(String text) {
        var call = CALL.matcher(text);
        if (!call.matches()) {
            return new RequestRate.Stage(parsePerSecond(text), parsePerSecond(text), Duration.ZERO);
        }
        var arguments = call.group(2).split(",", -1);
        int last = arguments.length - 1;
        int rateCount = call.group(1).equals("ramp") ? 2 : 1;
        if (arguments.length != rateCount + 1 || Units.time(arguments[last]).isZero()) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid stage",
                    "use hold(RATE, TIME) or ramp(FROM, TO, TIME), with a time above 0s");
        }
        return new RequestRate.Stage(
                parsePerSecond(arguments[0].strip()),
                parsePerSecond(arguments[last - 1].strip()),
                Units.time(arguments[last]));
    }

    private static double parsePerSecond(String text) {
        var rate = RATE.matcher(text);
        if (!rate.matches()) {
            throw new MalformedTextException("'" + text + "' is not a request rate", REMEDY);
        }
        double perSecond = Double.parseDouble(
                rate.group(1) + rate.group(2).replaceAll("[kK]", "e3").replace("M", "e6"));
        if (perSecond > MAX_PER_SECOND) {
            throw new MalformedTextException("'" + text + "' is out of range", "use at most 1000M/s");
        }
        return perSecond;
    }

    static String write(RequestRate rate) {
        var stages = rate.stages().stream().map(RequestRates::write).toList();
        return stages.size() == 1 ? stages.get(0) : stages.toString();
    }

    private static String write(RequestRate.Stage stage) {
        if (stage.length().isZero()) {
            return write(stage.to());
        }
        var start = stage.from() == stage.to() ? "hold(" : "ramp(" + write(stage.from()) + ", ";
        return YamlText.quoteIfNeeded(start + write(stage.to()) + ", " + Units.formatDuration(stage.length()) + ")");
    }

    private static String write(double perSecond) {
        return BigDecimal.valueOf(perSecond).stripTrailingZeros().toPlainString() + "/s";
    }

    /** Parses the size of a row, and throws {@link MalformedTextException} if it is out of range. */
    public static int parseRowBytes(String text) {
        long bytes = Units.size(text);
        if (bytes < 1 || bytes > MAX_ROW_BYTES) {
            throw new MalformedTextException("'" + text + "' is out of range", "use a size from 1B to 256KiB");
        }
        return (int) bytes;
    }
}
