package io.ringsim.run;

import static java.util.Map.entry;

import io.ringsim.input.Units;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.ClearSnapshot;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Move;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.SnapshotScope;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Translates the requests of a Java test into the actions of a scenario file. */
final class RequestSteps {
    private RequestSteps() {}

    /** Returns the action that sends a request to the given node, after the steps of the scenario. */
    static OperatorAction of(Request request, NodeId receiver, Scenario scenario) {
        var node = request.node();
        if (request.kind().has(Effect.JOINS)
                && request.kind().has(Effect.STREAMS_GAINED_RANGES)
                && scenario.step(request.name(), node).isPresent()) {
            return new OperatorAction.Resume(node, Optional.empty());
        }
        if (request instanceof Bootstrap join) {
            return new OperatorAction.Bootstrap(
                    node, join.location(), Math.max(1, join.tokens().size()), join.tokens(), true);
        }
        if (request instanceof Join join) {
            return new OperatorAction.Bootstrap(
                    node, join.location(), join.tokens().size(), join.tokens(), false);
        }
        if (request instanceof Replace replace) {
            return new OperatorAction.Replace(node, replace.replaced(), replace.location());
        }
        return new OperatorAction.Requested(
                request, values(request), Optional.of(receiver).filter(any -> request.isRunByAnotherNode()));
    }

    /** Returns the values of the request's form. */
    private static SortedMap<String, String> values(Request request) {
        List<Entry<String, String>> all = switch (request.kind()) {
            case DECOMMISSION -> List.of(entry("force", flag(((Decommission) request).force())));
            case UNSAFE_RECOVER -> List.of(entry("force", flag(((UnsafeRecover) request).force())));
            case MOVE -> List.of(entry("token", ((Move) request).token().toString()));
            case REBUILD -> values((Rebuild) request);
            case ALTER -> values((Alter) request);
            case REPAIR -> values(((Repair) request).options());
            case SNAPSHOT -> values(((TakeSnapshot) request).scope(), ((TakeSnapshot) request).ttl());
            case CLEAR_SNAPSHOT -> values(((ClearSnapshot) request).scope(), Duration.ZERO);
            case LOAD_SNAPSHOT -> values(((LoadSnapshot) request).scope(), Duration.ZERO);
            case REMOVE, ASSASSINATE, CLEANUP, FLUSH, DRAIN -> List.of();
            case BOOTSTRAP, JOIN, REPLACE, STREAM_RANGES ->
                throw new IllegalArgumentException(request.name() + " has no form");
        };
        var given = new TreeMap<String, String>();
        all.forEach(value -> given.put(value.getKey(), value.getValue()));
        given.values().removeIf(String::isEmpty);
        return given;
    }

    private static List<Entry<String, String>> values(Rebuild rebuild) {
        return List.of(
                entry("from", rebuild.fromDatacenter().orElse("")),
                entry("keyspace", rebuild.keyspace().orElse("")));
    }

    private static List<Entry<String, String>> values(Alter alter) {
        return List.of(
                entry("replication_factor", Integer.toString(alter.replicas())),
                entry("dc", alter.datacenter().orElse("")),
                entry("keyspace", alter.keyspace().orElse("")));
    }

    private static List<Entry<String, String>> values(SnapshotScope scope, Duration ttl) {
        return List.of(
                entry("tag", scope.name()),
                entry("keyspace", scope.keyspace().orElse("")),
                entry("table", scope.table().orElse("")),
                entry("ttl", ttl.isZero() ? "" : Units.formatDuration(ttl)));
    }

    private static List<Entry<String, String>> values(RepairOptions options) {
        return List.of(
                entry("keyspace", list(options.keyspaces())),
                entry("dc", list(options.datacenters())),
                entry("hosts", list(options.hosts())),
                entry("start_token", list(options.start())),
                entry("end_token", list(options.end())),
                entry("primary_range", flag(options.isPrimaryOnly())),
                entry("sequential", flag(options.parallelism() == RepairOptions.Parallelism.SEQUENTIAL)),
                entry("dc_parallel", flag(options.parallelism() == RepairOptions.Parallelism.DATACENTER_PARALLEL)),
                entry("preview", flag(options.isPreview())),
                entry("incremental", flag(options.isIncremental())));
    }

    private static String flag(boolean isSet) {
        return isSet ? "true" : "";
    }

    private static String list(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
