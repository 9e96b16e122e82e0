package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.cluster.HostGreeting.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FormatGateTest {
    private static final List<String> ADDRESSES = List.of("a:1", "b:1", "c:1");

    enum Self {
        EMPTY,
        UNMIGRATED,
        MIGRATED
    }

    private enum Peer {
        SILENT(0, Standing.NEW, ""),
        OLDER(2, Standing.SERVING, "ring"),
        OLDER_AND_EMPTY(1, Standing.NEW, ""),
        OLDER_OF_ANOTHER_RING(2, Standing.SERVING, "other"),
        UNMIGRATED(3, Standing.NEW, "ring"),
        MIGRATED(3, Standing.MEMBER, "ring"),
        MIGRATED_OF_ANOTHER_RING(3, Standing.SERVING, "other"),
        NEWER_AND_UNMIGRATED(4, Standing.NEW, "ring"),
        NEWER(4, Standing.MEMBER, "ring");

        private final int format;
        private final Standing standing;
        private final String ring;

        Peer(int format, Standing standing, String ring) {
            this.format = format;
            this.standing = standing;
            this.ring = ring;
        }
    }

    private static Optional<String> obstacle(FormatGate gate, Self self, List<Peer> peers, Duration now) {
        var heard = new ArrayList<HostGreeting>();
        for (int i = 0; i < peers.size(); i++) {
            var peer = peers.get(i);
            if (peer != Peer.SILENT) {
                heard.add(OtherRelease.greeting(ADDRESSES.get(i), "", peer.ring, peer.standing, peer.format));
            }
        }
        var standing = self == Self.MIGRATED ? Standing.MEMBER : Standing.NEW;
        return gate.obstacle(OtherRelease.greeting("self:1", "", "ring", standing, 3), heard, ADDRESSES, now);
    }

    @ParameterizedTest
    @EnumSource
    void aHostWaitsExactlyWhileItsRingHasAnotherFormatOrMayHaveOne(Self self) {
        for (var a : Peer.values()) {
            for (var b : Peer.values()) {
                for (var c : Peer.values()) {
                    var kinds = EnumSet.of(a, b, c);
                    boolean isUpgraded = self == Self.MIGRATED || kinds.contains(Peer.MIGRATED);
                    boolean hasOlder = kinds.contains(Peer.OLDER) || kinds.contains(Peer.OLDER_AND_EMPTY);
                    boolean waitsForAPerson = kinds.contains(Peer.NEWER) || (hasOlder && !isUpgraded);
                    boolean listens = self == Self.UNMIGRATED && !isUpgraded && kinds.contains(Peer.SILENT);
                    var gate = new FormatGate(self == Self.UNMIGRATED);

                    var atOnce = obstacle(gate, self, List.of(a, b, c), Duration.ZERO);
                    var later = obstacle(gate, self, List.of(a, b, c), FormatGate.SILENCE);

                    assertThat(atOnce.isPresent()).as("%s", kinds).isEqualTo(waitsForAPerson || listens);
                    assertThat(later.isPresent()).as("later, %s", kinds).isEqualTo(waitsForAPerson);
                    later.ifPresent(reason -> assertThat(reason).contains("stop all hosts"));
                }
            }
        }
    }

    @Test
    void anOlderHostThatPausesStillHoldsAnEmptyHostBack() {
        var gate = new FormatGate(/* hasEarlierFormat= */ false);
        var heardAt = Duration.ofMinutes(5);
        var silence = List.of(Peer.SILENT, Peer.UNMIGRATED, Peer.UNMIGRATED);

        assertThat(obstacle(gate, Self.EMPTY, List.of(Peer.OLDER), heardAt))
                .get()
                .asString()
                .startsWith("a:1 runs format 2, and this host format 3");
        assertThat(obstacle(gate, Self.EMPTY, silence, heardAt.plusSeconds(10)))
                .contains("making sure that no earlier release runs on a:1");
        assertThat(obstacle(gate, Self.EMPTY, silence, heardAt.plus(FormatGate.SILENCE)))
                .isEmpty();
    }
}
