package io.ringsim.coordinator;

import io.ringsim.data.SpeculativeRetry;
import io.ringsim.data.TableId;
import io.ringsim.ring.Proximity;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The read latencies of a coordinator, which determine the order of replicas and each table's speculation delay. */
final class ReadLatencies {
    private static final String SPECULATIVE_RETRY_OPTION = "speculative_retry";

    private final Coordinator.Setup setup;
    private final Clock clock;
    private final long startNanos;
    private final DynamicSnitch snitch;
    private final Map<TableId, SpeculationDelay> delays = new HashMap<>();
    private Schema schema;

    ReadLatencies(Coordinator.Setup setup, Clock clock) {
        this.setup = setup;
        this.clock = clock;
        this.startNanos = now();
        this.snitch = new DynamicSnitch(setup.settings().routing(), startNanos);
        this.schema = setup.schema();
    }

    /**
     * Returns the time in nanoseconds, excluding the periods that simulated clients skip because they send only a
     * sample of their requests. No latencies are recorded in such a period, so the existing latencies must not age
     * during it.
     */
    private long now() {
        return clock.nanos() - setup.requests().skippedNanos();
    }

    /** Applies altered policies, and forgets the tables that were dropped. */
    void useSchema(Schema newSchema) {
        schema = newSchema;
        delays.keySet().removeIf(table -> schema.table(table).isEmpty());
        delays.forEach((table, delay) -> delay.setPolicy(policy(table)));
    }

    private SpeculativeRetry policy(TableId table) {
        return schema.table(table)
                .map(definition -> definition.properties().get(SPECULATIVE_RETRY_OPTION))
                .map(SpeculativeRetry::parse)
                .orElse(setup.settings().routing().speculativeRetry());
    }

    Proximity proximity() {
        return (from, peers, locations) ->
                snitch.sortByScore(Proximity.BY_LOCATION.sort(from, peers, locations), now());
    }

    /** Returns how long a partition read waits before it asks one more replica, or empty if it never does. */
    Optional<Duration> speculationDelay(TableId table) {
        var delay = delays.computeIfAbsent(table.withoutIncarnation(), this::newDelay);
        delay.setTimeout(setup.settings().readRequestTimeout());
        return delay.delayAt(now());
    }

    private SpeculationDelay newDelay(TableId table) {
        var settings = setup.settings();
        var delay = new SpeculationDelay(settings.routing().speculation(), settings.readRequestTimeout(), startNanos);
        delay.setPolicy(policy(table));
        return delay;
    }

    void add(Coordinator.ReadEnded read) {
        long now = now();
        read.speculating()
                .map(table -> delays.get(table.withoutIncarnation()))
                .ifPresent(delay -> delay.add(read.nanos(), now));
        for (var timing : read.replicas()) {
            snitch.add(timing.replica(), timing.nanos(), now);
            if (!timing.hasResponded()) {
                setup.requests().onReadExpired(setup.self(), timing.replica(), timing.nanos());
            }
        }
    }
}
