package io.ringsim.network.simulated;

import java.util.function.Consumer;

/** A network partition: a set of links that drop all messages until the partition is healed. */
public final class CutLinks {
    private final LinkSet links;
    private final Consumer<CutLinks> onHeal;
    private boolean isHealed;

    CutLinks(LinkSet links, Consumer<CutLinks> onHeal) {
        this.links = links;
        this.onHeal = onHeal;
    }

    public LinkSet links() {
        return links;
    }

    /** Heals the partition. Messages queued on reliable channels resume at the sender's next retransmission. */
    public void heal() {
        if (!isHealed) {
            isHealed = true;
            onHeal.accept(this);
        }
    }

    public boolean isHealed() {
        return isHealed;
    }

    @Override
    public String toString() {
        return "partition " + links;
    }
}
