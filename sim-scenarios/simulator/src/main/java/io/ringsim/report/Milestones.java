package io.ringsim.report;

import static io.ringsim.report.PlayedSessions.receiver;
import static io.ringsim.report.PlayedSessions.sender;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunActivity.Session;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunEvent.SessionEnded.State;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.report.Play.Milestone;
import io.ringsim.report.Play.Milestone.Tone;
import io.ringsim.report.player.Recording;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The timeline of the player: a caption for each notable event of a run, at the time of that event. */
final class Milestones {
    /** The end of a session that has not failed is listed only if the run has at most this many sessions. */
    private static final int LISTED_SESSIONS_MAX = 5;

    static final int NO_SESSION = -1;

    /** The order of the events of one instant, which puts causes before their effects. */
    private enum Order {
        RING,
        MESSAGE,
        SESSION_END,
        COMPLETION,
        FAULT,
        /** The failure of a session that a successor continues. */
        BREAK,
        FAILURE,
        START,
        CONSEQUENCE,
        VERDICT
    }

    private record Entry(Duration at, Order order, Milestone milestone) {}

    private final StoredRun stored;
    private final RunResult run;
    private final Recording recording;
    private final Map<String, String> successors;
    private final List<Entry> entries = new ArrayList<>();

    private Milestones(StoredRun stored) {
        this.stored = stored;
        this.run = stored.result();
        this.recording = stored.recording();
        this.successors = StreamTable.successors(run);
    }

    /** Returns the milestones in time order. Those of a live run have no verdict. */
    static List<Milestone> of(StoredRun stored, List<PlayedFaults.Fault> faults, boolean isLive) {
        var timeline = new Milestones(stored);
        timeline.addRing();
        TrialMilestone.of(stored).ifPresent(timeline::addTrial);
        faults.forEach(fault -> timeline.addFault(fault, isLive));
        timeline.addOperations();
        IntStream.range(0, stored.recording().sessions().size()).forEach(timeline::addSession);
        timeline.addLosses();
        timeline.addClientFailures();
        timeline.addFailedChecks(isLive);
        if (!isLive) {
            timeline.addVerdict();
        }
        return timeline.entries.stream()
                .sorted(Comparator.comparing(Entry::at).thenComparing(Entry::order))
                .map(Entry::milestone)
                .toList();
    }

    private void add(Duration at, Order order, Tone tone, String title, String text) {
        add(at, order, tone, title, text, NO_SESSION);
    }

    private void add(Duration at, Order order, Tone tone, String title, String text, int session) {
        var time = Collections.min(List.of(at, run.virtualTime()));
        entries.add(new Entry(time, order, new Milestone(time.toMillis(), title, Prose.sentence(text), tone, session)));
    }

    /** Adds a trial at the start of its millisecond, so that it precedes its consequences. */
    private void addTrial(Milestone trial) {
        entries.add(new Entry(Duration.ofMillis(trial.t()), Order.FAULT, trial));
    }

    /** Adds the initial ring, and the nodes that joined without an operation, as those of other hosts do. */
    private void addRing() {
        int size = stored.initialNodes().size();
        var title = size == 0 ? "The ring is forming" : "The ring has " + Amounts.count(size, "node");
        add(Duration.ZERO, Order.RING, Tone.PLAIN, title, recording.description());

        var known = new HashSet<NodeId>();
        stored.initialNodes().forEach(node -> known.add(node.node()));
        recording.operations().forEach(operation -> known.add(operation.node()));
        for (var change : recording.states()) {
            if (change.state().equals("NORMAL") && known.add(change.node())) {
                add(Duration.ofMillis(change.at()), Order.COMPLETION, Tone.PLAIN, change.node() + " has joined", "");
            }
        }
    }

    private void addFault(PlayedFaults.Fault fault, boolean isLive) {
        var start = fault.run().started();
        var words = fault.words();
        int session = recording.sessions().stream()
                .filter(each -> each.start().at().compareTo(start) <= 0 && fault.meets(each))
                .findFirst()
                .map(recording.sessions()::indexOf)
                .orElse(NO_SESSION);
        add(start, Order.FAULT, Tone.FAULT, words.start(), words.effect(), session);
        fault.end()
                .ifPresent(end ->
                        add(end, Order.FAULT, Tone.PLAIN, words.end(), "After " + Amounts.duration(end.minus(start))));
        if (fault.run().impact() == Impact.STOPPED) {
            addDetection(fault, isLive);
        }
    }

    /**
     * Adds the times at which the first and the last of the other nodes marked a crashed node down. A live run has only
     * the first, because an entry that the user has seen must not move.
     */
    private void addDetection(PlayedFaults.Fault crash, boolean isLive) {
        var start = crash.run().started();
        var observers = new TreeSet<NodeId>();
        var marks = new ArrayList<RunEvent.LivenessChanged>();
        for (var change : recording.gossip().livenessChanges()) {
            boolean isDuring = change.at().compareTo(start) >= 0 && change.at().toMillis() < crash.untilMillis();
            if (isDuring && !Collections.disjoint(change.down(), crash.nodes()) && observers.add(change.node())) {
                marks.add(change);
            }
        }
        if (marks.isEmpty()) {
            return;
        }
        var first = marks.getFirst();
        var marked = crash.nodes().stream().filter(first.down()::contains).toList();
        var title = first.node() + " marks " + Prose.list(marked) + " down";
        add(
                first.at(),
                Order.CONSEQUENCE,
                Tone.PLAIN,
                title,
                "After " + Amounts.duration(first.at().minus(start)));
        if (!isLive && marks.size() > 1) {
            var last = marks.getLast().at();
            var all = Prose.list(observers) + " have marked " + Prose.list(crash.nodes()) + " down";
            add(
                    last,
                    Order.CONSEQUENCE,
                    Tone.PLAIN,
                    all,
                    "Failure detection took " + Amounts.duration(last.minus(start)));
        }
    }

    private void addOperations() {
        var sessions = Groups.groupBy(recording.sessions(), Session::operation);
        var troubled = Groups.groupBy(PlayedSessions.troubled(stored), Session::operation);
        for (int i = 0; i < recording.operations().size(); i++) {
            var operation = recording.operations().get(i);
            var words = OperationWords.of(operation);
            add(
                    operation.started(),
                    Order.START,
                    Tone.PLAIN,
                    words.start().formatted(operation.node()),
                    words.effect());
            var own = sessions.getOrDefault(i, List.of());
            Groups.groupBy(own, session -> session.start().plan()).values().forEach(this::addPlan);
            int cause = troubled.getOrDefault(i, List.of()).stream()
                    .findFirst()
                    .map(recording.sessions()::indexOf)
                    .orElse(NO_SESSION);
            // The result adds to a node's reason what only the simulation knows, such as the fault on a message.
            var reason = i < run.operations().size() ? run.operations().get(i).reason() : operation.reason();
            addOperationEnd(operation, words, reason, cause);
        }
    }

    private void addOperationEnd(OperationRun operation, OperationWords words, String reason, int session) {
        boolean isInstant = operation.ended().equals(operation.started());
        if (operation.outcome() == Outcome.COMPLETED) {
            var order = isInstant ? Order.CONSEQUENCE : Order.COMPLETION;
            add(operation.ended(), order, Tone.PLAIN, words.end().formatted(operation.node()), operation.reason());
        } else if (operation.outcome() != Outcome.UNFINISHED) {
            var verb = switch (operation.outcome()) {
                case REFUSED -> " is rejected";
                case INCOMPLETE -> " leaves data missing";
                default -> " fails";
            };
            var title = ("%s\u2019s " + words.noun()).formatted(operation.node()) + verb;
            var order = isInstant ? Order.CONSEQUENCE : Order.FAILURE;
            add(operation.ended(), order, Tone.FAILURE, title, Prose.capitalize(reason), session);
        }
    }

    /**
     * Adds the sessions of a stream plan, when those that began together are all prepared, but before one of them ends. A
     * continuation has a milestone of its own.
     */
    private void addPlan(List<Session> sessions) {
        var streaming = sessions.stream()
                .filter(session -> !isContinuation(session) && PlayedSessions.bytesToCarry(session) > 0)
                .toList();
        if (streaming.isEmpty()) {
            return;
        }
        var limit = streaming.get(0).start().at().plusSeconds(1);
        var first = streaming.stream()
                .filter(session -> session.start().at().compareTo(limit) < 0)
                .toList();
        var senders = new TreeSet<>(first.stream().map(PlayedSessions::sender).toList());
        var receivers =
                new TreeSet<>(first.stream().map(PlayedSessions::receiver).toList());
        var bytes = Amounts.bytes(
                first.stream().mapToLong(PlayedSessions::bytesToCarry).sum());
        var verb = senders.size() > 1 ? " stream " : " streams ";
        var title = Collections.disjoint(senders, receivers)
                ? Prose.list(senders) + verb + bytes + " to " + Prose.list(receivers)
                : Prose.list(receivers) + " receive " + bytes + " from other replicas";
        if (first.stream().anyMatch(session -> PlayedSessions.returnedBytes(session) > 0)) {
            senders.addAll(receivers);
            title = Prose.list(senders) + " exchange " + bytes;
        }
        var prepared = first.getLast().start().at();
        boolean areAllOpen = first.stream().allMatch(session -> PlayedSessions.isOpenAt(session, prepared));
        var at = areAllOpen ? prepared : first.getFirst().start().at();
        add(at, Order.CONSEQUENCE, Tone.PLAIN, title, "", recording.sessions().indexOf(first.get(0)));
        addPlan(streaming.subList(first.size(), streaming.size()));
    }

    /** Returns whether a session is a successor, or reuses what an earlier operation has streamed. */
    private static boolean isContinuation(Session session) {
        return session.start().attempt() > 0 || session.start().bytesReused() > 0;
    }

    private void addSession(int index) {
        var session = recording.sessions().get(index);
        var from = sender(session);
        var to = receiver(session);
        for (var message : recording.messagesOf(session)) {
            if (message.isRetry()) {
                var text = message.from() + " asks " + (message.from().equals(to) ? from : to) + " to resend "
                        + (message.text().isEmpty() ? "the file" : message.text());
                add(
                        timeOf(message, session),
                        Order.MESSAGE,
                        Tone.FAULT,
                        message.from() + " detects a corrupt file",
                        text,
                        index);
            }
        }
        var start = session.start();
        if (isContinuation(session) && PlayedSessions.totalBytes(session) > 0) {
            var text = to + " has kept " + Amounts.bytes(start.bytesReused()) + " of "
                    + Amounts.bytes(PlayedSessions.totalBytes(session));
            var title = from + " continues its stream to " + to + " with the remaining "
                    + Amounts.bytes(PlayedSessions.bytesToCarry(session));
            add(start.at(), Order.CONSEQUENCE, Tone.PLAIN, title, text, index);
        }
        if (session.end().isEmpty()) {
            return;
        }
        var end = session.end().get();
        boolean isListed = recording.sessions().size() <= LISTED_SESSIONS_MAX;
        if (end.state() == State.FAILED) {
            var title = "The stream from " + from + " to " + to + " fails";
            var order = successors.containsKey(session.id()) ? Order.BREAK : Order.SESSION_END;
            add(end.at(), order, Tone.FAULT, title, PlayedSessions.describeFailedProgress(session), index);
        } else if (isListed) {
            var bytes = Amounts.bytes(session.transferredBytes());
            var completed = PlayedSessions.returnedBytes(session) > 0
                    ? from + " and " + to + " have exchanged all " + bytes
                    : from + " has streamed all " + bytes + " to " + to;
            var title = end.state() == State.COMPLETE ? completed : PlayedSessions.describeOpenAt(session, end.at());
            add(end.at(), Order.SESSION_END, Tone.PLAIN, title, "", index);
        }
    }

    /** Adds the first message that each session has lost. */
    private void addLosses() {
        var losses = Groups.groupBy(
                recording.hits().stream().filter(RunEvent.FaultHit::isLoss).toList(), Recording.Link::of);
        for (int i = 0; i < recording.sessions().size(); i++) {
            var lost = losses.remove(Recording.Link.of(recording.sessions().get(i)));
            if (lost != null) {
                addLoss(lost, i);
            }
        }
        losses.values().forEach(beforePrepared -> addLoss(beforePrepared, NO_SESSION));
    }

    private void addLoss(List<RunEvent.FaultHit> lost, int session) {
        var first = lost.getFirst();
        var title = "The " + first.lost() + " from " + first.node() + " to " + first.to() + " is lost";
        var others = lost.size() > 1 ? ". Further losses in this session: " + (lost.size() - 1) : "";
        add(first.at(), Order.MESSAGE, Tone.FAULT, title, Prose.capitalize(first.text()) + others, session);
    }

    /** Returns the end of a message's millisecond, so that it follows its causes, or else the end of its session in it. */
    private static Duration timeOf(Recording.SessionMessage message, Session session) {
        return session.end()
                .map(RunEvent::at)
                .filter(end -> end.toMillis() == message.at())
                .orElseGet(() -> Duration.ofMillis(message.at() + 1).minusNanos(1));
    }

    /** Adds each period in which client requests failed, at its end, when their number is known. */
    private void addClientFailures() {
        for (var all : recording.clients().stream().limit(1).toList()) {
            var period = new ArrayList<Recording.RequestInterval>();
            for (var interval : all.intervals()) {
                if (!period.isEmpty() && period.get(period.size() - 1).start() + all.millis() < interval.start()) {
                    addClientFailures(period, all.millis());
                    period.clear();
                }
                if (!interval.errors().isEmpty()) {
                    period.add(interval);
                }
            }
            if (!period.isEmpty()) {
                addClientFailures(period, all.millis());
            }
        }
    }

    private void addClientFailures(List<Recording.RequestInterval> period, long millis) {
        var errors = new TreeMap<String, Long>();
        period.forEach(interval -> interval.errors().forEach((kind, count) -> errors.merge(kind, count, Long::sum)));
        long failed = errors.values().stream().mapToLong(Long::longValue).sum();
        long succeeded =
                period.stream().mapToLong(Recording.RequestInterval::succeeded).sum();
        long unchecked =
                period.stream().mapToLong(Recording.RequestInterval::unchecked).sum();
        var from = Duration.ofMillis(period.get(0).start());
        var until = Collections.min(List.of(
                Duration.ofMillis(period.get(period.size() - 1).start() + millis), run.virtualTime()));
        var title = (unchecked > 0 ? "At least " : "") + Amounts.count(failed) + " of "
                + Amounts.count(failed + succeeded + unchecked, "client request") + " since " + Amounts.duration(from)
                + " failed";
        var text = "Errors: " + String.join(", ", errors.keySet());
        add(until, Order.CONSEQUENCE, Tone.FAULT, title, text);
    }

    /** Adds the first violation of each invariant, and the expectations that failed before the end of the run. */
    private void addFailedChecks(boolean isLive) {
        var expected = CheckText.expectedViolations(run);
        // The end of an operation has its own milestone.
        var violations = recording.violations().stream()
                .filter(violation -> violation.problem() != ViolationKind.OPERATION_OUTCOME)
                .toList();
        Groups.groupBy(violations, RunEvent.InvariantViolated::invariant).forEach((name, all) -> {
            var first = all.get(0);
            // A finished report has the full message in its header or its table of checks.
            var text = (isLive ? Prose.sentence(first.detail()) + " " : "") + "Invariant violated: \u201c" + name
                    + "\u201d" + (all.size() > 1 ? ". Further violations: " + (all.size() - 1) : "");
            var title = Prose.capitalize(first.headline()) + (expected.contains(name) ? ", as expected" : "");
            add(first.at(), Order.CONSEQUENCE, Tone.FAILURE, title, text);
        });
        for (var expectation : run.expectations()) {
            expectation.decided().filter(any -> expectation.failsRun()).ifPresent(at -> addFailure(expectation, at));
        }
    }

    /** Adds a failed expectation, with the first session that was open at that time. */
    private void addFailure(RunResult.ExpectationRun expectation, Duration at) {
        var open = recording.sessions().stream()
                .filter(session -> PlayedSessions.isOpenAt(session, at))
                .toList();
        var text =
                Prose.capitalize(expectation.evidence().map(Violation::headline).orElse(expectation.detail()));
        int session = NO_SESSION;
        if (!open.isEmpty()) {
            var others = open.size() > 1 ? ", and " + Amounts.count(open.size() - 1L, "other session") + " too" : "";
            text = PlayedSessions.describeOpenAt(open.get(0), at) + others + ". " + text;
            session = recording.sessions().indexOf(open.get(0));
        }
        add(at, Order.VERDICT, Tone.FAILURE, "Expectation failed: " + expectation.name(), text, session);
    }

    private void addVerdict() {
        var checks = Checks.rows(run).toList();
        long passed = checks.stream()
                .filter(check -> check.status() == CheckResult.Status.PASSED)
                .count();
        long failed = checks.stream().filter(Checks.Row::failsRun).count();
        int expected = CheckText.expectedViolations(run).size();
        var title = switch (run.outcome()) {
            case PASSED ->
                (expected > 0 ? expected + " failed as expected, " : "") + Amounts.count(passed, "check") + " passed";
            case FAILED ->
                failed > 0 ? failed + " of " + Amounts.count(passed + failed, "check") + " failed" : "The run failed";
            case UNDECIDED -> "The run ends without a verdict";
        };
        boolean hasPassed = run.outcome() == RunResult.Verdict.PASSED;
        var text = stored.plan()
                .map(plan -> plan.reasons().stream().findFirst().orElse(""))
                .orElseGet(() -> hasPassed ? run.summary() : run.headline().orElse(run.reason()));
        add(
                run.virtualTime(),
                Order.VERDICT,
                hasPassed ? Tone.PASSED : Tone.FAULT,
                stored.plan().map(plan -> "Verdict: " + plan.verdict()).orElse(title),
                Prose.capitalize(text));
    }
}
