package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.process.AcknowledgedWrites;
import io.ringsim.process.DrivenHosts;
import io.ringsim.process.SimulatedHostsTest;
import io.ringsim.runtime.SimulationSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when hosts repair, by what they report to the operator. */
@Tag("agent")
@Tag("full")
class ScheduledRepairTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Duration MINUTES = Duration.ofMinutes(3);
    private static final Duration DAYS = Duration.ofDays(2);

    private static DrivenHosts start(String keys) {
        var hosts = DrivenHosts.of(
                SimulationSettings.defaults().seed(1).strict(true),
                ALL.size(),
                number -> SimulatedHostsTest.configuration(number) + "ringsim.host { " + keys + " }");
        ALL.forEach(hosts::start);
        assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
        new AcknowledgedWrites(hosts).write(50, 1);
        return hosts;
    }

    private static void stopAllForDays(DrivenHosts hosts) {
        ALL.forEach(hosts::stop);
        hosts.runFor(DAYS);
    }

    private static Duration unrepaired(DrivenHosts hosts, int host) {
        var scraped = Scraped.of(hosts, host, new RequestMetrics());
        return Duration.ofSeconds((long) scraped.value("ringsim_table_unrepaired_seconds{table=\"shop.orders\"}"));
    }

    @Test
    void hostsThatMissedTheirDailyRepairRepeatItUntilAllReplicasAreUp() throws IOException {
        try (var hosts = start("")) {
            stopAllForDays(hosts);
            List.of(1, 2).forEach(hosts::start);
            hosts.runFor(MINUTES);

            var ring = hosts.ring(1).orElseThrow();
            var status = new ObjectMapper().readTree(StatusPage.STATUS.json(ring));
            assertThat(status.at("/unrepairedSeconds/shop.orders").asLong()).isGreaterThan(DAYS.toSeconds());
            assertThat(StatusPage.STATUS.text(ring)).containsPattern("without a complete repair is 2d.*shop.orders");
            assertThat(unrepaired(hosts, 1)).isGreaterThan(DAYS);

            hosts.start(3);
            hosts.runFor(MINUTES);

            assertThat(ALL)
                    .allSatisfy(host -> assertThat(unrepaired(hosts, host)).isLessThan(MINUTES));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "10000d"})
    void noRepairRunsIfTheIntervalIsOffOrLong(String interval) {
        try (var hosts = start("repair-interval = " + interval)) {
            stopAllForDays(hosts);
            ALL.forEach(hosts::start);
            hosts.runFor(MINUTES);

            assertThat(unrepaired(hosts, 1)).isGreaterThan(DAYS);
        }
    }
}
