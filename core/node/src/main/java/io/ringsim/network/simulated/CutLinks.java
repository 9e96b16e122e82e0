package io.ringsim.network.simulated;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A network partition: a set of links that drop all messages until the partition is healed. */
public final class CutLinks {
    private final LinkSet links;
    private final Consumer<CutLinks> onHeal;
    private final BiConsumer<Duration, Runnable> scheduler;
    private boolean isHealed;

    CutLinks(LinkSet links, Consumer<CutLinks> onHeal, BiConsumer<Duration, Runnable> scheduler) {
        this.links = links;
        this.onHeal = onHeal;
        this.scheduler = scheduler;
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

    /** Schedules the partition to heal after {@code duration}. */
    public CutLinks healAfter(Duration duration) {
        scheduler.accept(duration, this::heal);
        return this;
    }

    public boolean isHealed() {
        return isHealed;
    }

    @Override
    public String toString() {
        return "partition " + links;
    }
}
