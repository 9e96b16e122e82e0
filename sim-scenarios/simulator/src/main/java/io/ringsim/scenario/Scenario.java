package io.ringsim.scenario;

import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.setup.MembershipKind;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * A parsed and validated scenario: the ring, its data, the network and disk model, the timeline and the expectations.
 * Together with a seed it fully determines a run. All references are resolved and all defaults are filled in.
 *
 * @param description one line for {@code suite list}; may be empty
 * @param tags the labels by which {@code ringsim run} selects scenarios; they do not affect a run
 * @param membership the membership protocol that the nodes use
 * @param seed the seed to use if the command line specifies none
 * @param workloads the client workloads; their names differ
 * @param operations the settings for random operations, which are added to the timeline
 * @param faults the settings for random faults, which are generated after the operations
 * @param invariants the plug-ins that are checked in addition to the built-in invariants
 * @param metrics the plug-ins that are measured in addition to the built-in metrics
 * @param drawn the keys whose values the seed chooses; until it has, the scenario has placeholders for them
 * @param dense the share of the seeds that run a small, short form of the scenario, from 0 to 1; 0 once the seed has chosen
 * @param alternatives the profiles after the first, if the seed chooses among several; see {@link #withProfileFor}
 */
@Value.Builder
@CopyStyle
public record Scenario(
        String name,
        String description,
        List<String> tags,
        Profile profile,
        MembershipKind membership,
        long seed,
        RingSpec ring,
        List<KeyspaceSpec> keyspaces,
        Model model,
        List<Workload> workloads,
        List<Step> timeline,
        Optional<RandomSteps> operations,
        Optional<RandomSteps> faults,
        List<Expectation> expect,
        Limits limits,
        List<CustomInvariant> invariants,
        List<CustomMetric> metrics,
        List<String> drawn,
        double dense,
        List<Alternative> alternatives)
        implements WithScenario {
    /** A constant rather than the current time, so that runs are reproducible by default. */
    public static final long DEFAULT_SEED = 42;

    /** The time by which the timeout of a step's client exceeds the longest timeout of a coordinator. */
    private static final Duration CLIENT_TIMEOUT_MARGIN = Duration.ofSeconds(2);

    /** A further profile of a scenario, with the settings whose defaults depend on the profile. */
    public record Alternative(Profile profile, MembershipKind membership, Model model) {}

    public Scenario {
        tags = List.copyOf(tags);
        invariants = List.copyOf(invariants);
        metrics = List.copyOf(metrics);
        drawn = List.copyOf(drawn);
        alternatives = List.copyOf(alternatives);
        keyspaces = List.copyOf(keyspaces);
        workloads = List.copyOf(workloads);
        timeline = List.copyOf(timeline);
        expect = List.copyOf(expect);
    }

    /** Returns the profiles among which the seed chooses, in the order of the file. Most scenarios have one. */
    public List<Profile> profiles() {
        return Stream.concat(Stream.of(profile), alternatives.stream().map(Alternative::profile))
                .toList();
    }

    /** Returns the scenario with a single profile: the one whose index is the seed modulo the number of profiles. */
    public Scenario withProfileFor(long runSeed) {
        int index = Math.floorMod(runSeed, alternatives.size() + 1);
        return index == 0 ? withAlternatives(List.of()) : withAlternative(alternatives.get(index - 1));
    }

    private Scenario withAlternative(Alternative alternative) {
        return withProfile(alternative.profile())
                .withMembership(alternative.membership())
                .withModel(alternative.model());
    }

    /** Returns the scenario with the given model and only its first profile, because each profile has its own model. */
    @Override
    public Scenario withModel(Model other) {
        return WithScenario.super.withModel(other).withAlternatives(List.of());
    }

    /** Returns the scenario with these random operations and faults, which are generated from the seed. */
    public Scenario withRandomSteps(Optional<RandomSteps> newOperations, Optional<RandomSteps> newFaults) {
        return withOperations(newOperations).withFaults(newFaults);
    }

    /** Returns the processes of the initial nodes, and of the nodes that the timeline adds. */
    public Processes processes() {
        return new Processes(ring.hosting().nodesPerHost(), this::locations);
    }

    /**
     * Returns this scenario, for a use that starts from an existing ring.
     *
     * @throws BadInputException if the hosts have yet to found the ring
     */
    public Scenario requireRing() {
        if (ring.hosting().isFounding()) {
            throw BadInputException.in(
                    name,
                    "this command needs a ring, and with founding: true the ring is founded only during a run",
                    "remove founding from ring:");
        }
        return this;
    }

    /** Returns whether any size-only table has background traffic. */
    public boolean hasBackgroundTraffic() {
        return !KeyspaceSpec.trafficOf(keyspaces).isEmpty();
    }

    /** Returns the location of each initial member, and of each node that the timeline adds. */
    public Map<NodeId, Location> locations() {
        var locations = new LinkedHashMap<NodeId, Location>();
        ring.nodes().forEach(node -> locations.put(node.node(), node.location()));
        for (var step : timeline) {
            if (step.action() instanceof OperatorAction.Bootstrap joining) {
                locations.put(joining.node(), joining.location());
            } else if (step.action() instanceof OperatorAction.Replace replacing) {
                locations.put(replacing.node(), replacing.location());
            }
        }
        return locations;
    }

    /**
     * Returns the settings that a node can have during the run: the configured settings, and two results for each
     * {@code set} step. One result includes the earlier steps, and the other does not, because a restart undoes them.
     */
    public Stream<Tuning> tunings() {
        var tunings = new ArrayList<>(List.of(model.tuning()));
        for (var step : timeline) {
            if (step.action() instanceof SettingChange change) {
                Tuning previousTuning = tunings.get(tunings.size() - 1);
                tunings.add(change.applyTo(model.tuning()));
                tunings.add(change.applyTo(previousTuning));
            }
        }
        return tunings.stream();
    }

    /** Returns the timeout of the clients of steps, which exceeds all timeouts of a coordinator. */
    public Duration clientTimeout() {
        return tunings()
                .map(Tuning::requests)
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .plus(CLIENT_TIMEOUT_MARGIN);
    }

    /**
     * Returns this scenario, for a caller that is about to run it.
     *
     * @throws BadInputException if the scenario only describes a ring
     */
    public Scenario requireActivity(String file) {
        boolean hasSteps = !timeline.isEmpty() || operations.isPresent() || faults.isPresent();
        boolean hasActivity = hasSteps || !workloads.isEmpty() || ring.hosting().isFounding();
        if (!hasActivity && expect.isEmpty()) {
            throw BadInputException.in(
                    file,
                    "the scenario has no timeline, workload, faults or expectations, so there is nothing to run",
                    "add a timeline, or pass the file to ringsim plan, which needs none");
        }
        return this;
    }

    /** Returns the bootstrap actions of the timeline, in order. */
    public List<OperatorAction.Bootstrap> bootstraps() {
        return timeline.stream()
                .map(Step::action)
                .filter(OperatorAction.Bootstrap.class::isInstance)
                .map(OperatorAction.Bootstrap.class::cast)
                .toList();
    }

    /** Returns the initial nodes and the nodes that the timeline adds, in order of declaration. */
    public List<NodeId> nodes() {
        var nodes = new ArrayList<NodeId>();
        ring.nodes().forEach(node -> nodes.add(node.node()));
        for (var step : timeline) {
            if (step.action() instanceof OperatorAction.Bootstrap joining) {
                nodes.add(joining.node());
            } else if (step.action() instanceof OperatorAction.Replace replacing && !replacing.isSameNode()) {
                nodes.add(replacing.node());
            }
        }
        return nodes.stream().distinct().toList();
    }

    /**
     * Returns the first step that runs the given operation on the node.
     *
     * @param operation the name, as returned by {@link OperatorAction#name()}
     */
    public Optional<Step> findStep(String operation, NodeId node) {
        return timeline.stream()
                .filter(step -> step.action() instanceof OperatorAction action
                        && action.name().equals(operation))
                .filter(step -> step.node().equals(Optional.of(node)))
                .findFirst();
    }

    /** Returns the nodes that are down at time zero, such as the dead nodes of an imported ring. */
    public SortedSet<NodeId> initiallyDownNodes() {
        var downNodes = new TreeSet<NodeId>();
        for (var step : new StepOrder(timeline).withKnownTimes()) {
            if (!(step.start() instanceof Step.At at) || at.time().compareTo(Duration.ZERO) > 0) {
                continue;
            }
            if (step.action() instanceof Fault fault) {
                boolean restartsAtOnce = fault.restartAfter()
                        .filter(downtime -> at.time().plus(downtime).compareTo(Duration.ZERO) <= 0)
                        .isPresent();
                if (!restartsAtOnce) {
                    downNodes.addAll(fault.crashedNodes());
                }
                fault.restartedNodes().forEach(downNodes::remove);
            } else if (step.action() instanceof OperatorAction.Replace replace) {
                downNodes.remove(replace.node());
            }
        }
        return downNodes;
    }
}
