package io.ringsim.scenario.fault;

import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Kills the processes of the given nodes at the same instant. Data that was not fsynced is lost. The nodes restart
 * after {@code restartAfter}, or by a {@link Restart} step.
 */
public record Crash(List<NodeId> nodes, Optional<Duration> restartAfter) implements Fault {
    static final String NAME = "crash";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY.requiredKey("node", "nodes").optionalKey("restart_after", "time"),
            Crash::read,
            Crash::generate,
            true);

    public Crash {
        nodes = List.copyOf(nodes);
    }

    public Crash(NodeId node, Optional<Duration> restartAfter) {
        this(List.of(node), restartAfter);
    }

    static Optional<Crash> read(FaultKeys step) {
        var restart = step.keys().read("restart_after", Units::time);
        return step.nodes().map(nodes -> new Crash(nodes, restart));
    }

    static Optional<Crash> generate(FaultDraw faultDraw) {
        var nodes = faultDraw.nodesToCrash();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Crash(nodes, faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        FaultKeys.writeNodes(step, "node", nodes);
        restartAfter.ifPresent(time -> step.put("restart_after", Units.formatDuration(time)));
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(nodes);
    }

    @Override
    public List<NodeId> crashed() {
        return nodes;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return Stream.concat(
                        FaultShrinker.shorter(restartAfter, time -> new Crash(nodes, time)).stream(),
                        FaultShrinker.without(nodes).stream().map(fewer -> new Crash(fewer, restartAfter)))
                .toList();
    }

    @Override
    public Impact impact() {
        return Impact.STOPPED;
    }

    @Override
    public String durationKey() {
        return "restart_after";
    }

    /** Records a separate fault for each node, because each can be restarted on its own. */
    @Override
    public void inject(FaultContext context) {
        var crashed = new ArrayList<SimulatedNode>();
        for (var id : nodes) {
            context.find(this, id).ifPresent(node -> {
                if (node.isRunning()) {
                    node.crash();
                    crashed.add(node);
                } else {
                    context.recordInstant(this, id + " was not running", Injection.NO_TARGET);
                }
            });
        }
        crashed.forEach(node -> context.recordStart(
                new Crash(node.id(), restartAfter), node.id().toString(), restartAfter, () -> start(node)));
    }

    static void start(SimulatedNode crashed) {
        if (!crashed.isRunning()) {
            crashed.restart();
        }
    }
}
