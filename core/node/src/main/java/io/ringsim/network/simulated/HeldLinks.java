package io.ringsim.network.simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A set of links that hold back all messages, including those in flight, and deliver them in order when released. */
public final class HeldLinks {
    private final LinkSet links;
    private final Consumer<HeldLinks> releasing;
    private final List<Packet> held = new ArrayList<>();

    HeldLinks(LinkSet links, Consumer<HeldLinks> releasing) {
        this.links = links;
        this.releasing = releasing;
    }

    public LinkSet links() {
        return links;
    }

    /** Removes the hold and delivers the held messages. */
    public void release() {
        releasing.accept(this);
        var released = List.copyOf(held);
        held.clear();
        released.forEach(packet -> packet.flow.wire.arrive(packet));
    }

    void take(Packet packet) {
        held.add(packet);
    }
}
