package io.ringsim.file;

import io.ringsim.input.Units;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.process.NodeOptions;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.StartKeys;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.yaml.Keys;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the action of a step that adds no node: an operation, a fault or a client step. */
final class ActionReader {
    private final ScenarioSymbols symbols;

    ActionReader(ScenarioSymbols symbols) {
        this.symbols = symbols;
    }

    /** Returns the action, or reports an error and returns empty. */
    Optional<? extends Step.Action> read(Keys step) {
        List<String> actionKeys = step.presentKeys(List.of("do", "fault"));
        if (actionKeys.size() != 1) {
            symbols.problems()
                    .error(
                            step.place(),
                            actionKeys.isEmpty()
                                    ? "the step has neither do nor fault"
                                    : "the step has both do and fault",
                            actionKeys.isEmpty() ? "use do: bootstrap or fault: crash" : "split it into two steps");
            markAllKeysKnown(step);
            return Optional.empty();
        }

        for (String name : ClientStep.NAMES) {
            if (TimelineReader.hasValue(step, "do", name)) {
                return ClientStepReader.read(name, step, symbols);
            }
        }
        if (actionKeys.get(0).equals("fault")) {
            return readFault(step);
        }
        var name = step.text("do").orElse("");
        // Some faults are deliberate actions of an operator, and are therefore written with do: rather than fault:.
        if (Faults.keyOf(name).equals("do")) {
            if (step.has("retry")) {
                step.error("retry", "a " + name + " step cannot be retried", "remove retry");
            }
            return Faults.read(name, step, symbols);
        }
        return readOperation(step);
    }

    private Optional<? extends Fault> readFault(Keys step) {
        Optional<String> name = step.text("fault");
        var operation = name.flatMap(StepNames::operationFor);
        if (name.isPresent() && operation.isPresent()) {
            step.error(
                    "fault",
                    "fault '" + name.get() + "' is not known",
                    "use do: " + operation.get()
                            + (operation.get().equals("restart") ? ", or do: start for a node that is down" : ""));
            markAllKeysKnown(step);
            return Optional.empty();
        }
        return name.flatMap(kind -> Faults.read(kind, step, symbols));
    }

    private Optional<OperatorAction> readOperation(Keys step) {
        Optional<String> name = step.text("do");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        if (TimelineReader.runsOperation(step, OperationKind.RESTART) || TimelineReader.isRollingRestart(step)) {
            var downtime = step.read("down", Units::time).orElse(OperatorAction.DrainAndRestart.DEFAULT_DOWNTIME);
            return readNode(step).map(node -> new OperatorAction.DrainAndRestart(node, downtime));
        }
        if (!OperatorAction.NAMES.contains(name.get())) {
            step.error("do", "operation '" + name.get() + "' is not known", StepNames.operationRemedy(name.get()));
            markAllKeysKnown(step);
            return Optional.empty();
        }
        if (TimelineReader.runsOperation(step, OperationKind.JOIN)) {
            return readNode(step).map(OperatorAction.JoinRing::new);
        }
        var form = RequestForms.findByName(name.get());
        return form.isPresent() ? readRequest(step, form.get()) : readResume(step);
    }

    /** Reads {@code do: resume}, which resumes a failed bootstrap, replacement or decommission. */
    private Optional<OperatorAction> readResume(Keys step) {
        var reset = StartKeys.read(NodeOptions.Option.RESET_BOOTSTRAP_PROGRESS, step, symbols);
        return readNode(step).map(node -> new OperatorAction.Resume(node, reset));
    }

    /** Reads an operation and the fields that its form defines. */
    private Optional<OperatorAction> readRequest(Keys step, RequestForm form) {
        Optional<NodeId> coordinator = form.isRunByAnotherNode()
                ? step.value("by").flatMap(value -> symbols.resolveNode(value, "by"))
                : Optional.empty();
        Optional<NodeId> node = readNode(step);
        var formValues = new FormValues(
                symbols.ring().partitioner(),
                symbols.datacenterNames(),
                TimelineReader.runsOperation(step, OperationKind.ALTER)
                        ? symbols.alterableKeyspaces()
                        : symbols.keyspaceNames());

        var values = new TreeMap<String, String>();
        boolean isValid = true;
        for (var field : form.fields()) {
            if (field.isRequired()) {
                isValid &= step.require(field.name(), "use " + field.name() + ": " + field.example());
            }
            boolean isGiven = step.value(field.name()).isPresent();
            Optional<String> value = step.read(field.name(), text -> validateField(field, text, formValues));
            value.ifPresent(text -> values.put(field.name(), text));
            isValid &= !isGiven || value.isPresent();
        }
        return isValid
                ? node.map(id -> new OperatorAction.Requested(formValues.read(form, id, values), coordinator))
                : Optional.empty();
    }

    private String validateField(RequestForm.Field field, String text, FormValues formValues) {
        if (field.kind() == RequestForm.Kind.DATACENTER) {
            field.items(text).forEach(symbols::requireDatacenter);
        }
        return formValues.validate(field, text);
    }

    private Optional<NodeId> readNode(Keys step) {
        return step.require("node", "use node: n1")
                ? step.value("node").flatMap(value -> symbols.resolveNode(value, "node"))
                : Optional.empty();
    }

    /** Marks all keys as read, so that a step with an unknown action causes no further errors. */
    private static void markAllKeysKnown(Keys step) {
        step.forEach((key, value) -> {});
    }
}
