package io.ringsim.network.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionSlotsTest {
    private final ConnectionSlots slots = new ConnectionSlots(3);
    private final List<String> closed = new ArrayList<>();

    private ConnectionSlots.Slot connect(String address, String name) {
        return slots.add(address, () -> closed.add(name));
    }

    @Test
    void aFloodEvictsOnlyConnectionsOfItsOwnAddress() {
        var probe = connect("10.0.0.1", "probe");

        List.of("a", "b", "c", "d").forEach(name -> connect("10.0.0.2", name));

        assertThat(closed).containsExactly("a", "b");
        assertThat(probe.release()).isTrue();
    }

    @Test
    void aReleasedConnectionIsNeverEvicted() {
        connect("10.0.0.1", "client").release();
        var first = connect("10.0.0.1", "a");

        List.of("b", "c", "d").forEach(name -> connect("10.0.0.1", name));

        assertThat(closed).containsExactly("a");
        assertThat(first.release()).isFalse();
    }

    @Test
    void theScarcestResourceLimitsTheConnections() {
        assertThat(new ProcessLimits(1_024, 8L << 30).clientConnections()).isEqualTo(512);
        assertThat(new ProcessLimits(100_000, 64 << 20).clientConnections()).isEqualTo(256);
    }
}
