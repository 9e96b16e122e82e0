package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.cluster.ClusterFormation.Absent;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the tables for which a node was down longer than {@code gc_grace_seconds}. Other replicas may have purged
 * tombstones that the node never received, so its rows can undo deletions.
 *
 * <p>The list of tables is saved beside the node's data. It is cleared when that data is deleted, or when an operator
 * accepts the node. Only {@link #withheldTables} is thread-safe.
 */
final class LongAbsence {
    static final String KEY = "long-absence";

    /** The treatment of a node whose absence exceeds a grace period. */
    enum Policy {
        /** The node starts, but neither serves nor streams the rows of the affected tables. */
        WITHHOLD,
        /** The node does not start. */
        REFUSE,
        /** The node serves all rows, and logs a warning. */
        WARN
    }

    private static final String FILE = "past-gc-grace";
    private static final Logger LOG = LoggerFactory.getLogger(RingHost.class);

    /**
     * The gap after which a report counts as the start of a new absence. Peers repeat their reports of one absence
     * until the host serves requests.
     */
    private static final Duration REPORT_PAUSE = Duration.ofSeconds(20);

    private final NodeId node;
    private final HostDisks disks;
    private final FoundingNodes records;
    private final Policy policy;
    private final Clock clock;
    private final SortedSet<TableId> warnedTables = new TreeSet<>();
    private volatile List<TableId> exceededTables = List.of();
    private boolean isSaved = true;

    /** The tables that the node had before its absence. Only these tables can contain stale rows. */
    private List<TableId> earlierTables = List.of();

    /** The longest absence that a peer has reported, until the node has checked it against the current schema. */
    private Absent absence = Absent.NONE;

    /** The time from which a report belongs to a new absence; see {@link #REPORT_PAUSE}. */
    private Duration newAbsenceFrom = Duration.ZERO;

    LongAbsence(NodeId node, HostDisks disks, FoundingNodes records, ActorSystem<?> system) {
        var config = system.settings().config();
        this.node = node;
        this.disks = disks;
        this.records = records;
        this.clock = Clock.of(system);
        // The actor system of a test ring has no keys of a host.
        this.policy = config.hasPath(HostKeys.ROOT) ? readPolicy(config.getConfig(HostKeys.ROOT)) : Policy.WITHHOLD;
    }

    /** Reads {@value #KEY} from the keys of {@code ringsim.host}. */
    static Policy readPolicy(Config keys) {
        return switch (keys.getString(KEY)) {
            case "withhold" -> Policy.WITHHOLD;
            case "refuse" -> Policy.REFUSE;
            case "warn" -> Policy.WARN;
            default -> throw new IllegalArgumentException("'" + keys.getString(KEY) + "' is not a valid policy");
        };
    }

    /** Records the report of a peer. Saves the result at once, because the peer forgets the absence when this host serves. */
    void onAbsence(Absent report) {
        absence = absence.max(report);
        try {
            var tables = restoreAndListReplicatedTables();
            if (clock.now().compareTo(newAbsenceFrom) >= 0) {
                earlierTables = tables.stream().map(TableMetadata::id).toList();
            }
            newAbsenceFrom = clock.now().plus(REPORT_PAUSE);
            addExceeded(tables);
        } catch (IOException failed) {
            LOG.error("{} cannot check its tables after an absence; check its disk", node, failed);
        }
    }

    /**
     * Updates the list for the node's current schema, because a grace period may have been shortened during the
     * absence, and a truncation removes the stale rows. Forgets the reported absence once the node agrees on the schema
     * with its live peers.
     */
    void onState(Node.State state) {
        exceededTables = exceededTables.stream()
                .filter(table -> !state.schema().isObsolete(table))
                .toList();
        if (!absence.equals(Absent.NONE)) {
            addExceeded(state.schema().metadata());
        }
        var up = state.knowledge().up();
        boolean hasSchemaOfPeers = !up.isEmpty()
                && Collections.disjoint(up, state.knowledge().otherSchema().keySet());
        if (state.mode() == Mode.NORMAL && hasSchemaOfPeers) {
            absence = Absent.NONE;
        }
    }

    /** Loads the saved state. Throws if the node must not start. */
    void loadAndCheckStart() throws IOException {
        var tables = restoreAndListReplicatedTables();
        if (tables.isEmpty()) {
            exceededTables = List.of();
            earlierTables = List.of();
        }
        if (!isSaved) {
            save(exceededTables);
        }
        if (policy == Policy.REFUSE && !exceededTables.isEmpty()) {
            throw new IOException("its absence exceeds gc_grace_seconds of " + exceededTables
                    + ". Replace or accept the node, or start it without these tables: set " + HostKeys.ROOT + "." + KEY
                    + " = withhold");
        }
    }

    /** Restores the saved list, and returns all tables that an absence can affect. */
    private List<TableMetadata> restoreAndListReplicatedTables() throws IOException {
        var tables = records.replicatedTables(node);
        var lines = file().read();
        add(records.savedTables(node).stream()
                .map(TableMetadata::id)
                .filter(table -> lines.contains(toLine(table)))
                .toList());
        return tables;
    }

    /**
     * Adds and saves the tables whose grace period is shorter than the time that at least half of the hosts ran without
     * this one. Only logs a warning for a grace period that was exceeded while a minority was running.
     */
    private void addExceeded(List<TableMetadata> tables) {
        if (add(tablesPastGrace(tables, absence.withHalf()))) {
            isSaved = false;
            maybeSave();
        }
        var doubtfulTables = tablesPastGrace(tables, absence.time()).stream()
                .filter(table -> !exceededTables.contains(table))
                .toList();
        if (warnedTables.addAll(doubtfulTables)) {
            LOG.warn(
                    "{}: a minority of the hosts has run for {} without this one, which exceeds gc_grace_seconds of {}."
                            + " Rows that were deleted there may return; repeat those deletions",
                    node,
                    Amounts.duration(absence.time()),
                    doubtfulTables);
        }
    }

    /**
     * Returns the tables from before the absence whose grace period is shorter than the given time. Tables with a grace
     * period of zero are ignored, because every restart would exceed it.
     */
    private List<TableId> tablesPastGrace(List<TableMetadata> tables, Duration time) {
        return tables.stream()
                .filter(table -> !table.gcGrace().isZero() && table.gcGrace().compareTo(time) < 0)
                .map(TableMetadata::id)
                .filter(earlierTables::contains)
                .toList();
    }

    /** Adds tables to the list and logs a warning. Returns false if all were listed already. */
    private boolean add(List<TableId> tables) {
        if (exceededTables.containsAll(tables)) {
            return false;
        }
        exceededTables = Stream.concat(exceededTables.stream(), tables.stream())
                .distinct()
                .sorted()
                .toList();
        LOG.warn("{}: {}", node, problem().orElseThrow());
        return true;
    }

    /** Writes the list if it has grown. The host calls this method periodically, which repeats a failed write. */
    void maybeSave() {
        try {
            if (!isSaved) {
                save(exceededTables);
            }
        } catch (IOException failed) {
            LOG.error(
                    "{} cannot save its long absence, which a restart would end; retrying: {}",
                    node,
                    failed.getMessage());
        }
    }

    /** Clears the list, so that the node serves and streams all of its rows again. */
    void accept() throws IOException {
        save(List.of());
        LOG.warn(
                "{} was accepted with its rows of {}, so deleted rows may return; repair the node",
                node,
                exceededTables);
        exceededTables = List.of();
        earlierTables = List.of();
        absence = Absent.NONE;
    }

    private void save(List<TableId> tables) throws IOException {
        file().write(tables.stream().map(LongAbsence::toLine).toList());
        isSaved = true;
    }

    private LinesFile file() throws IOException {
        return new LinesFile(disks.of(node).disk(), FILE);
    }

    private static String toLine(TableId table) {
        return table.keyspace() + "." + table.uniqueName();
    }

    List<TableId> tables() {
        return exceededTables;
    }

    List<TableId> withheldTables() {
        return policy == Policy.WARN ? List.of() : exceededTables;
    }

    /** Describes the affected tables and the remedies for an operator, or returns empty if no table is affected. */
    Optional<String> problem() {
        if (exceededTables.isEmpty()) {
            return Optional.empty();
        }
        var consequence = policy == Policy.WARN ? ", so deleted rows may return" : ", so it withholds their rows";
        return Optional.of("its absence exceeds gc_grace_seconds of " + exceededTables + consequence
                + ". If other replicas serve these tables, stop the host, empty its directories and replace its nodes."
                + " Otherwise, or to keep the rows including deleted ones,"
                + " use ringsim admin accept or RingNode.accept");
    }
}
