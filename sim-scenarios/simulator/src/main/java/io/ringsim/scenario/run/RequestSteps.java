package io.ringsim.scenario.run;

import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.List;
import java.util.Map;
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
        if ((request instanceof Bootstrap || request instanceof Replace)
                && scenario.step(request.name(), node).isPresent()) {
            return new OperatorAction.Resume(node);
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

    private static SortedMap<String, String> values(Request request) {
        var values = new TreeMap<String, String>();
        if (request instanceof Decommission decommission) {
            flag(values, "force", decommission.force());
        } else if (request instanceof UnsafeRecover recover) {
            flag(values, "force", recover.force());
        } else if (request instanceof Move move) {
            values.put("token", move.token().toString());
        } else if (request instanceof Rebuild rebuild) {
            rebuild.fromDatacenter().ifPresent(name -> values.put("from", name));
            rebuild.keyspace().ifPresent(name -> values.put("keyspace", name));
        } else if (request instanceof Alter alter) {
            values.put("replication_factor", Integer.toString(alter.replicas()));
            alter.datacenter().ifPresent(name -> values.put("dc", name));
            alter.keyspace().ifPresent(name -> values.put("keyspace", name));
        } else if (request instanceof Repair repair) {
            var options = repair.options();
            list(values, "keyspace", options.keyspaces());
            list(values, "dc", options.datacenters());
            list(values, "hosts", options.hosts());
            list(values, "start_token", options.start());
            list(values, "end_token", options.end());
            flag(values, "primary_range", options.isPrimaryOnly());
            flag(values, "sequential", options.parallelism() == RepairOptions.Parallelism.SEQUENTIAL);
            flag(values, "dc_parallel", options.parallelism() == RepairOptions.Parallelism.DATACENTER_PARALLEL);
            flag(values, "preview", options.isPreview());
            flag(values, "incremental", options.isIncremental());
        }
        return values;
    }

    private static void flag(Map<String, String> values, String key, boolean isSet) {
        if (isSet) {
            values.put(key, "true");
        }
    }

    private static void list(Map<String, String> values, String key, List<?> items) {
        if (!items.isEmpty()) {
            values.put(key, items.stream().map(Object::toString).collect(Collectors.joining(",")));
        }
    }
}
