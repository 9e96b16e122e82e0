package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.cluster.FoundingProposal.FoundingHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostGreetingTest {
    private static final Optional<FoundingOffer> OFFER = Optional.of(new FoundingOffer(
            new FoundingHost("directory", List.of(new FoundingNode("h", "h-1", "dc1", "r1", List.of(), 1))),
            true,
            "",
            0,
            Optional.empty()));

    private static HostGreeting greeting(String from, int supported, int agreed, Optional<FoundingOffer> offer) {
        var noRunTimes = new RunTimes.Report("", "", 0, "", 0);
        return new HostGreeting(
                from,
                false,
                "",
                List.of(),
                0,
                "",
                "",
                HostGreeting.Standing.NEW,
                false,
                offer,
                supported,
                agreed,
                noRunTimes);
    }

    @Test
    void hostsOfDifferentReleasesJoinWhileBothSupportTheFormatOfTheRing() {
        var newer = greeting("new:1", 2, 1, Optional.empty());
        var older = greeting("old:1", 1, 1, OFFER);

        assertThat(newer.formatConflictWith(older)).isEmpty();
        assertThat(older.formatConflictWith(newer)).isEmpty();
    }

    @Test
    void bothSidesNameTheHostThatIsTooOldForTheRing() {
        var newer = greeting("new:1", 2, 2, Optional.empty());
        var older = greeting("old:1", 1, 1, Optional.empty());

        assertThat(newer.formatConflictWith(older).orElseThrow())
                .startsWith("this host cannot join new:1: the ring uses format 2");
        assertThat(older.formatConflictWith(newer).orElseThrow())
                .startsWith("old:1 cannot join this host: the ring uses format 2");
    }

    @Test
    void hostsOfDifferentFormatsFoundNoRingTogether() {
        var newer = greeting("new:1", 2, 1, OFFER);

        assertThat(newer.formatConflictWith(greeting("old:1", 1, 1, OFFER)).orElseThrow())
                .endsWith("found a ring with one release of RingSim on all hosts");
        assertThat(newer.formatConflictWith(greeting("other:1", 2, 1, OFFER))).isEmpty();
    }
}
