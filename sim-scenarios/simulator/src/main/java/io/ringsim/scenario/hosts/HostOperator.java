package io.ringsim.scenario.hosts;

import io.ringsim.check.CheckResult;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Request;
import io.ringsim.scenario.HostStep.Control;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Executes the faults and the operator's actions of a timeline. Removals, decommissions, cleanups and repairs run node by node, and
 * each is retried until it completes.
 */
final class HostOperator {
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A list of operations that run one after the other. */
    private static final class Task {
        private final Deque<Request> left;
        private final Runnable whenDone;
        private BooleanSupplier isInFlight = () -> false;
        private Duration notBefore = Duration.ZERO;
        private String problem = "no host could run it";
        private int attempts;

        private Task(List<? extends Request> requests, Runnable whenDone) {
            this.left = new ArrayDeque<>(requests);
            this.whenDone = whenDone;
        }
    }

    private final Fleet fleet;
    private final Agenda agenda;
    private final HostsLog log;
    private final List<Task> tasks = new ArrayList<>();
    private final List<DataLoss> losses = new ArrayList<>();
    private boolean wantsRepair;
    private boolean isTimelineOver;
    private int completed;

    HostOperator(Fleet fleet, Agenda agenda, HostsLog log) {
        this.fleet = fleet;
        this.agenda = agenda;
        this.log = log;
    }

    List<DataLoss> losses() {
        return losses.stream()
                .map(loss -> log.streamed(loss).map(loss::streamedBy).orElse(loss))
                .toList();
    }

    /** Starts a step, and returns the test of whether it is over. */
    BooleanSupplier run(Control step) {
        int earlier = tasks.size();
        var end = agenda.now().plus(step.length());
        apply(step);
        var own = List.copyOf(tasks.subList(earlier, tasks.size()));
        return () -> switch (step.kind()) {
            case START, REPLACE, STOP, CRASH, KILL, LOSE_DISK ->
                step.hosts().stream()
                                .map(fleet::host)
                                .allMatch(host ->
                                        (host.isWanted() && host.isServing()) || host.fate() == Host.Fate.REMOVED)
                        && isMarkedUp(step);
            case PAUSE, PARTITION, CORRUPT_TRANSFER -> agenda.now().compareTo(end) >= 0;
            case REMOVE, DECOMMISSION, CLEANUP -> Collections.disjoint(own, tasks);
            case REPAIR -> isIdle();
        };
    }

    /** Returns whether the step's hosts and the other serving hosts mark each other up. */
    private boolean isMarkedUp(Control step) {
        var serving = fleet.members().stream().filter(Host::isServing).toList();
        return serving.stream()
                .filter(host -> step.hosts().contains(host.number()))
                .allMatch(host -> serving.stream()
                        .allMatch(peer ->
                                Fleet.peerMarkedDown(List.of(host, peer)).isEmpty()));
    }

    private void apply(Control step) {
        var hosts = step.hosts().stream().map(fleet::host).toList();
        if (step.kind() != Control.Kind.CLEANUP && step.kind() != Control.Kind.REPAIR) {
            fleet.disturb();
        }
        switch (step.kind()) {
            case START -> hosts.forEach(host -> host.start(false));
            case REPLACE -> hosts.forEach(host -> host.start(true));
            case STOP -> hosts.forEach(Host::stop);
            case CRASH -> hosts.forEach(Host::crash);
            case KILL -> hosts.forEach(Host::kill);
            case LOSE_DISK -> hosts.forEach(this::loseDisk);
            case PAUSE -> hosts.forEach(host -> fleet.pause(host, step.length()));
            case CORRUPT_TRANSFER ->
                hosts.forEach(host -> {
                    log.faultStarted(step.name(), List.of(List.of(host))).run();
                    host.corruptNextTransfer();
                });
            case PARTITION -> fleet.partition(hosts, step.length());
            case REMOVE -> hosts.forEach(this::remove);
            case DECOMMISSION -> hosts.forEach(this::decommission);
            case CLEANUP ->
                hosts.forEach(host -> tasks.add(
                        new Task(host.nodes().stream().map(Cleanup::new).toList(), () -> {})));
            case REPAIR -> wantsRepair = true;
        }
    }

    /** Starts every member that is not running. One that lost its disk replaces itself. */
    void startAll() {
        for (var host : fleet.members()) {
            if (!host.isWanted() && host.fate() != Host.Fate.REMOVING) {
                fleet.disturb();
                if (host.isWiped() && !host.replacesItself()) {
                    wipe(host); // discards what a start without replace may have left
                }
                host.start(true);
            }
        }
        isTimelineOver = true;
    }

    /** Without a repair step, the ring is repaired only if streaming has not made up for a loss. */
    private boolean isRepairDue() {
        return wantsRepair
                || (isTimelineOver
                        && tasks.isEmpty()
                        && losses().stream().anyMatch(loss -> loss.isOpenAt(agenda.now())));
    }

    private void loseDisk(Host host) {
        if (isSkipped(host, "keeps its disk")) {
            host.kill();
        } else {
            log.faultStarted("lose-disk", List.of(List.of(host))).run();
            wipe(host);
        }
    }

    private void wipe(Host host) {
        host.wipe();
        losses.add(new DataLoss(host.number(), agenda.now()));
    }

    private void remove(Host host) {
        if (isSkipped(host, "is not removed")) {
            return;
        }
        host.decide(Host.Fate.REMOVING);
        losses.add(new DataLoss(host.number(), agenda.now()));
        tasks.add(new Task(host.nodes().stream().map(RemoveNode::new).toList(), () -> host.decide(Host.Fate.REMOVED)));
    }

    private void decommission(Host host) {
        host.decide(Host.Fate.LEAVING);
        var requests =
                host.nodes().stream().map(node -> new Decommission(node, false)).toList();
        tasks.add(new Task(requests, () -> host.decide(Host.Fate.REMOVED)));
    }

    /**
     * Returns whether a step that loses a host's data must be skipped. A host that has not joined cannot be replaced or
     * removed, and cannot finish its bootstrap without its sources.
     */
    private boolean isSkipped(Host host, String consequence) {
        var joining = fleet.members().stream().filter(any -> !any.hasJoined()).findFirst();
        joining.ifPresent(late -> log.skipped(host, consequence + ", because " + late + " has not joined yet"));
        return joining.isPresent();
    }

    void tick() {
        if (isRepairDue() && fleet.members().stream().allMatch(Host::isServing)) {
            wantsRepair = false;
            repair();
        }
        for (var task : List.copyOf(tasks)) {
            if (!task.isInFlight.getAsBoolean() && agenda.now().compareTo(task.notBefore) >= 0) {
                next(task);
            }
        }
    }

    /** Repairs all ranges of all members, which makes up for the losses so far. */
    private void repair() {
        int covered = losses.size();
        var repairs = fleet.members().stream()
                .flatMap(host -> host.nodes().stream())
                .map(node -> new Repair(node, RepairOptions.ALL))
                .toList();
        tasks.add(new Task(
                repairs, () -> losses.subList(0, covered).replaceAll(loss -> loss.repairedBy(agenda.now()))));
    }

    private void next(Task task) {
        task.left.removeIf(request ->
                !takesNodeOut(request) && fleet.hostOf(request.node()).fate() != Host.Fate.KEPT);
        var request = task.left.peek();
        if (request == null) {
            tasks.remove(task);
            task.whenDone.run();
            return;
        }
        var serving = fleet.members().stream().filter(Host::isServing).toList();
        if (takesNodeOut(request)
                && task.attempts > 0
                && !serving.isEmpty()
                && serving.stream().allMatch(host -> hasDropped(host, request))) {
            onOutcome(task, new Operation.Completed(List.of())); // the outcome of an earlier attempt was lost
            return;
        }
        var own = fleet.hostOf(request.node());
        boolean canRunItself = request instanceof Decommission
                ? own.isRunning() && fleet.members().stream().allMatch(Host::hasJoined)
                : own.isServing();
        var candidates = request.isRunByAnotherNode() ? serving : canRunItself ? List.of(own) : List.<Host>of();
        if (candidates.isEmpty()) {
            return;
        }
        var host = candidates.get(task.attempts++ % candidates.size());
        int starts = host.starts();
        task.problem = "it is still running";
        task.isInFlight = () -> host.isRunning() && host.starts() == starts;
        host.operate(request, outcome -> {
            if (host.isRunning() && host.starts() == starts) {
                onOutcome(task, outcome);
            }
        });
    }

    private static boolean takesNodeOut(Request request) {
        return request instanceof RemoveNode || request instanceof Decommission;
    }

    private static boolean hasDropped(Host host, Request removal) {
        return host.states().stream()
                .noneMatch(state -> state.knowledge().view().ring().isMember(removal.node()));
    }

    private void onOutcome(Task task, Operation.Outcome outcome) {
        task.isInFlight = () -> false;
        if (outcome instanceof Operation.Completed) {
            task.left.remove();
            task.attempts = 0;
            task.problem = "no host could run it";
            completed++;
        } else {
            task.problem = outcome.reason();
            task.notBefore = agenda.now().plus(RETRY);
        }
    }

    boolean isIdle() {
        return tasks.isEmpty() && !isRepairDue();
    }

    /** Returns the number of completed operations, and a violation for each that is still open. */
    CheckResult result() {
        var open = tasks.stream()
                .flatMap(task -> task.left.stream()
                        .limit(1)
                        .map(request -> request.name() + " " + request.node() + " did not complete: " + task.problem))
                .toList();
        return CheckResult.of((long) completed + open.size(), open);
    }
}
