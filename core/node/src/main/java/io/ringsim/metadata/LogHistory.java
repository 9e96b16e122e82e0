package io.ringsim.metadata;

import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The hashes of a metadata entry and of its predecessors. They show whether one entry extends another, or whether the log
 * has forked. Immutable.
 *
 * <p>Each hash is chained from the previous hash and the random id of the change, so it does not depend on the size of
 * the entry.
 *
 * @param ring the identity of the ring
 * @param incarnation the entry that began this incarnation of the log: the founding, or the latest unsafe recovery
 * @param links the latest entries, oldest first; never empty
 * @param changes the changes of replicas in those entries, oldest first
 */
public record LogHistory(String ring, Link incarnation, List<Link> links, List<OwnershipChange> changes) {
    /** The number of links that an entry keeps. A node that has missed more changes cannot prove its history. */
    public static final int LINKS_MAX = 10_000;

    /** The identity of one entry. Ordered by epoch, and then by hash. */
    public record Link(long epoch, long hash) implements Comparable<Link> {
        @Override
        public int compareTo(Link other) {
            return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(hash, other.hash);
        }

        @Override
        public String toString() {
            return epoch + "/" + HexFormat.of().toHexDigits(hash);
        }
    }

    /** Creates a history in which no replica has changed. */
    public LogHistory(String ring, Link incarnation, List<Link> links) {
        this(ring, incarnation, links, List.of());
    }

    public LogHistory {
        links = List.copyOf(links);
        changes = List.copyOf(changes);
        if (links.isEmpty()) {
            throw new IllegalArgumentException("the history of ring " + ring + " has no entry");
        }
    }

    /** Returns the history of entry 0. */
    static LogHistory ofFirstEntry(String ring, String schemaVersion) {
        var first = new Link(0, Randomness.of(0).fork(ring).fork(schemaVersion).nextLong());
        return new LogHistory(ring, first, List.of(first));
    }

    public Link newest() {
        return links.get(links.size() - 1);
    }

    /** Returns the history with the entry that a change adds. An entry that skips epochs begins a new incarnation. */
    LogHistory next(long epoch, long changeId, Optional<OwnershipChange> change) {
        var link = new Link(epoch, chainHash(newest(), changeId));
        var newLinks = new ArrayList<>(links.subList(Math.max(0, links.size() + 1 - LINKS_MAX), links.size()));
        newLinks.add(link);
        boolean isConsecutive = epoch == newest().epoch() + 1;
        var newChanges = new ArrayList<>(changesAfter(newLinks.get(0).epoch()));
        change.ifPresent(newChanges::add);
        return new LogHistory(ring, isConsecutive ? incarnation : link, newLinks, newChanges);
    }

    /** Returns the changes of replicas in the entries after an epoch, oldest first. */
    public List<OwnershipChange> changesAfter(long epoch) {
        int first = changes.size();
        while (first > 0 && changes.get(first - 1).epoch() > epoch) {
            first--;
        }
        return changes.subList(first, changes.size());
    }

    /** Returns whether {@code gc_grace_seconds} of a table of the keyspace has changed after an epoch. */
    public boolean hasGcGraceChanged(String keyspace, long epoch) {
        return changesAfter(epoch).stream()
                .anyMatch(change -> change.gcGraceChanges().contains(keyspace));
    }

    /**
     * Returns the time at which a node may last have lost a range of a keyspace without streaming it, in seconds since
     * the epoch, or 0 if none has.
     */
    public long lastUnstreamedLossSeconds(String keyspace) {
        return changes.stream()
                .filter(change -> change.unstreamed().contains(keyspace))
                .mapToLong(OwnershipChange::seconds)
                .reduce(0, (earlier, later) -> later);
    }

    private static long chainHash(Link previous, long changeId) {
        return Randomness.of(31 * previous.hash() + changeId).nextLong();
    }

    /** Returns whether the change with the given id added one of the entries. */
    public boolean includes(long changeId) {
        return IntStream.range(1, links.size())
                .anyMatch(i -> links.get(i).hash() == chainHash(links.get(i - 1), changeId));
    }

    public boolean contains(Link link) {
        return Collections.binarySearch(links, link) >= 0;
    }

    /** Returns whether the history has the hashes for an epoch: the epoch is neither too old nor in the future. */
    public boolean covers(long epoch) {
        return links.get(0).epoch() <= epoch && epoch <= newest().epoch();
    }

    /** Returns whether neither history extends the other. */
    public boolean divergesFrom(LogHistory other) {
        return !contains(other.newest()) && !other.contains(newest());
    }
}
