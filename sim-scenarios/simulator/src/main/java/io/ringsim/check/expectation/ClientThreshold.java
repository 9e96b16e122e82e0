package io.ringsim.check.expectation;

import io.ringsim.data.Amounts;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.Observations.StepTimes;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Statement;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Expects a client metric of the selected requests to be within bounds. It fails if no request is selected. */
record ClientThreshold(Metric metric, Bounds bounds, RequestSelector selector) implements Expectation {
    /** Fractions are compared as parts per billion. */
    private static final double BILLION = 1e9;

    static final List<ExpectationKind<ClientThreshold>> KINDS =
            Stream.of(Metric.values()).map(Metric::kind).toList();

    /** The metrics that have a threshold. */
    enum Metric {
        P50,
        P95,
        P99,
        P999,
        MEAN_LATENCY,
        MAX_LATENCY,
        FAILED_REQUESTS,
        ERROR_RATE,
        AVAILABILITY;

        private String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        private boolean isLatency() {
            return compareTo(FAILED_REQUESTS) < 0;
        }

        private long of(RequestStats stats) {
            return switch (this) {
                case P50 -> stats.p50().toNanos();
                case P95 -> stats.p95().toNanos();
                case P99 -> stats.p99().toNanos();
                case P999 -> stats.p999().toNanos();
                case MEAN_LATENCY -> stats.mean().toNanos();
                case MAX_LATENCY -> stats.max().toNanos();
                case FAILED_REQUESTS -> stats.failed();
                case ERROR_RATE -> Math.round(BILLION * stats.errorRate());
                case AVAILABILITY -> Math.round(BILLION * (1 - stats.errorRate()));
            };
        }

        private KeyType<Long> type() {
            if (isLatency()) {
                return KeyType.TIME.map(Duration::toNanos, Duration::ofNanos);
            }
            return this == FAILED_REQUESTS
                    ? KeyType.COUNT
                    : KeyType.SHARE.map(share -> Math.round(BILLION * share), parts -> parts / BILLION);
        }

        private Bounds single(long limit) {
            return this == AVAILABILITY ? new Bounds(limit, Long.MAX_VALUE) : Bounds.atMost(limit);
        }

        private ExpectationKind<ClientThreshold> kind() {
            var limits = Bounds.orSingle(type(), this::single, "use min, max, or a single value")
                    .checked(ClientThreshold::requireClients);
            var form = Form.of(
                    (bounds, selector) -> new ClientThreshold(this, bounds, selector),
                    ExpectationKind.key(key(), limits).from(ClientThreshold::bounds),
                    RequestSelector.FORM.from(ClientThreshold::selector));
            return new ExpectationKind<>(ClientThreshold.class, form, threshold -> threshold.metric == this);
        }
    }

    private static void requireClients(Bounds bounds, ScenarioSymbols known) {
        KeyType.require(
                known.hasClients() || !Statement.of(known.timeline()).isEmpty(),
                "the scenario has no clients, so no request can be measured",
                "add a workload, or remove the expectation");
    }

    @Override
    public Finding evaluate(Observations run) {
        return evaluate(run.requests(), run.steps(), run.clients().stream().allMatch(RunningWorkload::isDone));
    }

    /**
     * Evaluates the threshold for the requests so far.
     *
     * @param isComplete whether no more requests will follow
     */
    Finding evaluate(List<MeasuredRequest> requests, List<? extends StepTimes> steps, boolean isComplete) {
        var stats = RequestStats.of(requests, selector.filter(steps));
        long value = metric.of(stats);
        var found = bounds.evaluate(
                metric.key().replace('_', ' ') + selector, value, metric.type()::format, detail(stats, value));
        boolean onlyGrows = metric == Metric.FAILED_REQUESTS || metric == Metric.MAX_LATENCY;
        var bound = Duration.ofNanos(value < bounds.min() ? bounds.min() : bounds.max());
        var missed = new MissedThreshold(metric.key(), Optional.of(bound).filter(any -> metric.isLatency()));
        return new Finding(
                found.name(),
                found.holds() && stats.count() > 0,
                !isComplete && (found.isOpen() || !onlyGrows),
                found.detail(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(missed).filter(any -> !found.holds() && stats.count() > 0));
    }

    private String detail(RequestStats stats, long value) {
        if (stats.count() == 0) {
            return "no request matched; check that the clients run during the selected time";
        }
        var requests = Amounts.count(stats.count(), "request");
        if (metric.isLatency()) {
            return Amounts.duration(Duration.ofNanos(value)) + " over " + requests;
        }
        return (metric == Metric.FAILED_REQUESTS ? "" : Amounts.decimal(100 * value / BILLION, 4) + "%; ")
                + Amounts.count(stats.failed()) + " of " + requests + " failed";
    }
}
