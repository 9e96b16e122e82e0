package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Request;
import io.ringsim.operation.RequestForm;
import io.ringsim.plan.Change;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.Sequences;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code plan} subcommand for a {@link RequestForm}. Each field of the form becomes an option. */
@Command
public final class PlanFormCommand implements PlanOptions.ChangeFactory {

    private final RequestForm form;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NODE",
            description = "The node that the operation applies to.")
    private String nodeName = "";

    private PlanFormCommand(RequestForm form) {
        this.form = form;
    }

    static CommandSpec spec(RequestForm form) {
        var spec = CommandSpec.forAnnotatedObject(new PlanFormCommand(form));
        String ringFile = form.isRunByAnotherNode() ? "node-down.txt" : "two-datacenters.txt";
        var example = new StringBuilder("  ringsim plan " + form.name() + " --ring examples/rings/" + ringFile
                + " --free 2TiB --node 10.0.1.12");
        for (var field : fields(form)) {
            spec.addOption(option(field).required(field.isRequired()).build());
            if (field.isRequired()) {
                example.append(' ').append(field.option()).append(' ').append(field.example());
            }
        }
        spec.name(form.name());
        spec.usageMessage().description(form.description());
        spec.usageMessage().footer("", "Example:", example.toString());
        return spec;
    }

    /** Returns the form's fields except the keyspace, which {@link PlanOptions} provides for all plans. */
    private static List<RequestForm.Field> fields(RequestForm form) {
        return form.fields().stream()
                .filter(field -> field.kind() != RequestForm.Kind.KEYSPACE)
                .toList();
    }

    /** Returns a command-line option for a form field. */
    public static OptionSpec.Builder option(RequestForm.Field field) {
        var option = OptionSpec.builder(field.option()).description(toSentence(field.description()));
        return field.kind() == RequestForm.Kind.FLAG
                ? option.type(boolean.class).arity("0")
                : option.type(String.class).arity("1").paramLabel(field.kind().name());
    }

    private static String toSentence(String description) {
        return Character.toUpperCase(description.charAt(0)) + description.substring(1) + ".";
    }

    @Override
    public Change of(LoadedRing ring, Scenario base) {
        NodeId node = Arguments.read("--node", nodeName, NodeId::new);
        var existingOperation = base.findStep(form.name(), node)
                .map(Step::action)
                .filter(OperatorAction.Requested.class::isInstance)
                .map(OperatorAction.Requested.class::cast);
        var values = new TreeMap<String, String>();
        if (existingOperation.isPresent()) {
            values.putAll(FormValues.textsOf(existingOperation.get().request()));
        } else {
            PlanOptions.requireMember(ring, "--node", node);
        }
        Request request = addOptionsAndReadRequest(ring, node, values);
        var action = new OperatorAction.Requested(request, existingOperation.flatMap(OperatorAction.Requested::by));
        // A new operation can need preparation to have any effect: a rebuild needs replicas in the datacenter of its
        // node, and a cleanup needs tables with data to drop.
        var steps = new ArrayList<OperatorAction>();
        if (existingOperation.isEmpty() && request instanceof Rebuild rebuild) {
            steps.addAll(missingReplication(ring, base, rebuild));
        }
        steps.add(action);
        if (existingOperation.isEmpty() && request instanceof Cleanup) {
            var keyspaces = base.keyspaces().stream()
                    .map(keyspace -> keyspace.mapTables(table -> table.withNeedsCleanup(true)));
            return Change.operation(base.withKeyspaces(keyspaces.toList()), action);
        }
        boolean crossesDatacenters =
                request instanceof Rebuild && base.ring().datacenters().size() > 1;
        var assumed =
                crossesDatacenters && ring.imported().isPresent() ? Sequences.withAlteredSystemKeyspaces(base) : base;
        return steps.size() > 1
                ? Change.sequence(form.name(), assumed, steps)
                : PlanCommand.singleOperation(ring, assumed, action, request.deadNode());
    }

    /** Returns the replication changes without which a rebuild from another datacenter would stream nothing. */
    private static List<OperatorAction> missingReplication(LoadedRing ring, Scenario base, Rebuild rebuild) {
        String target = ring.view().location(rebuild.node()).datacenter();
        if (rebuild.fromDatacenter().isEmpty() || hasReplicasIn(ring, target)) {
            return List.of();
        }
        var topology = Change.settledTopology(base);
        return Sequences.replicate(
                topology,
                rebuild.fromDatacenter().get(),
                target,
                sourceFactor -> Math.min(sourceFactor, topology.nodesIn(target).size()));
    }

    private static boolean hasReplicasIn(LoadedRing ring, String datacenter) {
        return ring.keyspaces().stream()
                .anyMatch(keyspace -> keyspace.replication().replicationFactor(datacenter) > 0);
    }

    /**
     * Validates the options that the user gave, puts them into {@code values}, and returns the request that the
     * resulting values describe.
     */
    private Request addOptionsAndReadRequest(LoadedRing ring, NodeId node, SortedMap<String, String> values) {
        var keyspaces = ring.keyspaces().stream().map(Keyspace::name).toList();
        var formValues = new FormValues(ring.view().ring().partitioner(), ring.datacenters(), keyspaces);
        for (var field : fields(form)) {
            Object optionValue = spec.findOption(field.option()).getValue();
            if (optionValue != null) {
                var text = optionValue.toString();
                values.put(
                        field.name(), Arguments.read(field.option(), text, input -> formValues.validate(field, input)));
            }
        }
        return formValues.read(form, node, values);
    }
}
