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
 * The tables whose {@code gc_grace_seconds} a node has exceeded while the ring ran without its host. Other replicas may have
 * purged tombstones that the node never received, so its rows can undo deletions. The list is saved beside the node's data, and
 * ends with that data or when an operator accepts the node. Only {@link #withheld} is thread-safe.
 */
final class LongAbsence {
    static final String KEY = "long-absence";

    enum Policy {
        WITHHOLD,
        REFUSE,
        WARN
    }

    private static final String FILE = "past-gc-grace";
    private static final Logger LOG = LoggerFactory.getLogger(RingHost.class);

    /** Peers repeat their reports until the host serves. A report after this pause belongs to another absence. */
    private static final Duration REPORT_PAUSE = Duration.ofSeconds(20);

    private final NodeId node;
    private final HostDisks disks;
    private final FoundingNodes records;
    private final Policy policy;
    private final Clock clock;
    private final SortedSet<TableId> warned = new TreeSet<>();
    private volatile List<TableId> exceeded = List.of();
    private boolean isSaved = true;

    /** The tables that the node had before its absence. It has no old rows of the others. */
    private List<TableId> earlierTables = List.of();

    private Absent absence = Absent.NONE;
    private Duration reportsEnd = Duration.ZERO;

    LongAbsence(NodeId node, HostDisks disks, FoundingNodes records, ActorSystem<?> system) {
        var config = system.settings().config();
        this.node = node;
        this.disks = disks;
        this.records = records;
        this.clock = Clock.of(system);
        // The actor system of a test ring has no keys of a host.
        this.policy = config.hasPath(HostKeys.ROOT) ? policy(config.getConfig(HostKeys.ROOT)) : Policy.WITHHOLD;
    }

    /** Reads {@value #KEY} from the keys of {@code ringsim.host}. */
    static Policy policy(Config keys) {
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
            var tables = load();
            if (clock.now().compareTo(reportsEnd) >= 0) {
                earlierTables = tables.stream().map(TableMetadata::id).toList();
            }
            reportsEnd = clock.now().plus(REPORT_PAUSE);
            addExceeded(tables);
        } catch (IOException failed) {
            LOG.error("{} cannot check its tables after an absence; check its disk", node, failed);
        }
    }

    /** Follows the schema: a grace period may have been shortened during the absence, and a truncation removes the old rows. */
    void onState(Node.State state) {
        exceeded = exceeded.stream()
                .filter(table -> !state.schema().isObsolete(table))
                .toList();
        if (!absence.equals(Absent.NONE)) {
            addExceeded(state.schema().metadata());
        }
        var up = state.knowledge().up();
        if (state.mode() == Mode.NORMAL
                && !up.isEmpty()
                && Collections.disjoint(up, state.knowledge().otherSchema().keySet())) {
            absence = Absent.NONE;
        }
    }

    /** Loads the saved state. Throws if the node must not start. */
    void checkStart() throws IOException {
        var tables = load();
        if (tables.isEmpty()) {
            exceeded = List.of();
            earlierTables = List.of();
        }
        if (!isSaved) {
            save(exceeded);
        }
        if (policy == Policy.REFUSE && !exceeded.isEmpty()) {
            throw new IOException("its absence exceeds gc_grace_seconds of " + exceeded
                    + ". Replace or accept the node, or start it without these tables: set " + HostKeys.ROOT + "." + KEY
                    + " = withhold");
        }
    }

    /** Restores the saved list, and returns all tables that an absence can affect. */
    private List<TableMetadata> load() throws IOException {
        var tables = records.replicatedTables(node);
        var lines = file().read();
        add(records.savedTables(node).stream()
                .map(TableMetadata::id)
                .filter(table -> lines.contains(line(table)))
                .toList());
        return tables;
    }

    private void addExceeded(List<TableMetadata> tables) {
        if (add(pastGrace(tables, absence.withHalf()))) {
            isSaved = false;
            saveChanges();
        }
        var doubtful = pastGrace(tables, absence.time()).stream()
                .filter(table -> !exceeded.contains(table))
                .toList();
        if (warned.addAll(doubtful)) {
            LOG.warn(
                    "{}: a minority of the hosts has run for {} without this one, which exceeds gc_grace_seconds of {}."
                            + " Rows that were deleted there may return; repeat those deletions",
                    node,
                    Amounts.duration(absence.time()),
                    doubtful);
        }
    }

    /** A table without a grace period has given up that protection, and every restart would exceed it. */
    private List<TableId> pastGrace(List<TableMetadata> tables, Duration time) {
        return tables.stream()
                .filter(table -> !table.gcGrace().isZero() && table.gcGrace().compareTo(time) < 0)
                .map(TableMetadata::id)
                .filter(earlierTables::contains)
                .toList();
    }

    /** Returns whether one of the tables is new. */
    private boolean add(List<TableId> tables) {
        if (exceeded.containsAll(tables)) {
            return false;
        }
        exceeded = Stream.concat(exceeded.stream(), tables.stream())
                .distinct()
                .sorted()
                .toList();
        LOG.warn("{}: {}", node, problem().orElseThrow());
        return true;
    }

    /** Writes the list if it has grown. The host calls this method periodically, which repeats a failed write. */
    void saveChanges() {
        try {
            if (!isSaved) {
                save(exceeded);
            }
        } catch (IOException failed) {
            LOG.error(
                    "{} cannot save its long absence, which a restart would end; retrying: {}",
                    node,
                    failed.getMessage());
        }
    }

    /** Ends the state, so that the node serves and spreads all of its rows. */
    void accept() throws IOException {
        save(List.of());
        LOG.warn("{} was accepted with its rows of {}, so deleted rows may return; repair the node", node, exceeded);
        exceeded = List.of();
        earlierTables = List.of();
        absence = Absent.NONE;
    }

    private void save(List<TableId> tables) throws IOException {
        file().write(tables.stream().map(LongAbsence::line).toList());
        isSaved = true;
    }

    private LinesFile file() throws IOException {
        return new LinesFile(disks.of(node).disk(), FILE);
    }

    private static String line(TableId table) {
        return table.keyspace() + "." + table.uniqueName();
    }

    List<TableId> tables() {
        return exceeded;
    }

    List<TableId> withheld() {
        return policy == Policy.WARN ? List.of() : exceeded;
    }

    /** Returns the state and its remedies, or empty if no table is affected. */
    Optional<String> problem() {
        if (exceeded.isEmpty()) {
            return Optional.empty();
        }
        var consequence = policy == Policy.WARN ? ", so deleted rows may return" : ", so it withholds their rows";
        return Optional.of("its absence exceeds gc_grace_seconds of " + exceeded + consequence
                + ". If other replicas serve these tables, stop the host, empty its directories and replace its nodes."
                + " Otherwise, or to keep the rows including deleted ones,"
                + " use ringsim admin accept or RingNode.accept");
    }
}
