package io.ringsim.report;

import io.ringsim.runtime.Trace;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of {@code checkpoints.json}, with which a replay can be verified before its end.
 *
 * @param traceHash the final hash, which identifies the run
 * @param startupSteps the number of start-up steps of all nodes in the whole run
 * @param hashes the trace hash at each checkpoint, by the number of events
 */
public record Checkpoints(String traceHash, long startupSteps, SortedMap<Long, String> hashes) {
    public Checkpoints {
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /** Returns the checkpoints of a run. Empty if its folder has none, or has those of a run that it has replaced. */
    public static Optional<Checkpoints> of(StoredRun run) {
        return RunFolderReader.readOptional(run.folder().resolve(RunFolder.CHECKPOINTS), Checkpoints.class)
                .filter(checkpoints -> checkpoints.traceHash.equals(run.result().traceHash()));
    }

    /** Returns the current hash of a trace, as it is stored. */
    public static String hashOf(Trace trace) {
        return HexFormat.of().toHexDigits(trace.hash());
    }
}
