package io.ringsim.run;

import io.ringsim.check.AssertionCheck;
import io.ringsim.history.RunListener;
import io.ringsim.node.Launch;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.RunningRing;
import io.ringsim.process.StartOptions;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocators;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.Shortcut;
import io.ringsim.setup.TokenAllocation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/** Builds the initial ring of a scenario, and starts its nodes. Reports the progress of both to the run's listener. */
final class RingLauncher {
    private final Scenario scenario;
    private final long seed;
    private final RunListener listener;
    private final IntConsumer allocationProgress;
    private final ScenarioRing initialRing;

    /** Allocates the tokens of the initial members, which can take long in a large ring. */
    RingLauncher(Scenario scenario, long seed, RunListener listener) {
        this.scenario = scenario;
        this.seed = seed;
        this.listener = listener;
        this.allocationProgress = RunListener.SetUp.ALLOCATING_TOKENS.progressCallback(
                listener, scenario.ring().nodes().size());
        this.initialRing = ScenarioRing.of(scenario, seed, allocationProgress);
        listener.onAllocated(scenario, initialRing);
        initialRing.requireDataFits(scenario);
    }

    ScenarioRing initialRing() {
        return initialRing;
    }

    /** Starts the initial members in a new simulation. */
    RunningRing start(UnaryOperator<Subsystems> modifySubsystems, AssertionCheck assertions) {
        var startProgress = RunListener.SetUp.STARTING_NODES.progressCallback(
                listener, scenario.ring().nodes().size());
        var options = new StartOptions(
                initialRing.hostLayout(scenario), modifySubsystems, shortcuts(), nonVoters(), startProgress);
        return RunningRing.start(
                initialRing.design(),
                initialRing.settings(),
                SimulationSettings.defaults().seed(seed),
                options,
                emptyRing -> configure(emptyRing, assertions));
    }

    private Set<Shortcut> shortcuts() {
        var shortcuts = new TreeSet<>(scenario.model().shortcuts());
        scenario.expect().forEach(expectation -> shortcuts.removeIf(expectation::rulesOut));
        return shortcuts;
    }

    private Set<NodeId> nonVoters() {
        // With gossip, Cassandra can change its schema without a majority, for example to remove a dead datacenter.
        // Nodes that are down from the start must therefore not count as voters.
        boolean usesGossip = scenario.profile().operations().topologyProtocol() == TopologyProtocol.GOSSIP;
        return usesGossip ? scenario.initiallyDownNodes() : Collections.emptySet();
    }

    /** Configures the ring before its first node starts. */
    private void configure(RunningRing emptyRing, AssertionCheck assertions) {
        setTokenOrigins(emptyRing);
        initialRing.applyOverrides(scenario, emptyRing);
        if (!scenario.model().shortcuts().contains(Shortcut.SKIP_STEADY_UPDATES)) {
            emptyRing.limitIdleTick(Duration.ZERO);
        }
        if (BundlingRules.allowsBundles(scenario)) {
            emptyRing.disks().sized().bundles().enable();
        }
        assertions.observe(emptyRing);
        listener.beforeStart(emptyRing);
    }

    /**
     * Records how each node got its tokens. A lock file lists generated tokens as if they had been configured, so such
     * tokens are recognized by generating them again from the seed.
     */
    private void setTokenOrigins(RunningRing ring) {
        Launch.TokenOrigin generatedOrigin = originOfGeneratedTokens(scenario);
        var allocation =
                new TokenAllocation(TokenAllocators.RANDOM, scenario.ring().partitioner(), List.of(), seed);
        BiConsumer<NodeId, List<Token>> setOrigin = (node, tokens) -> {
            if (tokens.isEmpty()) {
                ring.newTokens().setOrigin(node, generatedOrigin);
            } else if (allocation.areRandom(node, tokens)) {
                ring.newTokens().setOrigin(node, Launch.TokenOrigin.RANDOM);
            }
        };

        scenario.ring().nodes().forEach(member -> setOrigin.accept(member.node(), member.tokens()));
        scenario.bootstraps().forEach(bootstrap -> setOrigin.accept(bootstrap.node(), bootstrap.tokens()));
        ScenarioRing.findLockedNodes(scenario, seed, allocationProgress)
                .forEach(node -> ring.newTokens().setOrigin(node, generatedOrigin));
    }

    /** Returns the origin of the tokens of a node for which the scenario lists none. */
    static Launch.TokenOrigin originOfGeneratedTokens(Scenario scenario) {
        var plugins = scenario.model().plugins();
        boolean isRandom = plugins.hasRandomTokens(scenario.profile())
                || (plugins.tokenAllocator().isEmpty()
                        && scenario.ring().partitioner().preservesOrder());
        return isRandom ? Launch.TokenOrigin.RANDOM : Launch.TokenOrigin.ALLOCATED;
    }
}
