package io.ringsim.file;

import io.ringsim.input.Units;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Statement;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.yaml.InlineYaml;

/** Formats a step as an item of {@code timeline:}, in YAML flow style. */
public final class StepText {
    private final RingSpec ring;

    public StepText(RingSpec ring) {
        this.ring = ring;
    }

    public String of(Step step) {
        var yaml = new InlineYaml();
        step.name().ifPresent(name -> yaml.text("name", name));
        if (step.start() instanceof Step.At at) {
            yaml.put("at", Units.formatDuration(at.time()));
        } else if (step.start() instanceof Step.Relative relative) {
            yaml.text(relative instanceof Step.After ? "after" : "with", relative.step());
            if (!relative.delay().isZero()) {
                yaml.put("wait", Units.formatDuration(relative.delay()));
            }
        }
        if (step.start() instanceof Step.After after && !after.waitsForRing()) {
            yaml.put(StepSequence.WAIT_FOR_RING, "false");
        }
        step.start().guard().ifPresent(condition -> yaml.put("when", "\"" + condition.text() + "\""));
        if (step.start() instanceof Step.When when && !when.delay().isZero()) {
            yaml.put("wait", Units.formatDuration(when.delay()));
        }
        if (step.action() instanceof OperatorAction operation) {
            yaml.put("do", operation.name()).text("node", operation.node().value());
            operation.write(yaml, ring);
            step.retry().ifPresent(after -> yaml.put("retry", Units.formatDuration(after)));
        } else if (step.action() instanceof SettingChange change) {
            change.write(yaml.put("do", change.name()));
        } else if (step.action() instanceof ClientStep client) {
            client.write(yaml.put("do", client.name()));
        } else if (step.action() instanceof Statement statement) {
            statement.write(yaml.put("do", statement.name()));
            step.retry().ifPresent(after -> yaml.put("retry", Units.formatDuration(after)));
        } else {
            Faults.write((Fault) step.action(), yaml);
        }
        if (step.ifPresent()) {
            yaml.put("if_present", "true");
        }
        return yaml.toString();
    }
}
