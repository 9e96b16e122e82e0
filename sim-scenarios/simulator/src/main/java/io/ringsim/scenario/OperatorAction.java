package io.ringsim.scenario;

import static io.ringsim.operation.OperationKind.BOOTSTRAP;
import static io.ringsim.operation.OperationKind.DECOMMISSION;
import static io.ringsim.operation.OperationKind.REPLACE;
import static io.ringsim.operation.OperationKind.RESTART;
import static io.ringsim.operation.OperationKind.RESUME;

import io.ringsim.input.Units;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.Join;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.process.NodeOptions;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A timeline action in which an operator requests an operation, such as a bootstrap or a repair. */
public sealed interface OperatorAction extends Step.Action {
    /** Returns the node that the operation applies to. */
    NodeId node();

    OperationKind kind();

    @Override
    default String name() {
        return kind().toString();
    }

    /** The names of all operations, as written in scenario files. */
    List<String> NAMES = Stream.concat(
                    Stream.of(BOOTSTRAP, REPLACE, RESUME, RESTART, OperationKind.START, OperationKind.JOIN)
                            .map(OperationKind::toString),
                    RequestForms.names().stream())
            .toList();

    /** Writes the YAML keys of this action, except {@code do:} and {@code node:}. */
    default void write(InlineYaml step, RingSpec ring) {}

    /** Returns whether the operation changes the members, their tokens, or the replication of a keyspace. */
    default boolean changesTopology() {
        if (this instanceof Requested requested) {
            return Stream.of(Effect.JOINS, Effect.LEAVES, Effect.REASSIGNS_RANGES)
                    .anyMatch(requested.request().kind()::has);
        }
        return !(this instanceof DrainAndRestart);
    }

    /** Returns whether the operation takes its dead node out of the ring. */
    default boolean evicts() {
        return kind().has(Effect.TARGETS_DEAD_NODE);
    }

    /** Returns whether the action forces the running removal. With the metadata log, it starts one if none is running. */
    default boolean isForcedRemoval() {
        return this instanceof Requested requested
                && requested.request() instanceof RemoveNode removal
                && removal.force();
    }

    /** Returns whether the operation puts its node into the given state, temporarily or permanently. */
    boolean leadsTo(NodeState state);

    @Override
    default Optional<String> findProblem(List<Step> timeline) {
        return Optional.empty();
    }

    /** Returns whether the operation ends the membership of the given node. */
    default boolean takesOut(NodeId member) {
        return this instanceof Replace replace
                ? replace.dead().equals(member)
                : node().equals(member) && leadsTo(NodeState.LEFT);
    }

    /** Returns whether a step bootstraps the node, or makes it a replacement. */
    static boolean anyStepJoins(List<Step> timeline, NodeId node) {
        return timeline.stream().anyMatch(step -> matches(step, BOOTSTRAP, node) || matches(step, REPLACE, node));
    }

    /** Returns the kinds of the operations among the steps. */
    static List<OperationKind> kindsOf(List<Step> steps) {
        return steps.stream()
                .map(Step::action)
                .filter(OperatorAction.class::isInstance)
                .map(action -> ((OperatorAction) action).kind())
                .toList();
    }

    /** Returns whether the step runs the operation that an expectation names. */
    static boolean matches(Step step, String name, NodeId node) {
        return OperationKind.findByName(name)
                .filter(kind -> matches(step, kind, node))
                .isPresent();
    }

    /** Returns whether the step runs an operation of the kind on the given node. */
    static boolean matches(Step step, OperationKind kind, NodeId node) {
        if (step.action() instanceof Fault fault) {
            return kind == OperationKind.START && fault.restartedNodes().contains(node);
        }
        return step.action() instanceof OperatorAction operation
                && operation.kind() == kind
                && operation.node().equals(node);
    }

    /**
     * Returns the request to send to the node, or empty if this action can continue an earlier request.
     *
     * @param joinerTokens the generated tokens of the bootstrapping nodes
     */
    Optional<Request> request(Map<NodeId, List<Token>> joinerTokens);

    /**
     * The bootstrap of a new node.
     *
     * @param tokens the node's tokens; if empty, {@code numTokens} tokens come from the token allocator
     */
    record Bootstrap(NodeId node, Location location, int numTokens, List<Token> tokens, NodeOptions options)
            implements OperatorAction {
        public Bootstrap {
            tokens = List.copyOf(tokens);
        }

        /** Creates the action with no other option than {@code auto_bootstrap}. */
        public Bootstrap(NodeId node, Location location, int numTokens, List<Token> tokens, boolean streams) {
            this(
                    node,
                    location,
                    numTokens,
                    tokens,
                    streams
                            ? NodeOptions.DEFAULTS
                            : NodeOptions.DEFAULTS.with(NodeOptions.Option.AUTO_BOOTSTRAP, false));
        }

        /** Returns whether the node streams its data before it joins. */
        public boolean streams() {
            return options.bootstraps();
        }

        @Override
        public OperationKind kind() {
            return BOOTSTRAP;
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            var joinTokens = joinerTokens.getOrDefault(node, tokens);
            return Optional.of(
                    streams()
                            ? new io.ringsim.operation.Bootstrap(node, location, joinTokens)
                            : new Join(node, location, joinTokens));
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            step.text("dc", location.datacenter()).text("rack", location.rack());
            if (!tokens.isEmpty()) {
                step.put("tokens", RingSpec.formatTokens(/* depth= */ 2, tokens));
            } else if (numTokens != ring.numTokensIn(location.datacenter())) {
                step.put("num_tokens", Integer.toString(numTokens));
            }
            StartKeys.write(options, step);
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return state == NodeState.JOINING;
        }
    }

    /** The bootstrap of a node under a name that it has had before. Its tokens are allocated only when it joins. */
    record Rejoin(Bootstrap join) implements OperatorAction {
        @Override
        public NodeId node() {
            return join.node();
        }

        @Override
        public OperationKind kind() {
            return BOOTSTRAP;
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return join.request(Collections.emptyMap());
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            join.write(step, ring);
        }

        @Override
        public NodeOptions options() {
            return join.options();
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return join.leadsTo(state);
        }

        @Override
        public Optional<String> findProblem(List<Step> timeline) {
            boolean isWiped = timeline.stream()
                    .anyMatch(step -> step.action() instanceof Fault fault && fault.erasesDiskOf(node()));
            boolean mayBeOutside = timeline.stream()
                    .anyMatch(step -> step.action() instanceof OperatorAction other
                            && !(other instanceof Rejoin)
                            && (other.takesOut(node()) || anyStepJoins(List.of(step), node())));
            return isWiped && mayBeOutside
                    ? Optional.empty()
                    : Optional.of(node()
                            + " is already a member, and can join again only after it has left and lost its disk");
        }
    }

    /** Ends the write survey of a node, like {@code nodetool join}. */
    record JoinRing(NodeId node) implements OperatorAction {
        @Override
        public OperationKind kind() {
            return OperationKind.JOIN;
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return Optional.empty();
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return false;
        }

        @Override
        public Optional<String> findProblem(List<Step> timeline) {
            boolean surveys = timeline.stream()
                    .filter(step -> step.node().equals(Optional.of(node)) || matches(step, OperationKind.START, node))
                    .anyMatch(step -> step.action().options().has(NodeOptions.Option.WRITE_SURVEY));
            return surveys
                    ? Optional.empty()
                    : Optional.of("join ends a write survey, but no step starts " + node + " with write_survey: true");
        }
    }

    /**
     * An operation defined by a {@link RequestForm}. The request goes to the node itself, or to another member if the
     * node is dead.
     *
     * @param by the member that coordinates an operation on a dead node; any member if empty
     */
    record Requested(Request request, Optional<NodeId> by) implements OperatorAction {
        public Requested(Request request) {
            this(request, Optional.empty());
        }

        @Override
        public NodeId node() {
            return request.node();
        }

        @Override
        public OperationKind kind() {
            return request.kind();
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return isForcedRemoval() ? Optional.empty() : Optional.of(request);
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            by.ifPresent(coordinator -> step.text("by", coordinator.value()));
            var form = RequestForms.findByName(name()).orElseThrow();
            var texts = FormValues.textsOf(request);
            for (var field : form.fields()) {
                var value = texts.get(field.name());
                boolean isUnquoted = field.kind() == RequestForm.Kind.FLAG || field.kind() == RequestForm.Kind.COUNT;
                if (value != null && isUnquoted) {
                    step.put(field.name(), value);
                } else if (value != null) {
                    step.text(field.name(), value);
                }
            }
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return request.statuses().stream().anyMatch(state::matches);
        }
    }

    /**
     * The replacement of a dead member, either by a new node or by the same node restarted with an empty disk.
     *
     * @param location the datacenter and rack of a new node
     * @param force whether the replacement continues without the replicas that are down
     */
    record Replace(NodeId node, NodeId dead, Location location, boolean force, NodeOptions options)
            implements OperatorAction {
        public Replace(NodeId node, NodeId dead, Location location, boolean force) {
            this(node, dead, location, force, NodeOptions.DEFAULTS);
        }

        public Replace(NodeId node, NodeId dead, Location location) {
            this(node, dead, location, /* force= */ false);
        }

        /** Returns whether the dead node is replaced under its own name. */
        public boolean isSameNode() {
            return node.equals(dead);
        }

        @Override
        public OperationKind kind() {
            return REPLACE;
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return Optional.of(new io.ringsim.operation.Replace(node, dead, location, force, List.of()));
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            step.text("dead", dead.value());
            boolean keepsLocation = ring.nodes().stream()
                    .anyMatch(member ->
                            member.node().equals(dead) && member.location().equals(location));
            if (!keepsLocation) {
                step.text("dc", location.datacenter()).text("rack", location.rack());
            }
            if (force) {
                step.put("force", "true");
            }
            StartKeys.write(options, step);
        }

        /** A node replaced under the same name never appears as JOINING, because its peers still treat it as a member. */
        @Override
        public boolean leadsTo(NodeState state) {
            return state == NodeState.JOINING && !isSameNode();
        }

        @Override
        public Optional<String> findProblem(List<Step> timeline) {
            return Fault.anyStepCrashes(timeline, dead)
                    ? Optional.empty()
                    : Optional.of("no step crashes " + dead + ", and only a dead node can be replaced");
        }
    }

    /**
     * Resumes a failed bootstrap, replacement or decommission.
     *
     * @param resetProgress if present, the joining node is restarted with this value of
     *     {@code cassandra.reset_bootstrap_progress}
     */
    record Resume(NodeId node, Optional<Boolean> resetProgress) implements OperatorAction {
        /** The operations that can be resumed after a failure. */
        public static final List<OperationKind> RESUMABLE = List.of(BOOTSTRAP, REPLACE, DECOMMISSION);

        @Override
        public OperationKind kind() {
            return RESUME;
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            resetProgress.ifPresent(reset -> step.put("reset_bootstrap_progress", reset.toString()));
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return Optional.empty();
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return false;
        }

        @Override
        public Optional<String> findProblem(List<Step> timeline) {
            if (resetProgress.isPresent() && !anyStepJoins(timeline, node)) {
                return Optional.of("reset_bootstrap_progress applies to a join, but no step joins " + node);
            }
            boolean hasResumable =
                    timeline.stream().anyMatch(step -> RESUMABLE.stream().anyMatch(kind -> matches(step, kind, node)));
            return hasResumable ? Optional.empty() : Optional.of("no step runs a resumable operation on " + node);
        }
    }

    /**
     * An orderly restart.
     *
     * @param downtime the time between the stop and the start of the process
     */
    record DrainAndRestart(NodeId node, Duration downtime) implements OperatorAction {
        public static final Duration DEFAULT_DOWNTIME = Duration.ofSeconds(10);

        @Override
        public OperationKind kind() {
            return RESTART;
        }

        @Override
        public Optional<Request> request(Map<NodeId, List<Token>> joinerTokens) {
            return Optional.empty();
        }

        @Override
        public void write(InlineYaml step, RingSpec ring) {
            step.put("down", Units.formatDuration(downtime));
        }

        @Override
        public boolean leadsTo(NodeState state) {
            return false;
        }
    }
}
