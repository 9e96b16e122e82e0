package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunListener;
import io.ringsim.host.LiveRing;
import io.ringsim.host.ObservedNode;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.server.StatusPage;
import io.ringsim.spi.Membership;
import io.ringsim.spi.StartupLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Shows a status page for one node of a stored run, at one virtual time. */
public final class StoredRunStatus implements RunListener, RingObserver {
    private record View(NodeId node, Duration at, LiveRing ring) {}

    private final StatusPage page;
    private final Optional<String> wanted;

    /** Empty for the end of the replay. */
    private final Optional<Duration> time;

    private final SortedMap<NodeId, ObservedNode> processes = new TreeMap<>();
    private boolean isCaptured;

    /** Returns the captured view, or throws the reason why there is none. The replay must not throw that reason. */
    private Supplier<View> result =
            failure("RUN", "the replay was abandoned before this time", "choose an earlier time with --at");

    private StoredRunStatus(StatusPage page, Optional<String> wanted, Optional<Duration> time) {
        this.page = page;
        this.wanted = wanted;
        this.time = time;
    }

    /**
     * Replays a run, prints the page, and returns the exit code.
     *
     * @param at the virtual time, as the user wrote it; empty for the end of the run
     * @param node the node whose view is shown; empty to choose one
     * @throws BadInputException if the time is after the end of the run, or the node is not running at that time
     */
    public static int show(
            Shell shell, StatusPage page, String run, Optional<String> at, Optional<String> node, Format format) {
        if (format.hasOnlyRows()) {
            throw BadInputException.in("--format", "this command supports only text and json", "use --format json");
        }
        var time = at.map(text -> Arguments.read("--at", text, Units::time));
        var stored = Replays.read(run);
        var scenario = ScenarioFiles.read(stored);
        var end = stored.result().virtualTime();
        if (time.filter(requested -> requested.compareTo(end) > 0).isPresent()) {
            throw BadInputException.in(
                    "--at",
                    at.orElseThrow() + " is after the end of the run, " + Amounts.timestamp(end),
                    "use an earlier time, or omit --at for the end");
        }
        // The replay of an interrupted run continues beyond the stored end.
        var status = new StoredRunStatus(page, node, stored.isPartial() ? Optional.of(time.orElse(end)) : time);
        if (!Replays.observe(shell, run, stored, scenario, status)) {
            return ExitCode.INTERRUPTED;
        }
        var view = status.result.get();
        shell.out().print(format == Format.TEXT ? page.text(view.ring()) : page.json(view.ring()));
        shell.out().flush();
        shell.printErr("As seen by " + view.node() + " at " + Amounts.timestamp(view.at()) + "."
                + (node.isEmpty() ? " Use --node for the view of another node." : ""));
        return ExitCode.OK;
    }

    @Override
    public void beforeStart(RingInspector ring) {
        ring.listen(this);
    }

    @Override
    public void onRing(RingInspector ring) {
        ring.probes().inspectAt(time, now -> {
            result = capture(ring, now);
            isCaptured = true;
        });
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.Streamed streamed && isObserved(streamed.node())) {
            processOf(streamed.node()).onStreamed(streamed);
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (isObserved(node)) {
            processOf(node).onMembershipEvent(event);
        }
    }

    @Override
    public void onStartupStep(StartupLog.Entry entry) {
        if (entry.step() == StartupLog.Step.CONFIGURATION) {
            processes.remove(entry.node());
        }
    }

    private boolean isObserved(NodeId node) {
        return !isCaptured && wanted.map(node.value()::equals).orElse(true);
    }

    private ObservedNode processOf(NodeId node) {
        return processes.computeIfAbsent(node, any -> new ObservedNode());
    }

    private Supplier<View> capture(RingInspector ring, Duration now) {
        var when = " at " + Amounts.timestamp(now);
        var candidates = ring.nodes().stream()
                .filter(node -> isObserved(node.id()))
                .sorted(preference())
                .toList();
        if (candidates.isEmpty()) {
            var names = ring.nodes().stream().map(node -> node.id().value()).toList();
            var name = wanted.orElseThrow();
            return failure("--node", "there is no node " + name + when, Suggestion.remedy(name, names));
        }
        for (var node : candidates) {
            var state = ring.peek(node);
            if (state.isPresent()) {
                var gossip = ring.deployment().gossipStates(node.id());
                var view = new View(node.id(), now, processOf(node.id()).ring(state.get(), gossip));
                return () -> view;
            }
        }
        if (wanted.isEmpty()) {
            return failure("--at", "no node is running" + when, "choose another time");
        }
        var node = candidates.get(0);
        return failure(
                "--node",
                node + (node.isRunning() ? " is still opening its storage" : " is down") + when,
                "choose another node, or another time with --at");
    }

    /** Prefers members that are not paused, in name order. For netstats, the node with the most sessions comes first. */
    private Comparator<NodeInspector> preference() {
        return Comparator.comparing((NodeInspector node) ->
                        page == StatusPage.NETSTATS ? -processOf(node.id()).activeSessions() : 0)
                .thenComparing(node -> page == StatusPage.NETSTATS
                        && node.operation().filter(last -> !last.isDone()).isEmpty())
                .thenComparing(node -> node.mode() != Mode.NORMAL || !node.isPresent())
                .thenComparing(NodeInspector::isPaused);
    }

    private static Supplier<View> failure(String place, String problem, String remedy) {
        return () -> {
            throw BadInputException.in(place, problem, remedy);
        };
    }
}
