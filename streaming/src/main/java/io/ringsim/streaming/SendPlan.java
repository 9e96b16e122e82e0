package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Holdings;
import io.ringsim.streaming.StreamMessage.Summary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How one end delivers its selection, given what the peer holds. Every selected file is in exactly one of the three parts, and
 * no other file is in any. Immutable.
 *
 * @param reused the files that the peer holds, for each table that it has yet to commit
 * @param fresh the other files of the same tables
 * @param skipped the files of the committed tables
 * @param committed the tables that the peer has committed in a predecessor
 */
record SendPlan(
        SortedMap<TableId, List<ReusedFile>> reused,
        SortedMap<TableId, List<StreamableFile>> fresh,
        List<StreamableFile> skipped,
        List<TableId> committed) {
    static SendPlan of(List<StreamableFile> selection, Holdings peer) {
        var held = new HashMap<FileIdentity, Long>();
        peer.files().forEach(file -> held.put(file.identity(), file.bytes()));
        var plan = new SendPlan(new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), peer.committed());
        for (var file : selection) {
            if (peer.committed().contains(file.table())) {
                plan.skipped.add(file);
                continue;
            }
            var reused = plan.reused.computeIfAbsent(file.table(), _ -> new ArrayList<>());
            var fresh = plan.fresh.computeIfAbsent(file.table(), _ -> new ArrayList<>());
            var offset = held.remove(file.identity());
            if (offset != null && offset > 0 && offset <= file.bytes()) {
                reused.add(new ReusedFile(file, offset));
            } else {
                fresh.add(file);
            }
        }
        return plan;
    }

    /** Adds to the summaries of the selection what is not sent. */
    List<Summary> annotate(List<Summary> summaries) {
        return summaries.stream()
                .map(summary -> committed.contains(summary.table())
                        ? summary.asCommitted()
                        : summary.withReused(reusedOf(summary.table()).stream()
                                .map(file -> file.file().identity())
                                .toList()))
                .toList();
    }

    List<ReusedFile> reusedOf(TableId table) {
        return reused.getOrDefault(table, List.of());
    }
}
