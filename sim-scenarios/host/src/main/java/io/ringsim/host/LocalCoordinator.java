package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlValue;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.host.GatewayMessage.Action;
import io.ringsim.host.GatewayMessage.Call;
import io.ringsim.host.GatewayMessage.Execute;
import io.ringsim.host.GatewayMessage.HostStatus;
import io.ringsim.host.GatewayMessage.Reply;
import io.ringsim.host.RingException.Kind;
import io.ringsim.host.follow.Following;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the requests of the {@link Ring} extension on one node of this host. Only its gateway calls it. */
final class LocalCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(Ring.class);
    private static final ThrottledLog BUG_LOG = new ThrottledLog(LOG::error);

    /** How long a new coordinator waits for peers that appear to be down, before it starts to serve requests. */
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(10);

    private static final int KEY_BYTES_MAX = 0xFFFF;

    private record Translation(Call call, CqlTable table, String statement) {}

    private final Map<Map.Entry<String, Action>, Translation> translations = new ConcurrentHashMap<>();
    private final HostSettings settings;
    private final Optional<String> persistenceKeyspace;
    private final ActorRef<Node.Command> actor;
    private final DirectSession session;
    private final Clock clock;
    private final Duration peerDeadline;
    private final boolean hasEphemeralVolume;
    private Node.State state;
    private Optional<String> notReady = Optional.empty();
    private boolean isServing;

    /**
     * Creates the coordinator.
     *
     * @param isServing whether it takes over from another node of the host, so that it need not wait for its peers
     */
    LocalCoordinator(ActorSystem<?> system, HostSettings settings, HostView.Member node, boolean isServing) {
        this.isServing = isServing;
        this.settings = settings;
        this.persistenceKeyspace = PersistenceStart.isSelected(system)
                ? Optional.of(system.settings().config().getString(PersistenceTable.ROOT + ".keyspace"))
                : Optional.empty();
        this.actor = node.actor();
        this.state = node.state();
        this.session = new DirectSession(
                system,
                actor,
                new CqlClusterInfo(settings.ring().cluster(), any -> Optional.empty()),
                settings.tuning().requests(),
                state);
        this.clock = Clock.of(system);
        this.hasEphemeralVolume =
                FollowKeys.read(system).filter(Following::isEphemeral).isPresent();
        this.peerDeadline = clock.now().plus(PEER_TIMEOUT);
    }

    ActorRef<Node.Command> actor() {
        return actor;
    }

    void update(HostView.Member node) {
        state = node.state();
        session.updateState(state);
        var readiness = new Readiness(state, state.knowledge().alive(state.node()), node.impaired());
        notReady = readiness.cutOffReason().or(this::tooFewNodesReason);
    }

    /** Returns whether the wait for the peers is over: either all are up, or {@link #PEER_TIMEOUT} has passed. */
    private boolean hasWaitedForPeers() {
        return downMembers().isEmpty() || clock.now().compareTo(peerDeadline) >= 0;
    }

    /** Starts to serve if the wait for the peers is over, and returns the resulting status. */
    HostStatus refreshStatus() {
        isServing = isServing || hasWaitedForPeers();
        return isServing
                ? new HostStatus(
                        settings.ring().cluster(),
                        settings.location().datacenter(),
                        /* isServing= */ true,
                        notReady,
                        members(),
                        downMembers())
                : HostStatus.notServing(state.node() + " is waiting for the state of " + downMembers());
    }

    private List<NodeId> members() {
        return state.knowledge().view().ring().nodes().stream().sorted().toList();
    }

    private List<NodeId> downMembers() {
        return members().stream()
                .filter(state.knowledge().alive(state.node()).negate())
                .toList();
    }

    /**
     * Returns why the ring is too small for the application's tables, even with all nodes up. Checks the keyspaces of the
     * configuration and of the persistence plugins, or all keyspaces if none is configured.
     */
    private Optional<String> tooFewNodesReason() {
        var configured =
                settings.ring().keyspaces().stream().map(Keyspace::name).toList();
        var ring = state.ring();
        for (var keyspace : state.knowledge().keyspaces()) {
            int quorum = ConsistencyLevel.QUORUM.required(keyspace.replication(), ring, "");
            int replicas =
                    keyspace.replication().replicas(ring, ring.tokens().get(0)).size();
            boolean isNeeded = configured.isEmpty()
                    || configured.contains(keyspace.name())
                    || persistenceKeyspace.equals(Optional.of(keyspace.name()));
            if (replicas < quorum && isNeeded) {
                return Optional.of("QUORUM in keyspace " + keyspace.name() + " needs " + quorum
                        + " replicas, but it has " + replicas + "; add nodes, or correct its replication "
                        + keyspace.replication().options() + ". This host is in datacenter "
                        + settings.location().datacenter());
            }
        }
        return Optional.empty();
    }

    /** Executes a request. The stage never fails. */
    CompletionStage<Reply> execute(Execute request) {
        if (!request.call().isRead() && isEphemeralMinority()) {
            return CompletableFuture.completedFuture(new GatewayMessage.Failed(
                    request.id(),
                    Kind.UNAVAILABLE,
                    state.node()
                            + " cannot reach a majority of the ring, and its volume is ephemeral; these nodes are down: "
                            + downMembers()));
        }
        return run(request.call(), request.parameters())
                .handle((page, failure) -> failure == null
                        ? new GatewayMessage.Succeeded(request.id(), page)
                        : toFailureReply(request.id(), failure));
    }

    /**
     * Returns whether this node has an ephemeral volume, and cannot reach a majority. Akka Cluster is about to down the
     * members of a minority, so a write that only such nodes acknowledge would be lost.
     */
    private boolean isEphemeralMinority() {
        return hasEphemeralVolume
                && state.record()
                        .metadata()
                        .committed()
                        .filter(entry -> !entry.hasMajority(state.knowledge().alive(state.node())))
                        .isPresent();
    }

    private CompletionStage<DirectSession.Page> run(Call call, DirectSession.Parameters parameters) {
        if (call.action() == Action.CQL) {
            return session.execute(call.text(), parameters);
        }
        return session.table(Ring.tableId(call.text())).thenCompose(definition -> {
            var table = definition.orElseThrow(() -> CqlError.invalid("table " + call.text()
                    + " does not exist; create it with CREATE TABLE, or list it in ringsim.host.keyspaces"));
            var statement = statementOf(call, table); // also validates the table and the codecs of a GET_TIMESTAMP
            return call.action() == Action.GET_TIMESTAMP
                    ? readTimestamp(table, parameters)
                    : session.execute(statement, parameters);
        });
    }

    /** Repeats the last translation of the call's action and table, unless the call or the table has changed. */
    private String statementOf(Call call, CqlTable table) {
        var key = Map.entry(call.text(), call.action());
        var last = translations.get(key);
        if (last == null || !last.call().equals(call) || !last.table().equals(table)) {
            last = new Translation(call, table, toCql(call, table));
            translations.put(key, last);
        }
        return last.statement();
    }

    private CompletionStage<DirectSession.Page> readTimestamp(CqlTable table, DirectSession.Parameters parameters) {
        var key = parameters.values().get(0).serialize(SimpleType.BLOB).orElseThrow();
        CqlError.check(!key.isEmpty(), "Key may not be empty");
        CqlError.check(
                key.size() <= KEY_BYTES_MAX,
                "Key length of " + key.size() + " is longer than maximum of " + KEY_BYTES_MAX);
        return session.latestTimestamp(table.id(), key, parameters.level())
                .thenApply(micros -> new DirectSession.Page(
                        List.of("timestamp"), List.of(List.of(CqlValue.of(micros))), Optional.empty(), List.of()));
    }

    private static void checkCodec(CqlTable table, Column column, List<SimpleType> codecTypes) {
        if (!codecTypes.isEmpty() && codecTypes.stream().noneMatch(type -> type == column.type())) {
            throw CqlError.invalid("the column " + column.name() + " of " + table + " has the type " + column.type()
                    + ", but its codec is for " + codecTypes + "; use another codec, or Ring.execute");
        }
    }

    /**
     * Translates a request of a {@link Table} into a CQL statement, after checking that the table's layout and the
     * codecs fit. Throws a {@link CqlError} if they do not.
     *
     * <p>A table from {@code ringsim.host.keyspaces} has an extra clustering column of type blob. The value of a key is
     * stored in the row whose clustering column is 0x00.
     */
    private static String toCql(Call call, CqlTable table) {
        var values = table.columns(Column.Kind.REGULAR);
        var entryColumn = table.clustering().stream()
                .filter(column -> column.type() == SimpleType.BLOB)
                .findFirst();
        int keyColumns = entryColumn.isPresent() ? 2 : 1;
        boolean hasOneKeyAndValue = values.size() == 1 && table.columns().size() == keyColumns + 1;
        boolean hasNativeTypes = table.columns().stream().allMatch(column -> column.type() instanceof SimpleType);
        if (!hasOneKeyAndValue || !hasNativeTypes) {
            throw CqlError.invalid(
                    table
                            + " does not consist of one key column and one value column of native types; use Ring.execute for it");
        }
        checkCodec(table, table.partitionKey().get(0), call.keyTypes());
        checkCodec(table, values.get(0), call.valueTypes());
        var key = CqlName.quoteIfNeeded(table.partitionKey().get(0).name());
        var value = CqlName.quoteIfNeeded(values.get(0).name());
        var entryFilter = entryColumn.map(column -> CqlName.quoteIfNeeded(column.name()) + " = 0x00");
        var where = " WHERE " + key + " = ?" + entryFilter.map(" AND "::concat).orElse("");
        var update = "UPDATE " + table + (call.ttl() == 0 ? "" : " USING TTL " + call.ttl()) + " SET " + value + " = ?"
                + where;
        return switch (call.action()) {
            case PUT -> update;
            case PUT_IF -> update + " IF " + value + " = ?";
            case GET, GET_TIMESTAMP -> "SELECT " + value + " FROM " + table + where;
            case DELETE -> "DELETE FROM " + table + where;
            case SCAN ->
                "SELECT " + key + ", " + value + " FROM " + table
                        + entryFilter
                                .map(filter -> " WHERE " + filter + " ALLOW FILTERING")
                                .orElse("");
            case CQL -> throw new IllegalArgumentException("a statement names no table");
        };
    }

    private static Reply toFailureReply(long id, Throwable thrown) {
        var cause = RingException.unwrap(thrown);
        if (cause instanceof CqlError error) {
            return error.response().code == ErrorCode.IS_BOOTSTRAPPING
                    ? new GatewayMessage.Abandoned(id, /* started= */ false) // the node has just left the ring
                    : new GatewayMessage.Failed(id, kindOf(error.response().code), error.response().message);
        } else if (cause instanceof TimeoutException) { // a running node always replies
            return new GatewayMessage.Abandoned(id, /* started= */ true);
        }
        BUG_LOG.warn("Unexpected exception during request; this is a bug in RingSim", line -> LOG.error(line, cause));
        return new GatewayMessage.Failed(id, Kind.FAILED, cause.toString());
    }

    private static Kind kindOf(int code) {
        return switch (code) {
            case ErrorCode.UNAVAILABLE, ErrorCode.OVERLOADED -> Kind.UNAVAILABLE;
            case ErrorCode.READ_TIMEOUT, ErrorCode.WRITE_TIMEOUT -> Kind.TIMEOUT;
            case ErrorCode.INVALID,
                    ErrorCode.SYNTAX_ERROR,
                    ErrorCode.CONFIG_ERROR,
                    ErrorCode.ALREADY_EXISTS,
                    ErrorCode.UNAUTHORIZED -> Kind.INVALID;
            default -> Kind.FAILED;
        };
    }
}
