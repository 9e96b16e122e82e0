package io.ringsim.cli.plan;

import io.ringsim.data.Amounts;
import io.ringsim.host.setting.Profile;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Location;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Lists what a plan assumes where its input is silent. Each assumption is one line of the plan's output. */
final class PlanAssumptions {
    private PlanAssumptions() {}

    /**
     * Returns the assumptions, in the order in which they are printed.
     *
     * @param loadOptions the values of {@code --load}
     */
    static List<String> of(LoadedRing loaded, Scenario planned, List<String> loadOptions) {
        var assumptions = new ArrayList<>(loaded.assumptions());
        boolean isImported = loaded.imported().isPresent();
        if (isImported && loadOptions.isEmpty() && loaded.loads().isEmpty()) {
            assumptions.add("no load is known, so all sizes are 0: use --status or --load");
        }
        assumptions.addAll(tableAssumptions(planned));
        boolean hasUnplacedClients = KeyspaceSpec.trafficOf(planned.keyspaces()).values().stream()
                .anyMatch(traffic -> traffic.datacenter().isEmpty());
        if (hasUnplacedClients && planned.ring().datacenters().size() > 1) {
            assumptions.add("clients are split evenly among the live datacenters that have replicas today"
                    + " (dc on a table of a scenario)");
        }
        if (loaded.scenario().isPresent()
                && omitsSteps(planned, loaded.scenario().get())) {
            assumptions.add(
                    "the scenario's state at time 0; to include its timeline, add the steps to it and run ringsim plan FILE");
        }
        if (isImported && !planned.hasBackgroundTraffic()) {
            assumptions.add("no client traffic (--reads, --writes)");
        }
        if (planned.hasBackgroundTraffic()) {
            assumptions.addAll(hardwareAssumptions(planned.model()));
        }
        if (tablesOf(planned).stream().anyMatch(KeyspaceSpec.Table::needsCleanup)) {
            assumptions.add(
                    "the ring's history is unknown, so cleanup rewrites every SSTable; it skips those with nothing to drop");
        }
        if (isImported
                && planned.keyspaces().size()
                        > loaded.keyspaces().size() + loaded.systemKeyspaces().size()) {
            assumptions.add("the system keyspaces have replicas in every datacenter; with SimpleStrategy, a rebuild"
                    + " from one datacenter fails, so alter them first (--with schema.cql)");
        }
        if (reusesRackNames(loaded, planned)) {
            assumptions.add(
                    "the new datacenter reuses rack names, so a rebuild prefers the sources of the same rack (--rack)");
        }
        if (loaded.profile() == Profile.RINGSIM) {
            assumptions.add("profile ringsim; the runbook shows the commands of Cassandra 4.1");
        }
        return assumptions;
    }

    private static List<String> hardwareAssumptions(Model model) {
        var costs = model.costs();
        String cpu = costs.request().median().isZero()
                ? "no"
                : Amounts.duration(costs.request().median()) + " of";
        return List.of(
                "hardware: " + costs.cores() + " cores, disk reads "
                        + format(model.disk().read()) + ", disk writes "
                        + format(model.disk().write()) + ", network "
                        + format(model.network().bandwidth()),
                "a request takes " + cpu + " CPU time (model.cpu.per_request), and reads "
                        + (costs.readBytes() == 0 ? "nothing" : Amounts.bytes(costs.readBytes()))
                        + " from disk (model.disk.read_size)");
    }

    private static String format(Rate rate) {
        return rate.isUnlimited() ? "without a limit" : "at " + Amounts.bytes(rate.bytesPerSecond()) + "/s";
    }

    private static List<String> tableAssumptions(Scenario scenario) {
        var assumptions = new LinkedHashSet<String>();
        for (var table : tablesOf(scenario)) {
            boolean hasListedSSTables = scenario.ring().nodes().stream()
                    .noneMatch(node -> table.filesOf(node.node()).sstables().isEmpty());
            if (table.dataPerNode() > 0 && !hasListedSSTables) {
                assumptions.add("the SSTables are " + table.shape().compaction().layoutDescription()
                        + ", estimated from the load");
            }
            boolean hasWrites = table.traffic().writes().peak() > 0;
            if (hasWrites && table.shape().ttl().isZero()) {
                assumptions.add("writes to a table without a default TTL never expire");
            }
            if (hasWrites && table.shape().compressionRatio() == 0) {
                assumptions.add("writes to a table without a compression ratio are not compressed");
            }
        }
        return List.copyOf(assumptions);
    }

    private static List<KeyspaceSpec.Table> tablesOf(Scenario scenario) {
        return scenario.keyspaces().stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .toList();
    }

    /** Returns whether the original scenario has a step that the planned scenario lacks. */
    private static boolean omitsSteps(Scenario planned, Scenario original) {
        var plannedLabels = planned.timeline().stream().map(Step::label).toList();
        return !original.timeline().stream().map(Step::label).allMatch(plannedLabels::contains);
    }

    /**
     * Returns whether a node joins a new datacenter with a rack name that an existing datacenter with several racks
     * also uses. This affects the sources of a rebuild, because Cassandra ranks remote nodes by their rack names,
     * regardless of the datacenter ({@code AbstractNetworkTopologySnitch#compareEndpoints}).
     */
    private static boolean reusesRackNames(LoadedRing loaded, Scenario planned) {
        var racks = loaded.locations().values().stream().distinct().toList();
        for (var step : planned.timeline()) {
            if (step.action() instanceof OperatorAction.Bootstrap join) {
                boolean joinsNewDatacenter =
                        !loaded.datacenters().contains(join.location().datacenter());
                if (joinsNewDatacenter && isOneOfSeveral(join.location().rack(), racks)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether any datacenter has both a rack of this name and a rack of another name. */
    private static boolean isOneOfSeveral(String rack, List<Location> racks) {
        return racks.stream()
                .anyMatch(
                        other -> !other.rack().equals(rack) && racks.contains(new Location(other.datacenter(), rack)));
    }
}
