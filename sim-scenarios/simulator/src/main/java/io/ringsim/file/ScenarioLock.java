package io.ringsim.file;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Resolves a scenario for one seed: the randomly generated tokens, operations and faults become explicit in the
 * scenario.
 */
public final class ScenarioLock {
    private ScenarioLock() {}

    /** Returns the resolved scenario. It lists all tokens that are known before the run. */
    public static Scenario resolve(Scenario template, long seed) {
        return resolve(template, seed, nodes -> {});
    }

    private static Scenario resolve(Scenario template, long seed, IntConsumer progress) {
        Scenario scenario = ScenarioGenerator.generate(template, seed);
        ScenarioRing ring = ScenarioRing.of(scenario, seed, progress);
        Map<NodeId, List<Token>> tokensByMember = ring.design().members().stream()
                .collect(Collectors.toMap(member -> member.node(), member -> member.tokens()));
        var lockedRing = scenario.ring().mapNodes(scenario.ring().partitioner(), node -> {
            var tokens = tokensByMember.getOrDefault(node.node(), List.of());
            return new RingSpec.Node(node.node(), node.location(), tokens.size(), tokens);
        });
        var timeline = scenario.timeline().stream()
                .map(step -> step.with(withLockedTokens(step.action(), ring.configuredTokens(scenario))))
                .toList();
        return scenario.withSeed(seed).withRing(lockedRing).withTimeline(timeline);
    }

    private static Step.Action withLockedTokens(Step.Action action, SortedMap<NodeId, List<Token>> assignedTokens) {
        if (!(action instanceof OperatorAction.Bootstrap bootstrap)) {
            return action;
        }
        List<Token> tokens = assignedTokens.getOrDefault(bootstrap.node(), bootstrap.tokens());
        if (tokens.isEmpty()) {
            return action; // the tokens depend on the ring at the time of the join, which the seed determines too
        }
        return new OperatorAction.Bootstrap(
                bootstrap.node(), bootstrap.location(), tokens.size(), tokens, bootstrap.streams());
    }

    /** Returns the resolved scenario as YAML. */
    public static String text(Scenario scenario, long seed) {
        return ScenarioWriter.write(resolve(scenario, seed));
    }

    /** Returns the YAML, and reports the progress of the token allocation. If that is cancelled, no tokens are listed. */
    public static String text(Scenario scenario, long seed, IntConsumer progress) {
        try {
            return ScenarioWriter.write(resolve(scenario, seed, progress));
        } catch (CancellationException cancelled) {
            return ScenarioWriter.write(
                    ScenarioGenerator.generate(scenario, seed).withSeed(seed));
        }
    }
}
