package io.ringsim.gossip;

import io.ringsim.gossip.AnnouncedState.UnreachablePeer;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's immutable view of the states of all nodes. Nodes with identical views share one instance. States are
 * grouped by node index into buckets of {@value #BUCKET_SIZE}, so an update copies one bucket, and two views are compared
 * with one fingerprint per bucket.
 */
public final class MembershipTable {
    static final int BUCKET_SIZE = 32;
    public static final MembershipTable EMPTY =
            new MembershipTable(new AnnouncedState[0][], new long[0], 0, new BitSet());
    private static final @Nullable AnnouncedState[] EMPTY_BUCKET = new AnnouncedState[BUCKET_SIZE];

    private final @Nullable AnnouncedState[][] buckets;
    private final long[] fingerprints;
    private final int size;
    private @Nullable NodeSet nodes;

    /** The indexes of the nodes that report an unreachable peer. Usually empty. */
    private final BitSet reporters;

    private final long fingerprint;
    private @Nullable List<Endpoint> endpoints;
    private @Nullable BitSet numbers;

    private MembershipTable(@Nullable AnnouncedState[][] buckets, long[] fingerprints, int size, BitSet reporters) {
        this.buckets = buckets;
        this.fingerprints = fingerprints;
        this.size = size;
        this.reporters = reporters;
        this.fingerprint = Arrays.stream(fingerprints).sum();
    }

    public int size() {
        return size;
    }

    /** Returns a hash that is equal for views with the same states. */
    public long fingerprint() {
        return fingerprint;
    }

    public MembershipDigest digest() {
        return new MembershipDigest(fingerprints);
    }

    @Nullable
    public AnnouncedState state(int number) {
        int bucket = number / BUCKET_SIZE;
        return bucket < buckets.length ? buckets[bucket][number % BUCKET_SIZE] : null;
    }

    /** Returns a copy in which these states replace the previous states of their nodes. */
    public MembershipTable with(List<AnnouncedState> states) {
        if (states.isEmpty()) {
            return this;
        }
        var change = new Change();
        states.forEach(state -> change.put(state.number(), state));
        return change.result();
    }

    public MembershipTable without(int number) {
        if (state(number) == null) {
            return this;
        }
        var change = new Change();
        change.put(number, null);
        return change.result();
    }

    /** Visits the states in order of node index. */
    public void forEach(Consumer<AnnouncedState> consumer) {
        for (var bucket : buckets) {
            for (var state : bucket) {
                if (state != null) {
                    consumer.accept(state);
                }
            }
        }
    }

    public List<AnnouncedState> states() {
        var states = new ArrayList<AnnouncedState>(size);
        forEach(states::add);
        return states;
    }

    /** Returns all nodes. The set is cached, and shared by all nodes that have this view. */
    NodeSet nodes() {
        if (nodes == null) {
            nodes = NodeSet.of(states().stream().map(AnnouncedState::node).toList());
        }
        return nodes;
    }

    public List<AnnouncedState> statesIn(List<Integer> chosen) {
        var states = new ArrayList<AnnouncedState>();
        for (int bucket : chosen) {
            if (bucket < buckets.length) {
                for (var state : buckets[bucket]) {
                    if (state != null) {
                        states.add(state);
                    }
                }
            }
        }
        return states;
    }

    /** Returns the states in the chosen buckets that are newer than the peer's. */
    public List<AnnouncedState> newerThan(List<AnnouncedState> remote, List<Integer> chosen) {
        var remoteTable = EMPTY.with(remote);
        return statesIn(chosen).stream()
                .filter(state -> state.isNewerThan(remoteTable.state(state.number())))
                .toList();
    }

    /** Returns all endpoints. The list is cached, and shared by all nodes that have this view. */
    public List<Endpoint> endpoints() {
        if (endpoints == null) {
            endpoints =
                    List.copyOf(states().stream().map(AnnouncedState::endpoint).toList());
        }
        return endpoints;
    }

    /** Returns the indexes of all nodes. The set is cached like {@link #endpoints}, and must not be modified. */
    public BitSet numbers() {
        if (numbers == null) {
            var allNumbers = new BitSet();
            forEach(state -> allNumbers.set(state.number()));
            numbers = allNumbers;
        }
        return numbers;
    }

    /** Returns the buckets whose fingerprints differ from the digest's. */
    public List<Integer> differences(MembershipDigest digest) {
        var different = new ArrayList<Integer>();
        for (int bucket = 0; bucket < Math.max(digest.buckets(), fingerprints.length); bucket++) {
            long local = bucket < fingerprints.length ? fingerprints[bucket] : 0;
            if (local != digest.fingerprint(bucket)) {
                different.add(bucket);
            }
        }
        return different;
    }

    public boolean hasReporters() {
        return !reporters.isEmpty();
    }

    /** Returns the states of the nodes that report an unreachable peer. */
    public List<AnnouncedState> reporters() {
        return reporters.stream()
                .mapToObj(this::state)
                .filter(state -> state != null)
                .toList();
    }

    /** Returns whether an unreachability report concerns the peer's current generation. */
    public boolean isCurrent(UnreachablePeer report) {
        var subject = state(report.number());
        return subject != null && subject.generation() <= report.generation();
    }

    /** A copy-on-write update that copies each changed bucket once. */
    private final class Change {
        private @Nullable AnnouncedState[][] changed = buckets.clone();
        private long[] prints = fingerprints.clone();
        private int count = size;
        private final BitSet reporting = (BitSet) reporters.clone();

        void put(int number, @Nullable AnnouncedState state) {
            int index = number / BUCKET_SIZE;
            grow(index + 1);
            if (changed[index] == (index < buckets.length ? buckets[index] : EMPTY_BUCKET)) {
                changed[index] = changed[index].clone();
            }
            var old = changed[index][number % BUCKET_SIZE];
            changed[index][number % BUCKET_SIZE] = state;
            count += (state == null ? 0 : 1) - (old == null ? 0 : 1);
            prints[index] += (state == null ? 0 : state.fingerprint()) - (old == null ? 0 : old.fingerprint());
            reporting.set(number, state != null && !state.unreachable().isEmpty());
        }

        MembershipTable result() {
            return new MembershipTable(changed, prints, count, reporting);
        }

        private void grow(int length) {
            if (changed.length < length) {
                int before = changed.length;
                changed = Arrays.copyOf(changed, length);
                prints = Arrays.copyOf(prints, length);
                Arrays.fill(changed, before, length, EMPTY_BUCKET);
            }
        }
    }
}
