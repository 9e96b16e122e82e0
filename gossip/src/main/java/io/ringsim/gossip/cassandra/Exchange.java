package io.ringsim.gossip.cassandra;

/**
 * Computes and applies the deltas of the Syn, Ack, Ack2 exchange by comparing version codes. Most blocks of nodes
 * differ only in heartbeats, and are processed by branch-free loops.
 *
 * <p>In those loops, {@code (a - b) >> 31} is a mask for {@code a < b}: -1 (all bits set) for true, and 0 for false.
 * Subtracting a mask counts the true cases. The sign bit of {@code hasApplicationStates} is set if an entry of the block may carry
 * application states.
 */
final class Exchange {
    /** The slow path, for a received state that may be more than a heartbeat of a live node. */
    interface SlowPath {
        void onState(int node, int code);
    }

    private final Directory directory;
    private final WireFormat format;

    Exchange(Directory directory, WireFormat format) {
        this.directory = directory;
        this.format = format;
    }

    /**
     * Builds the Ack for a Syn. It requests the states that are newer at the sender or unknown here, and includes the
     * states that are newer here. Nodes that the Syn does not list are omitted.
     */
    Delta buildAck(PeerVersions view, Digests syn) {
        int[] remote = syn.codes;
        int[] local = view.codes;
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int[] entries = new int[Math.min(local.length, remote.length)];
        int stateCount = 0;
        int requestCount = 0;
        long bytes = 0;
        for (int from = 0; from < entries.length; from += PeerVersions.BLOCK_SIZE) {
            int to = endOfBlock(from);
            int hasApplicationStates = 0;
            for (int i = from; i < to; i++) {
                // The second mask excludes the nodes that the Syn does not list, whose remote code is 0.
                int isRemoteOlder = ((remote[i] - local[i]) >> 31) & (-remote[i] >> 31);
                int isRemoteNewer = (local[i] - remote[i]) >> 31;
                entries[i] = (local[i] & isRemoteOlder) | (~local[i] & isRemoteNewer);
                stateCount -= isRemoteOlder;
                requestCount -= isRemoteNewer;
                hasApplicationStates |= (remote[i] - heartbeatOnlyFrom[i]) & isRemoteOlder;
            }
            if (hasApplicationStates < 0) {
                bytes += applicationStateBytes(remote, entries, from, to);
            }
        }
        return delta(entries, remote, stateCount, requestCount, bytes);
    }

    /** Builds the Ack for an empty (shadow round) Syn, which contains all known states. */
    Delta buildShadowAck(PeerVersions view) {
        int[] entries = view.codes.clone();
        int stateCount = 0;
        for (int i = 0; i < entries.length; i++) {
            stateCount += entries[i] > 0 ? 1 : 0;
        }
        return delta(
                entries,
                Digests.NONE.codes,
                stateCount,
                /* requestCount= */ 0,
                applicationStateBytes(new int[entries.length], entries, /* from= */ 0, entries.length));
    }

    /** Builds the Ack2 for an Ack, with each requested state that is newer here. */
    Delta buildAck2(PeerVersions view, Delta ack) {
        int[] requests = ack.entries().codes;
        int[] local = view.codes;
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int[] entries = new int[Math.min(local.length, requests.length)];
        int stateCount = 0;
        long bytes = 0;
        for (int from = 0; from < entries.length; from += PeerVersions.BLOCK_SIZE) {
            int to = endOfBlock(from);
            int hasApplicationStates = 0;
            for (int i = from; i < to; i++) {
                // The entry is a request (negative), and the requester's code (its complement) is below the local code.
                int isAnswer = (requests[i] >> 31) & ((~requests[i] - local[i]) >> 31);
                entries[i] = local[i] & isAnswer;
                stateCount -= isAnswer;
                hasApplicationStates |= (~requests[i] - heartbeatOnlyFrom[i]) & isAnswer;
            }
            if (hasApplicationStates < 0) {
                for (int i = from; i < to; i++) {
                    bytes += entries[i] > 0 ? applicationStateBytes(i, ~requests[i], entries[i]) : 0;
                }
            }
        }
        return delta(entries, requests, stateCount, /* requestCount= */ 0, bytes);
    }

    /** Returns the end of a block. The last block stops at the last node, to save work in small rings. */
    private int endOfBlock(int from) {
        return Math.min(from + PeerVersions.BLOCK_SIZE, directory.size());
    }

    private long applicationStateBytes(int[] receiverCodes, int[] entries, int from, int to) {
        long bytes = 0;
        for (int i = from; i < to; i++) {
            bytes += entries[i] > 0 ? applicationStateBytes(i, receiverCodes[i], entries[i]) : 0;
        }
        return bytes;
    }

    private long applicationStateBytes(int node, int receiverCode, int code) {
        if (receiverCode >= directory.heartbeatOnlyFrom()[node]) {
            return 0;
        }
        var incarnation = directory.incarnation(node, code);
        return format.bytesNewerThan(
                incarnation.versionOf(receiverCode), incarnation.stateAt(code).states());
    }

    private Delta delta(int[] entries, int[] answeredEntries, int stateCount, int requestCount, long bytes) {
        return new Delta(
                new Delta.Entries(entries, answeredEntries),
                stateCount,
                requestCount,
                bytes + (long) stateCount * format.heartbeatBytes() + (long) requestCount * format.digestBytes());
    }

    /**
     * Merges the states of a delta into the view. A block that has only heartbeats of live members is applied in bulk.
     * The states of any other block are passed to {@code slowPath} one by one.
     */
    void apply(PeerVersions view, Delta delta, int now, SlowPath slowPath) {
        int[] entries = delta.entries().codes;
        view.grow(directory.capacity());
        for (int from = 0; from < entries.length; from += PeerVersions.BLOCK_SIZE) {
            int to = endOfBlock(from);
            if (view.hasSlowPath(from / PeerVersions.BLOCK_SIZE)
                    || hasMoreThanHeartbeats(view.codes, entries, from, to)) {
                for (int i = from; i < to; i++) {
                    if (entries[i] > 0 && i != view.self) {
                        slowPath.onState(i, entries[i]);
                    }
                }
            } else {
                view.arrivals.applyHeartbeats(entries, view.codes, from, to, now);
            }
        }
    }

    /** Returns whether the block has a newer entry for a node whose latest application states the view lacks. */
    private boolean hasMoreThanHeartbeats(int[] local, int[] entries, int from, int to) {
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int signBits = 0;
        for (int i = from; i < to; i++) {
            signBits |= (local[i] - heartbeatOnlyFrom[i]) & (local[i] - entries[i]);
        }
        return signBits < 0;
    }
}
