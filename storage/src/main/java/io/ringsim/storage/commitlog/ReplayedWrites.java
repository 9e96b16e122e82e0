package io.ringsim.storage.commitlog;

import io.ringsim.data.Mutation;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.codec.MutationCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Filters the mutations read during replay, and passes on the unflushed updates of known tables. */
final class ReplayedWrites {
    private final Partitioner partitioner;
    private final ReplayFilter filter;
    private final MutationHandler handler;
    private long replayed;
    private long alreadyFlushed;
    private long unknownTableUpdates;

    ReplayedWrites(Partitioner partitioner, ReplayFilter filter, MutationHandler handler) {
        this.partitioner = partitioner;
        this.filter = filter;
        this.handler = handler;
    }

    /** Decodes and replays an entry whose checksum has been verified. */
    void accept(ByteBuffer entry, CommitLogPosition position) throws IOException, MalformedException {
        var mutation = MutationCodec.read(entry, partitioner);
        if (entry.hasRemaining()) {
            throw new MalformedException("the mutation is followed by " + entry.remaining() + " unexpected bytes");
        }
        var unflushed = new ArrayList<Mutation.Update>(mutation.updates().size());
        for (var update : mutation.updates()) {
            var flushed = filter.flushedPositions(update.table());
            if (flushed.isEmpty()) {
                unknownTableUpdates++;
            } else if (flushed.get().contains(position)) {
                alreadyFlushed++;
            } else {
                unflushed.add(update);
            }
        }
        if (!unflushed.isEmpty()) {
            replayed++;
            handler.replay(new Mutation(mutation.key(), unflushed, mutation.createdAtSeconds()), position);
        }
    }

    ReplayReport report(int segments, List<ReplayReport.SkippedRegion> torn, List<ReplayReport.SkippedRegion> corrupt) {
        Probe.LOG_REPLAYED.reachIf(replayed > 0);
        Probe.REPLAY_SKIPS_FLUSHED.reachIf(alreadyFlushed > 0);
        Probe.REPLAY_SKIPS_DROPPED.reachIf(unknownTableUpdates > 0);
        return new ReplayReport(segments, replayed, alreadyFlushed, unknownTableUpdates, torn, corrupt);
    }
}
