package io.ringsim.cql.system;

import io.ringsim.client.TracedRequest;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Generates the rows of {@code system_traces.sessions} and {@code system_traces.events} from recently traced requests.
 */
final class TraceTables {
    private static final int UUID_TICKS_PER_MICRO = 10;

    private final CqlClusterInfo clusterInfo;
    private final List<TracedRequest> requests;

    TraceTables(CqlClusterInfo clusterInfo, List<TracedRequest> requests) {
        this.clusterInfo = clusterInfo;
        this.requests = requests;
    }

    void fill(String table, VirtualTableBuilder rows) {
        for (var request : requests) {
            if (table.equals("sessions")) {
                rows.add(sessionRow(request));
            } else {
                addEvents(request, rows);
            }
        }
    }

    private Map<String, Object> sessionRow(TracedRequest request) {
        var row = new TreeMap<String, Object>();
        row.put("session_id", request.session());
        row.put("client", request.client());
        row.put("command", "QUERY");
        putAddress(row, "coordinator", "coordinator_port", request.coordinator());
        row.put("duration", request.duration());
        var parameters = new TreeMap<String, String>();
        request.parameters().forEach(parameter -> parameters.put(parameter.name(), parameter.value()));
        parameters.remove(TracedRequest.Parameter.OWNER);
        row.put("parameters", parameters);
        row.put("request", request.request());
        row.put("started_at", Bytes.ofLong(request.started() / 1_000));
        return row;
    }

    /**
     * Adds the events of a trace. An event's id is a time UUID of its timestamp, incremented where necessary to keep
     * the ids unique.
     */
    private void addEvents(TracedRequest request, VirtualTableBuilder rows) {
        long lastTicks = 0;
        for (var step : request.steps()) {
            lastTicks = Math.max(lastTicks + 1, step.micros() * UUID_TICKS_PER_MICRO);
            var row = new TreeMap<String, Object>();
            row.put("session_id", request.session());
            row.put("event_id", ValueText.ofTimeUuid(lastTicks, Long.MIN_VALUE));
            row.put("activity", step.activity());
            putAddress(row, "source", "source_port", step.node());
            row.put("source_elapsed", step.elapsed());
            row.put("thread", step.thread());
            rows.add(row);
        }
    }

    /**
     * Sets the address and port columns for a node. Nodes may share an IP address, so the native port is used to
     * distinguish them.
     */
    private void putAddress(Map<String, Object> row, String addressColumn, String portColumn, NodeId node) {
        clusterInfo.addresses().apply(node).ifPresent(socket -> {
            row.put(addressColumn, socket.getAddress().getHostAddress());
            row.put(portColumn, socket.getPort());
        });
    }
}
