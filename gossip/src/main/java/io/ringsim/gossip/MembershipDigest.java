package io.ringsim.gossip;

/** A summary of a node's {@link MembershipTable}, with one fingerprint per bucket of states. */
public final class MembershipDigest {
    /** The size of a key name and a SHA-1 hash, as Distributed Data sends them. */
    public static final long BYTES_PER_BUCKET = 32;

    private final long[] fingerprints;

    /** Takes ownership of the array, which must not be modified afterwards. */
    MembershipDigest(long[] fingerprints) {
        this.fingerprints = fingerprints;
    }

    int buckets() {
        return fingerprints.length;
    }

    long fingerprint(int bucket) {
        return bucket < fingerprints.length ? fingerprints[bucket] : 0;
    }

    public long bytes() {
        return Integer.BYTES + fingerprints.length * BYTES_PER_BUCKET;
    }
}
