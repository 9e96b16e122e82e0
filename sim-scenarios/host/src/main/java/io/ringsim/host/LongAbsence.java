package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The tables whose {@code gc_grace_seconds} this host has exceeded while other hosts ran. Those hosts may have purged
 * tombstones that this one never received, so its rows can undo deletions. Not thread-safe.
 */
final class LongAbsence {
    static final String KEY = "long-absence";

    private static final String REMEDY =
            "Stop the host, empty its directories and replace its nodes; a repair would spread those rows";

    private final boolean isRefused;
    private final SortedSet<TableId> exceeded = new TreeSet<>();
    private Duration absence = Duration.ZERO;

    LongAbsence(ActorSystem<?> system) {
        var config = system.settings().config();
        // The actor system of a test ring has no keys of a host.
        this.isRefused = config.hasPath(HostKeys.ROOT) && isRefused(config.getConfig(HostKeys.ROOT));
    }

    /** Reads {@value #KEY} from the keys of {@code ringsim.host}. */
    static boolean isRefused(Config keys) {
        var value = keys.getString(KEY);
        if (!value.equals("warn") && !value.equals("refuse")) {
            throw new IllegalArgumentException("'" + value + "' is not a valid policy");
        }
        return value.equals("refuse");
    }

    /** Records for how long another host has run without this one. */
    void onAbsence(Duration time) {
        absence = time.compareTo(absence) > 0 ? time : absence;
    }

    /** Ends the absence once a node serves, so that it does not count for the tables that are created later. */
    void end() {
        absence = Duration.ZERO;
    }

    boolean wasAbsent() {
        return !absence.isZero();
    }

    /** Throws if the configuration does not let a node with these tables start. */
    void checkStart(Collection<TableMetadata> tables) throws IOException {
        var affected = affected(tables);
        if (isRefused && !affected.isEmpty()) {
            exceeded.addAll(affected);
            throw new IOException(
                    describe(affected) + ". To start anyway, set " + HostKeys.ROOT + "." + KEY + " = warn");
        }
    }

    /** Returns the warning about those of the tables that have had none yet. */
    Optional<String> warning(Collection<TableMetadata> tables) {
        var affected = affected(tables);
        return exceeded.addAll(affected) ? Optional.of(describe(affected)) : Optional.empty();
    }

    List<TableId> tables() {
        return List.copyOf(exceeded);
    }

    /** A table without a grace period has given up that protection, and every restart would exceed it. */
    private List<TableId> affected(Collection<TableMetadata> tables) {
        return tables.stream()
                .filter(table -> !table.gcGrace().isZero() && table.gcGrace().compareTo(absence) < 0)
                .map(table -> table.id().named())
                .toList();
    }

    private String describe(List<TableId> tables) {
        return "other hosts have run for " + Amounts.duration(absence)
                + " without this one, which exceeds gc_grace_seconds of " + tables
                + ", so rows that were deleted meanwhile may return. " + REMEDY;
    }
}
