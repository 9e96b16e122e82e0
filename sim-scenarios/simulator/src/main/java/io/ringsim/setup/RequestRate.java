package io.ringsim.setup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import org.apiguardian.api.API;

/**
 * A request rate that follows stages, and then keeps the last rate. Immutable and thread-safe.
 *
 * @param stages the stages in order; not empty
 */
@API(status = API.Status.EXPERIMENTAL)
public record RequestRate(List<Stage> stages) {
    private static final double NANOS_PER_SECOND = 1_000_000_000.0;
    /**
     * A period in which the rate changes linearly.
     *
     * @param from the requests per second at the start
     * @param to the requests per second at the end
     * @param length the duration, which may be zero
     */
    public record Stage(double from, double to, Duration length) {}

    /**
     * Validates the stages, and makes an immutable copy of the list.
     *
     * @throws IllegalArgumentException if there is no stage, or a value is negative or not finite
     */
    public RequestRate {
        stages = List.copyOf(stages);
        if (stages.isEmpty() || !stages.stream().allMatch(RequestRate::isValid)) {
            throw new IllegalArgumentException("invalid request rate: " + stages);
        }
    }

    private static boolean isValid(Stage stage) {
        boolean hasValidRates = stage.from >= 0 && stage.to >= 0 && Double.isFinite(stage.from + stage.to);
        return hasValidRates && !stage.length.isNegative();
    }

    /**
     * {@return a constant rate}
     *
     * @param perSecond the requests per second; zero or more
     */
    public static RequestRate of(double perSecond) {
        return new RequestRate(List.of(new Stage(perSecond, perSecond, Duration.ZERO)));
    }

    /** {@return the highest rate, in requests per second} */
    @API(status = API.Status.INTERNAL)
    public double peak() {
        return stages.stream()
                .mapToDouble(stage -> Math.max(stage.from, stage.to))
                .max()
                .orElseThrow();
    }

    /** {@return the duration of all stages, which is zero for a constant rate} */
    @API(status = API.Status.INTERNAL)
    public Duration length() {
        return stages.stream().map(Stage::length).reduce(Duration.ZERO, Duration::plus);
    }

    /** {@return the requests per second at a time since the start of the first stage} */
    @API(status = API.Status.INTERNAL)
    public double at(Duration time) {
        long remainingNanos = time.toNanos();
        for (var stage : stages) {
            if (remainingNanos < stage.length.toNanos()) {
                return stage.from + (stage.to - stage.from) * remainingNanos / stage.length.toNanos();
            }
            remainingNanos -= stage.length.toNanos();
        }
        return stages.get(stages.size() - 1).to;
    }

    /** {@return the number of requests from the start of the first stage until a time} */
    @API(status = API.Status.INTERNAL)
    public double requestsBy(Duration time) {
        double requests = 0;
        var start = Duration.ZERO;
        for (var stage : stages) {
            var end = start.plus(stage.length);
            if (time.compareTo(end) < 0) {
                return requests
                        + (stage.from + at(time)) / 2 * time.minus(start).toNanos() / NANOS_PER_SECOND;
            }
            requests += (stage.from + stage.to) / 2 * stage.length.toNanos() / NANOS_PER_SECOND;
            start = end;
        }
        return requests + at(time) * time.minus(start).toNanos() / NANOS_PER_SECOND;
    }

    /** {@return the first end of a stage after a time, or empty if the rate stays as it is} */
    @API(status = API.Status.INTERNAL)
    public Optional<Duration> nextStageEnd(Duration time) {
        var end = Duration.ZERO;
        for (var stage : stages) {
            end = end.plus(stage.length);
            if (time.compareTo(end) < 0) {
                return Optional.of(end);
            }
        }
        return Optional.empty();
    }

    /** {@return a copy in which a function has replaced the rates of each stage} */
    @API(status = API.Status.INTERNAL)
    public RequestRate map(DoubleUnaryOperator rates) {
        return new RequestRate(stages.stream()
                .map(stage -> new Stage(rates.applyAsDouble(stage.from), rates.applyAsDouble(stage.to), stage.length))
                .toList());
    }

    /**
     * Returns the time by which, starting at {@code since}, as many requests have arrived as the peak rate sends in the
     * given nanoseconds. Returns empty if the rate drops to zero for good before that.
     */
    @API(status = API.Status.INTERNAL)
    public Optional<Duration> advance(Duration since, double nanosAtPeak) {
        // Rates are fractions of the peak here, so the area under the rate curve is measured in nanoseconds at peak
        // rate.
        double peak = peak();
        double remainingNanos = nanosAtPeak;
        var time = since;
        var end = Duration.ZERO;
        for (var stage : stages) {
            end = end.plus(stage.length);
            if (time.compareTo(end) < 0) {
                double startRate = at(time) / peak;
                double endRate = stage.to / peak;
                double spanNanos = (double) end.minus(time).toNanos();
                double area = (startRate + endRate) / 2 * spanNanos;
                if (remainingNanos < area) {
                    // The rate is linear in time, so its square is linear in the number of requests.
                    double finalRate = Math.sqrt(startRate * startRate
                            + (endRate * endRate - startRate * startRate) * remainingNanos / area);
                    return Optional.of(time.plusNanos((long) (2 * remainingNanos / (startRate + finalRate))));
                }
                remainingNanos -= area;
                time = end;
            }
        }
        double endRate = at(end);
        return endRate == 0
                ? Optional.empty()
                : Optional.of(time.plusNanos((long) (remainingNanos * (peak / endRate))));
    }
}
