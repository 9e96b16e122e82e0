package io.ringsim.network.guard;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A bounded set of connections that have not yet authenticated or sent their request. Thread-safe.
 *
 * <p>When the set is full, a new connection evicts the oldest connection of the address that has the most. Rejecting
 * the new connection instead would let idle connections lock out all clients.
 */
public final class ConnectionSlots {
    private final int limit;
    private final Map<String, LinkedHashSet<Slot>> byAddress = new LinkedHashMap<>();
    private int size;

    /** Creates an empty set for at most {@code limit} connections, or fewer if the {@link ProcessLimits} require it. */
    public ConnectionSlots(int limit) {
        this(limit, ProcessLimits.CURRENT);
    }

    /** Creates an empty set for a process with the given limits. */
    public ConnectionSlots(int limit, ProcessLimits process) {
        this.limit = (int) Math.min(limit, process.pendingConnections());
    }

    /** The place of one connection in the set. */
    public final class Slot {
        private final String address;
        private final Runnable close;

        private Slot(String address, Runnable close) {
            this.address = address;
            this.close = close;
        }

        /** Removes the connection from the set. Returns false if it was already released or evicted. */
        public boolean release() {
            return remove(this);
        }
    }

    /**
     * Adds a connection, and evicts another one if the set is full.
     *
     * @param address the client's IP address, or a constant if the transport does not report addresses
     * @param close closes the connection when it is evicted; runs on the thread that adds another one, and must not block
     */
    public Slot add(String address, Runnable close) {
        var slot = new Slot(address, close);
        insert(slot).ifPresent(evicted -> evicted.close.run());
        return slot;
    }

    /** Evicts all connections. */
    public void evictAll() {
        removeAll().forEach(evicted -> evicted.close.run());
    }

    private synchronized List<Slot> removeAll() {
        var connections =
                byAddress.values().stream().flatMap(LinkedHashSet::stream).toList();
        connections.forEach(this::remove);
        return connections;
    }

    /** Adds a slot. Returns the slot that it evicts, which the caller closes outside the lock. */
    private synchronized Optional<Slot> insert(Slot slot) {
        Optional<Slot> evicted = size < limit ? Optional.empty() : oldestOfBusiestAddress();
        evicted.ifPresent(this::remove);
        byAddress
                .computeIfAbsent(slot.address, address -> new LinkedHashSet<>())
                .add(slot);
        size++;
        return evicted;
    }

    private Optional<Slot> oldestOfBusiestAddress() {
        return byAddress.values().stream()
                .max(Comparator.comparingInt(LinkedHashSet::size))
                .map(slots -> slots.iterator().next());
    }

    private synchronized boolean remove(Slot slot) {
        var slots = byAddress.get(slot.address);
        if (slots == null || !slots.remove(slot)) {
            return false;
        }
        if (slots.isEmpty()) {
            byAddress.remove(slot.address);
        }
        size--;
        return true;
    }
}
