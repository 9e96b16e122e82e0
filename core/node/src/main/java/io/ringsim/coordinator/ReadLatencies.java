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

/** What a coordinator has learned from its reads: which replicas to ask first, and when to ask one more. */
final class ReadLatencies {
    private static final String OPTION = "speculative_retry";

    private final Coordinator.Setup setup;
    private final Clock clock;
    private final long started;
    private final DynamicSnitch snitch;
    private final Map<TableId, SpeculationDelay> delays = new HashMap<>();
    private Schema schema;

    ReadLatencies(Coordinator.Setup setup, Clock clock) {
        this.setup = setup;
        this.clock = clock;
        this.started = now();
        this.snitch = new DynamicSnitch(setup.settings().routing(), started);
        this.schema = setup.schema();
    }

    /** The latencies do not age while simulated clients leave out the reads that would have renewed them. */
    private long now() {
        return clock.nanos() - setup.requests().skippedNanos();
    }

    /** Applies altered policies, and forgets the tables that were dropped. */
    void use(Schema other) {
        schema = other;
        delays.keySet().removeIf(table -> schema.table(table).isEmpty());
        delays.forEach((table, delay) -> delay.use(policy(table)));
    }

    private SpeculativeRetry policy(TableId table) {
        return schema.table(table)
                .map(definition -> definition.properties().get(OPTION))
                .map(SpeculativeRetry::parse)
                .orElse(setup.settings().routing().speculativeRetry());
    }

    Proximity proximity() {
        return (from, peers, locations) -> snitch.sorted(Proximity.BY_LOCATION.sorted(from, peers, locations), now());
    }

    /** Returns how long a partition read waits before it asks one more replica, or empty if it never does. */
    Optional<Duration> speculationDelay(TableId table) {
        var delay = delays.computeIfAbsent(table.named(), this::newDelay);
        delay.setTimeout(setup.settings().readRequestTimeout());
        return delay.at(now());
    }

    private SpeculationDelay newDelay(TableId table) {
        var settings = setup.settings();
        var delay = new SpeculationDelay(settings.routing().speculation(), settings.readRequestTimeout(), started);
        delay.use(policy(table));
        return delay;
    }

    void add(Coordinator.ReadEnded read) {
        long now = now();
        read.speculating().map(table -> delays.get(table.named())).ifPresent(delay -> delay.add(read.nanos(), now));
        for (var timing : read.replicas()) {
            snitch.add(timing.replica(), timing.nanos(), now);
            if (!timing.hasResponded()) {
                setup.requests().onReadExpired(setup.self(), timing.replica(), timing.nanos());
            }
        }
    }
}
