package io.ringsim.scenario;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.movement.SourcePolicies;
import io.ringsim.sim.TokenAllocation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The plug-ins that {@code model:} selects. An empty component stands for the default of the profile. */
public record ModelPlugins(
        Optional<ConfiguredPlugin<FailureDetector>> failureDetector,
        Optional<ConfiguredPlugin<TokenAllocator>> tokenAllocator,
        Optional<ConfiguredPlugin<StreamSourcePolicy>> streamSources) {
    public static final ModelPlugins NONE = new ModelPlugins(Optional.empty(), Optional.empty(), Optional.empty());

    /** Each membership has its own variant of phi accrual. */
    public static final PluginKind<FailureDetector> DETECTORS =
            new PluginKind<>("failure detector", FailureDetector.class, List.of(), List.of("phi-accrual"));

    public TokenAllocator newTokenAllocator() {
        return tokenAllocator.map(ConfiguredPlugin::get).orElse(TokenAllocation.RANDOM);
    }

    public StreamSourcePolicy newSourcePolicy() {
        return streamSources.map(ConfiguredPlugin::get).orElse(SourcePolicies.NEAREST);
    }

    /** Returns the silence that a detector declares, and throws if the checks cannot compute with it. */
    public static Duration maxSilence(ConfiguredPlugin<FailureDetector> detector) {
        var silence = detector.get().maxSilence();
        if (silence.isNegative() || silence.compareTo(Duration.ofDays(365)) > 0) {
            throw DETECTORS.invalidResult(
                    detector.name(), "returned " + silence + " from maxSilence; return 0 to 365 days");
        }
        return silence;
    }
}
