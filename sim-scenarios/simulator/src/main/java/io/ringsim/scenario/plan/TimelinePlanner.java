package io.ringsim.scenario.plan;

import io.ringsim.data.Amounts;
import io.ringsim.host.HostSettings.Tuning;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Drain;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.plan.ClusterState;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Planner;
import io.ringsim.plan.Speeds;
import io.ringsim.plan.TableSize;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.scenario.condition.HasStreamed;
import io.ringsim.scenario.condition.InState;
import io.ringsim.scenario.condition.Streams;
import io.ringsim.scenario.condition.UpOrDownMark;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.scenario.plan.TimelinePlan.Entry;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Walks through a timeline in estimated time. An operation is planned on the state at its start, is visible to
 * concurrent operations while it runs, and changes the state at its end.
 */
final class TimelinePlanner {
    /** The time until peers learn of an operation. Operations that start closer together do not see each other. */
    private static final Duration GOSSIP_DELAY = Duration.ofMillis(500);

    private final Scenario scenario;
    private final long seed;
    /** Simulated nodes of every profile need a majority for a schema change. Real Cassandra nodes do not. */
    private final boolean predictsSimulation;

    private final ScenarioRing ring;
    private final StepOrder order;
    private final Map<NodeId, Location> locations;
    private final Planner planner;
    private final NavigableMap<Duration, ArrayDeque<Runnable>> agenda = new TreeMap<>();
    private final Map<Integer, Entry> planned = new LinkedHashMap<>();
    private final SortedMap<Integer, Entry> running = new TreeMap<>();
    private final NavigableSet<Integer> awaitingSteps = new TreeSet<>();
    private final NavigableSet<Integer> awaitingConditions = new TreeSet<>();
    private final NavigableSet<Integer> awaitingRetry = new TreeSet<>();
    private final BitSet begun = new BitSet();
    private final BitSet finished = new BitSet();
    private final List<Integer> skipped = new ArrayList<>();
    private final Set<String> unplanned = new LinkedHashSet<>();
    private final Set<NodeId> hasStopped = new TreeSet<>();
    private final Map<NodeId, Tuning> changedTunings = new TreeMap<>();
    private final ArrayDeque<Entry> justEnded = new ArrayDeque<>();
    private ClusterState cluster;
    private Duration now = Duration.ZERO;

    TimelinePlanner(Scenario scenario, long seed, boolean predictsSimulation) {
        this.predictsSimulation = predictsSimulation;
        this.scenario = scenario.requireRing();
        this.seed = seed;
        // Cassandra's allocator runs at each step, so the ring need not predict its tokens.
        boolean allocates = scenario.model().plugins().usesCassandraAllocator(scenario.profile());
        ring = ScenarioRing.of(
                scenario.withTimeline(scenario.timeline().stream()
                        .filter(step -> !allocates
                                || (step.action() instanceof OperatorAction.Bootstrap joining
                                        && !joining.tokens().isEmpty()))
                        .toList()),
                seed);
        order = new StepOrder(scenario.timeline());
        locations = scenario.locations();
        planner = new Planner(
                ring.settings().operations(),
                this::storage,
                this::speeds,
                (from, to) -> scenario.model().links(from, to).bandwidth().bytesPerSecond());
        cluster = ClusterState.of(
                ring.design().ring(),
                ring.design().keyspaces(),
                ring.design().sizes().stream()
                        .map(table -> new TableSize(table.id(), table.bytes(), table.sstables(), table.compaction()))
                        .toList());
    }

    /** Returns the model of a node, with the settings that it has now. */
    private Model model(NodeId node) {
        return scenario.model()
                .of(node, locations.get(node))
                .withTuning(changedTunings.getOrDefault(node, scenario.model().tuning()));
    }

    private StorageSettings storage(NodeId node) {
        var model = model(node);
        return ScenarioRing.storage(ring.settings().tuned(model.tuning()).storage(), model);
    }

    private Speeds speeds(NodeId node) {
        var model = model(node);
        var limits = model.streaming().throughput();
        long perMebibyte = model.costs().perRewrittenMebibyte().toNanos();
        return new Speeds(
                new Speeds.Throttle(limits.outbound(), limits.interDc()),
                limits.entire().map(entire -> new Speeds.Throttle(entire.outbound(), entire.interDc())),
                model.network().bandwidth().bytesPerSecond(),
                perMebibyte == 0 ? 0 : (long) Math.ceil(1e9 * (1 << 20) / perMebibyte),
                model.costs().cores());
    }

    TimelinePlan plan(Predicate<Entry> isLast) {
        IntStream.range(0, scenario.timeline().size()).forEach(index -> {
            var start = step(index).start();
            if (start instanceof Step.At at) {
                after(at.time(), () -> start(index));
            } else {
                (start instanceof Step.When ? awaitingConditions : awaitingSteps).add(index);
            }
        });
        while (justEnded.stream().noneMatch(isLast)) {
            justEnded.clear();
            awaitingSteps.removeIf(this::release);
            awaitingConditions.removeIf(this::trigger);
            if (!advance()) {
                break;
            }
        }
        return new TimelinePlan(planner, List.copyOf(planned.values()), skipped, List.copyOf(unplanned), cluster);
    }

    /** Runs the next event. A condition that a plan cannot evaluate is assumed to hold once nothing else is due. */
    private boolean advance() {
        var due = agenda.firstEntry();
        if (due == null) {
            var waiting = Optional.ofNullable(awaitingConditions.pollFirst());
            waiting.ifPresent(index -> after(delayAfterCondition(index), () -> start(index)));
            return waiting.isPresent();
        }
        now = due.getKey();
        due.getValue().remove().run();
        if (due.getValue().isEmpty()) {
            agenda.remove(now);
        }
        return true;
    }

    private Step step(int index) {
        return scenario.timeline().get(index);
    }

    private void after(Duration delay, Runnable event) {
        agenda.computeIfAbsent(now.plus(delay), any -> new ArrayDeque<>()).add(event);
    }

    private boolean release(int index) {
        var start = (Step.Relative) step(index).start();
        boolean isDue = order.awaitedBy(index).orElseThrow().isIn(start instanceof Step.After ? finished : begun);
        if (isDue) {
            after(start.delay(), start.guard().isPresent() ? () -> awaitingConditions.add(index) : () -> start(index));
        }
        return isDue;
    }

    private boolean trigger(int index) {
        var delay = timeUntil(step(index).start());
        delay.ifPresent(time -> after(time.plus(delayAfterCondition(index)), () -> start(index)));
        return delay.isPresent();
    }

    private Duration delayAfterCondition(int index) {
        return step(index).start() instanceof Step.When when ? when.delay() : Duration.ZERO;
    }

    /** Returns the time until a step's condition holds, or empty if the current state does not lead to it. */
    private Optional<Duration> timeUntil(Step.Start start) {
        Condition condition = start.guard().orElseThrow();
        if (condition instanceof HasStreamed streamed) {
            return timeUntilStreamed(streamed.node(), streamed.fraction());
        }
        if (condition instanceof Streams streams) {
            return timeUntilStreamed(streams.node(), 0);
        }
        boolean holds = condition instanceof InState in
                ? isIn(in.node(), in.state())
                : condition instanceof UpOrDownMark mark
                        && hasStopped.contains(mark.node())
                        && cluster.topology().isUp(mark.node()) == mark.up();
        return holds ? Optional.of(Duration.ZERO) : Optional.empty();
    }

    private boolean isIn(NodeId node, NodeState state) {
        var view = cluster.view();
        return switch (state) {
            case JOINING -> view.joining().containsKey(node);
            case LEAVING -> view.leaving().contains(node);
            case MOVING -> view.moving().containsKey(node);
            case NORMAL ->
                view.ring().isMember(node)
                        && !view.leaving().contains(node)
                        && !view.moving().containsKey(node);
            case LEFT ->
                !view.knows(node)
                        && planned.values().stream()
                                .anyMatch(entry -> entry.plan().before().ring().isMember(node));
        };
    }

    private Optional<Duration> timeUntilStreamed(NodeId node, double fraction) {
        return running.values().stream()
                .filter(entry -> sessionsOf(entry, node).findAny().isPresent())
                .map(entry -> timeOf(entry, fraction).minus(now))
                .map(delay -> delay.isNegative() ? Duration.ZERO : delay)
                .findFirst();
    }

    private static Stream<Plan.PeerPlan> sessionsOf(Entry entry, NodeId node) {
        return entry.plan().peers().stream()
                .filter(peer -> peer.bytes() > 0
                        && (peer.from().equals(node) || peer.to().equals(node)));
    }

    /** Returns the time at which a fraction of an operation's streaming time has passed. */
    private static Duration timeOf(Entry entry, double fraction) {
        var estimate = entry.plan().estimate();
        return entry.start()
                .plus(estimate.waits())
                .plusMillis(Math.round(estimate.low().minus(estimate.waits()).toMillis() * fraction));
    }

    private void start(int index) {
        Step step = step(index);
        begun.set(index);
        if (step.ifPresent() && step.node().filter(cluster.view()::knows).isEmpty()) {
            skipped.add(index);
            finished.set(index);
        } else if (step.action() instanceof OperatorAction.DrainAndRestart restart) {
            Plan drain =
                    planner.plan(cluster, new Drain(restart.node()), List.of()).plan();
            planned.put(index, new Entry(index, now, drain.followedByDowntime(restart.downtime())));
            stop(index, drain.verdict().works() ? List.of(restart.node()) : List.of(), Optional.of(restart.downtime()));
        } else if (step.action() instanceof OperatorAction action) {
            begin(index, action);
        } else if (step.action() instanceof Fault fault) {
            if (fault.crashed().isEmpty() && fault.restarted().isEmpty()) {
                unplanned.add(fault.name());
            }
            fault.restarted().forEach(this::restart);
            stop(index, fault.crashed(), fault.restartAfter());
        } else if (step.action() instanceof SettingChange change) {
            (change.nodes().isEmpty() ? scenario.nodes() : change.nodes())
                    .stream()
                            .filter(node -> cluster.view().knows(node)
                                    && cluster.topology().isUp(node))
                            .forEach(node -> changedTunings.put(
                                    node, change.applyTo(model(node).tuning())));
            finished.set(index);
        } else {
            finished.set(index);
        }
    }

    private void stop(int index, List<NodeId> nodes, Optional<Duration> downtime) {
        for (NodeId node : nodes) {
            cluster = cluster.stopped(node);
            hasStopped.add(node);
            changedTunings.remove(node);
            List.copyOf(running.values()).stream()
                    .filter(entry -> needs(entry, node))
                    .forEach(entry -> interrupt(entry, node));
            downtime.ifPresent(time -> after(time, () -> restart(node)));
        }
        after(downtime.orElse(Duration.ZERO), () -> finished.set(index));
    }

    private void restart(NodeId node) {
        cluster = cluster.restarted(node);
        retry();
    }

    /** Returns whether the node runs the operation, or has a session of it that is still streaming. */
    private boolean needs(Entry entry, NodeId node) {
        Request request = entry.plan().operation();
        var sent = new TreeMap<NodeId, Long>();
        entry.plan().peers().forEach(peer -> sent.merge(peer.from(), peer.bytes(), Long::sum));
        return (request.node().equals(node) && !request.isRunByAnotherNode())
                || sessionsOf(entry, node)
                        .anyMatch(peer -> now.compareTo(timeOf(
                                        entry,
                                        (double) sent.getOrDefault(peer.from(), 0L) / Collections.max(sent.values())))
                                <= 0);
    }

    private void interrupt(Entry entry, NodeId node) {
        Plan plan = entry.plan();
        String effect = plan.operation() instanceof RemoveNode
                ? "the removal waits for it until nodetool removenode force is run"
                : "the operation needs it until streaming has finished";
        end(
                plan.verdict().works()
                        ? new Entry(
                                entry.index(),
                                entry.start(),
                                plan.failing(node + " goes down at " + Amounts.duration(now) + ", and " + effect))
                        : entry);
    }

    private void begin(int index, OperatorAction action) {
        if (action instanceof OperatorAction.ForceRemoval) {
            runningOn(action.node()).ifPresent(this::end);
        }
        Request request;
        try {
            request = request(resumed(action));
        } catch (CassandraTokenAllocator.Rejected rejected) {
            refuse(
                    index,
                    resumed(action).request(ring.joiners()).orElseThrow(),
                    rejected.getMessage()
                            + " Add a rack, set initial_token, or remove allocate_tokens_for_local_replication_factor");
            return;
        }
        var busy = runningOn(request.node());
        if (busy.isPresent()) {
            refuse(
                    index,
                    request,
                    request.node() + " is already running "
                            + busy.get().plan().operation().nodetoolName());
            return;
        }
        if ((action instanceof OperatorAction.Bootstrap || action instanceof OperatorAction.Replace)
                && !hasLiveSeed()) {
            var reason = "Unable to contact any seeds! The first nodes, "
                    + ring.design().seeds()
                    + ", are assumed to be the seeds, and all are down or have left. Keep one seed up";
            end(new Entry(index, now, Plan.stopped(request, cluster.topology(), PlanVerdict.WILL_FAIL, reason)));
            return;
        }
        if (predictsSimulation && request instanceof Alter) {
            var minority = Planner.missingMajority(cluster.topology());
            if (minority.isPresent()) {
                refuse(
                        index,
                        request,
                        minority.get()
                                + ". This rule applies to simulations: Cassandra 5.0 would accept the statement");
                return;
            }
        }
        var transition = planner.plan(cluster, request, remainingStreams());
        var entry = new Entry(index, now, transition.plan());
        planned.put(index, entry);
        running.put(index, entry);
        after(GOSSIP_DELAY, () -> cluster = running.containsKey(index) ? cluster.during(entry.plan()) : cluster);
        after(entry.plan().estimate().low(), () -> {
            if (running.remove(index, entry)) {
                cluster = entry.plan().verdict().works()
                        ? transition.completion().apply(cluster)
                        : cluster.during(entry.plan());
                end(entry);
            }
        });
    }

    private boolean hasLiveSeed() {
        return ring.design().seeds().stream()
                .filter(cluster.topology().ring()::isMember)
                .anyMatch(cluster.topology()::isUp);
    }

    private Optional<Entry> runningOn(NodeId node) {
        return running.values().stream()
                .filter(entry -> entry.plan().operation().node().equals(node))
                .findFirst();
    }

    private void refuse(int index, Request request, String reason) {
        end(new Entry(index, now, Plan.stopped(request, cluster.topology(), PlanVerdict.REFUSED, reason)));
    }

    private List<Plan.PeerPlan> remainingStreams() {
        var streams = new ArrayList<Plan.PeerPlan>();
        for (var entry : running.values()) {
            double rest = (double) entry.end().minus(now).toMillis()
                    / Math.max(1, entry.plan().estimate().low().toMillis());
            entry.plan().peers().forEach(peer -> streams.add(peer.times(rest)));
        }
        return streams;
    }

    /** Returns the action that a resume repeats, or any other action itself. */
    private OperatorAction resumed(OperatorAction action) {
        if (!(action instanceof OperatorAction.Resume)) {
            return action;
        }
        var resumable = IntStream.range(0, scenario.timeline().size())
                .filter(index -> OperatorAction.Resume.RESUMABLE.stream()
                        .anyMatch(name -> OperatorAction.matches(step(index), name, action.node())))
                .reduce((earlier, later) -> begun.get(later) ? later : earlier);
        return (OperatorAction) step(resumable.orElseThrow()).action();
    }

    private Request request(OperatorAction action) {
        if (action instanceof OperatorAction.ForceRemoval) {
            return new Assassinate(action.node());
        }
        var tokens = new TreeMap<NodeId, List<Token>>();
        if (action instanceof OperatorAction.Bootstrap joining) {
            tokens.put(joining.node(), tokens(joining));
        }
        return action.request(tokens).orElseThrow();
    }

    private List<Token> tokens(OperatorAction.Bootstrap joining) {
        var allocator = scenario.model()
                .plugins()
                .newTokenAllocator(scenario.profile(), cluster.topology().keyspaces());
        if (!joining.tokens().isEmpty() || !(allocator instanceof CassandraTokenAllocator cassandra)) {
            return ring.joiners().getOrDefault(joining.node(), joining.tokens());
        }
        // Nodes that join concurrently must get distinct tokens, and a second attempt keeps those of the first.
        var claimed = cluster;
        for (var entry : running.values()) {
            claimed = claimed.during(entry.plan());
        }
        var view = claimed.view();
        TokenRing known = view.ring();
        for (var other : view.joining().entrySet()) {
            if (!view.replacing().containsKey(other.getKey())) {
                known = known.with(other.getKey(), view.location(other.getKey()), other.getValue());
            }
        }
        return known.isMember(joining.node())
                ? known.tokensOf(joining.node())
                : cassandra.allocate(
                        known,
                        joining.location(),
                        joining.numTokens(),
                        Randomness.of(seed).fork("tokens " + joining.node()));
    }

    private void end(Entry entry) {
        running.remove(entry.index());
        planned.put(entry.index(), entry);
        boolean works = entry.plan().verdict().works();
        if (!works && step(entry.index()).retry().isPresent()) {
            awaitingRetry.add(entry.index());
            return;
        }
        finished.set(entry.index());
        justEnded.add(entry);
        if (works) {
            retry();
        }
    }

    /** Plans failed steps again. Called when the cluster has changed, because only then can their outcome differ. */
    private void retry() {
        awaitingRetry.forEach(index -> after(step(index).retry().orElseThrow(), () -> {
            planned.remove(index);
            start(index);
        }));
        awaitingRetry.clear();
    }
}
