package io.ringsim.gossip.cassandra;

/**
 * Computes and applies the deltas of the Syn, Ack, Ack2 exchange by comparing version codes. Most blocks of nodes
 * differ only in heartbeats, and are processed by branch-free loops.
 */
final class Exchange {
    /** The slow path, for a received state that may be more than a heartbeat of a live node. */
    interface SlowPath {
        void received(int node, int code);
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
    Delta answer(PeerVersions view, Digests syn) {
        int[] remote = syn.codes;
        int[] local = view.codes;
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int[] out = new int[Math.min(local.length, remote.length)];
        int states = 0;
        int requests = 0;
        long bytes = 0;
        for (int from = 0; from < out.length; from += PeerVersions.BLOCK) {
            int to = endOfBlock(from);
            int hasStates = 0;
            for (int i = from; i < to; i++) {
                int isOlder = ((remote[i] - local[i]) >> 31) & (-remote[i] >> 31);
                int isNewer = (local[i] - remote[i]) >> 31;
                out[i] = (local[i] & isOlder) | (~local[i] & isNewer);
                states -= isOlder;
                requests -= isNewer;
                hasStates |= (remote[i] - heartbeatOnlyFrom[i]) & isOlder;
            }
            if (hasStates < 0) {
                bytes += applicationStates(remote, out, from, to);
            }
        }
        return delta(out, remote, states, requests, bytes);
    }

    /** Builds the Ack for an empty (shadow round) Syn, which contains all known states. */
    Delta everything(PeerVersions view) {
        int[] out = view.codes.clone();
        int states = 0;
        for (int i = 0; i < out.length; i++) {
            states += out[i] > 0 ? 1 : 0;
        }
        return delta(out, Digests.NONE.codes, states, 0, applicationStates(new int[out.length], out, 0, out.length));
    }

    /** Builds the Ack2 for an Ack, with each requested state that is newer here. */
    Delta requested(PeerVersions view, Delta ack) {
        int[] requests = ack.entries().codes;
        int[] local = view.codes;
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int[] out = new int[Math.min(local.length, requests.length)];
        int states = 0;
        long bytes = 0;
        for (int from = 0; from < out.length; from += PeerVersions.BLOCK) {
            int to = endOfBlock(from);
            int hasStates = 0;
            for (int i = from; i < to; i++) {
                int isAnswer = (requests[i] >> 31) & ((~requests[i] - local[i]) >> 31);
                out[i] = local[i] & isAnswer;
                states -= isAnswer;
                hasStates |= (~requests[i] - heartbeatOnlyFrom[i]) & isAnswer;
            }
            if (hasStates < 0) {
                for (int i = from; i < to; i++) {
                    bytes += out[i] > 0 ? applicationStates(i, ~requests[i], out[i]) : 0;
                }
            }
        }
        return delta(out, requests, states, 0, bytes);
    }

    /** Returns the end of a block. The last block stops at the last node, to save work in small rings. */
    private int endOfBlock(int from) {
        return Math.min(from + PeerVersions.BLOCK, directory.size());
    }

    private long applicationStates(int[] since, int[] out, int from, int to) {
        long bytes = 0;
        for (int i = from; i < to; i++) {
            bytes += out[i] > 0 ? applicationStates(i, since[i], out[i]) : 0;
        }
        return bytes;
    }

    private long applicationStates(int node, int since, int code) {
        if (since >= directory.heartbeatOnlyFrom()[node]) {
            return 0;
        }
        var incarnation = directory.incarnation(node, code);
        return format.newerThan(
                incarnation.versionOf(since), incarnation.at(code).states());
    }

    private Delta delta(int[] out, int[] answered, int states, int requests, long bytes) {
        return new Delta(
                new Delta.Entries(out, answered),
                states,
                requests,
                bytes + (long) states * format.heartbeat() + (long) requests * format.digest());
    }

    /** Merges the states of a delta into the view. */
    void apply(PeerVersions view, Delta delta, int now, SlowPath slowPath) {
        int[] entries = delta.entries().codes;
        view.grow(directory.capacity());
        for (int from = 0; from < entries.length; from += PeerVersions.BLOCK) {
            int to = endOfBlock(from);
            if (view.hasSlowPath(from / PeerVersions.BLOCK) || hasMoreThanHeartbeats(view.codes, entries, from, to)) {
                for (int i = from; i < to; i++) {
                    if (entries[i] > 0 && i != view.self) {
                        slowPath.received(i, entries[i]);
                    }
                }
            } else {
                view.arrivals.apply(entries, view.codes, from, to, now);
            }
        }
    }

    private boolean hasMoreThanHeartbeats(int[] local, int[] entries, int from, int to) {
        int[] heartbeatOnlyFrom = directory.heartbeatOnlyFrom();
        int signBits = 0;
        for (int i = from; i < to; i++) {
            signBits |= (local[i] - heartbeatOnlyFrom[i]) & (local[i] - entries[i]);
        }
        return signBits < 0;
    }
}
