package io.ringsim.bench.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.requests.RequestLoad.Measurement;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class RequestLoadTest {
    private record MapRows(Map<Long, byte[]> values) implements RequestLoad.Rows {
        @Override
        public void write(long key, byte[] value) {
            values.put(key, value);
        }

        @Override
        public Optional<byte[]> read(long key) {
            return Optional.ofNullable(values.get(key));
        }
    }

    private final Map<Long, byte[]> values = new ConcurrentHashMap<>();
    private final RequestLoad load =
            new RequestLoad(new MapRows(values), List.of(ManagementFactory.getPlatformMBeanServer()));

    @Test
    void eachCallerWritesANewRowOfAHundredBytes() throws Exception {
        var writes = load.measure("write", 64, Duration.ZERO, load::write);
        var reads = load.measure("read", 1, Duration.ZERO, load::read);

        assertThat(values.values()).hasSize(64).allMatch(value -> value.length == 100);
        assertThat(List.of(writes.name(), reads.name())).containsExactly("write-64", "read-1");
    }

    @Test
    void aWrongValueFailsTheMeasurement() {
        load.write();
        values.put(0L, new byte[100]);

        assertThatThrownBy(() -> load.measure("read", 2, Duration.ZERO, load::read))
                .hasMessageContaining("row 0 has the wrong value");
    }

    @Test
    void aMissingRowFailsTheMeasurement() {
        load.write();
        values.clear();

        assertThatThrownBy(() -> load.measure("read", 2, Duration.ZERO, load::read))
                .hasMessageContaining("row 0 is missing");
    }

    @Test
    void aRatioAboveOneMeansThatRingSimIsBetterInEveryMetric() {
        var ours = List.of(new Measurement("warm/read-1", 200, 1, 10, 1_000));
        var cassandra = List.of(new Measurement("warm/read-1", 100, 3, 40, 5_000));

        assertThat(RequestsBench.compare("cql", ours, cassandra))
                .extracting(BenchResult::ratio)
                .containsExactly(2.0, 3.0, 4.0, 5.0);
    }
}
