package io.ringsim.network.simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A set of links that hold back all messages, including those in flight, and deliver them in order when released. */
public final class HeldLinks {
    private final LinkSet links;
    private final Consumer<HeldLinks> onRelease;
    private final List<Packet> heldPackets = new ArrayList<>();

    HeldLinks(LinkSet links, Consumer<HeldLinks> onRelease) {
        this.links = links;
        this.onRelease = onRelease;
    }

    public LinkSet links() {
        return links;
    }

    /** Removes the hold and delivers the held messages. */
    public void release() {
        onRelease.accept(this);
        var released = List.copyOf(heldPackets);
        heldPackets.clear();
        released.forEach(packet -> packet.flow.wire.arrive(packet));
    }

    void hold(Packet packet) {
        heldPackets.add(packet);
    }
}
