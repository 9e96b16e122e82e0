package io.ringsim.runtime;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.Cell;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DeathPactException;
import akka.dispatch.sysmsg.SystemMessage;
import io.ringsim.runtime.SimulatedJournal.Failure;
import io.ringsim.runtime.inspect.StableNames;
import io.ringsim.runtime.inspect.Timeouts;
import io.ringsim.runtime.library.AkkaNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates and injects the {@link RandomFaults} of one run.
 *
 * <p>A fault follows an <em>activity</em>: an application message, a journal request, disk I/O or a clock tick. The length of the
 * run is unknown, so each type of activity is counted separately, and its nth occurrence has the weight 1/n. A rare
 * message late in a run is thus as likely to be hit as the first message, and long runs get only a few more faults.
 *
 * <p>While a client waits for a call of a {@link CallHistory}, activities also trigger <em>brief faults</em>. These are more
 * frequent, and end so soon that a replica is back while its peers still hold the state of the interrupted calls.
 */
final class FaultSchedule {
    private static final Pattern RUNTIME_CLASS = Pattern.compile("io\\.ringsim\\.runtime\\.(filesystem\\.)?[^.]+");

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofMinutes(1);
    private static final Duration LONGEST_CRASH = Duration.ofSeconds(30);
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(3);
    private static final Duration DETECTION = Duration.ofSeconds(5);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final double MIN_INTENSITY = 0.15;
    private static final double MAX_INTENSITY = 0.9;
    private static final double OVERLAP_PROBABILITY = 0.25;
    private static final double BYSTANDER_PROBABILITY = 0.25;
    private static final double OUTAGE_PROBABILITY = 0.5; // of a power loss, that it hits all hosts with a disk
    private static final Duration SHORTEST_BRIEF = Duration.ofMillis(1);
    private static final Duration LONGEST_BRIEF = Duration.ofSeconds(1);
    private static final Duration MAX_BRIEF_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_COUNTDOWN = 200; // activities; several calls of a typical protocol
    private static final double BRIEF_CRASH_PROBABILITY = 0.8; // of a run, and then of each fault in it
    private static final List<RandomFault> HOST_FAULTS = List.of(
            RandomFault.CRASH,
            RandomFault.PARTITION,
            RandomFault.PAUSE,
            RandomFault.DISK_FULL,
            RandomFault.DISK_SLOW,
            RandomFault.DISK_FAILURE);
    private static final String JOURNAL_FAILURE = "akka.persistence.typed.internal.JournalFailureException";

    private enum Mode {
        WITHIN_CALLS,
        CONTINUOUS,
        OFF
    }

    /** One type of activity. It has its own random numbers, so that other activities do not change its faults. */
    private static final class Activity {
        final Randomness random;
        long count;
        long lastNanos;

        Activity(Randomness random) {
            this.random = random;
        }

        /** Counts an occurrence and returns its weight, which is also high after a long silence. */
        double occur(long now) {
            double silence = (now - lastNanos) / (now + 1.0);
            lastNanos = now;
            return Math.max(1.0 / ++count, silence);
        }
    }

    private final World world;
    private final Randomness random;
    private final List<RandomFault> requested;
    private final List<RandomFault> enabled;
    private final double intensity;
    private final Randomness briefRandom;
    private final boolean hasBriefCrashes;
    private final Set<RandomFault> possible = EnumSet.noneOf(RandomFault.class);
    private final Map<String, Activity> activities = new LinkedHashMap<>();
    private final List<VirtualProcess> excluded = new ArrayList<>();
    private final List<VirtualProcess> paused = new ArrayList<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private Mode mode = Mode.WITHIN_CALLS;
    private boolean isTicking;
    private boolean hasInjected;
    private int callsInFlight;
    private long nextArmingNanos;
    private @Nullable Randomness armed; // the choices of the next brief fault
    private int countdown; // the activities during calls until that fault
    private long unstableUntilNanos;
    private long quietFromNanos = Long.MAX_VALUE;

    FaultSchedule(World world) {
        this.world = world;
        this.random = world.randomness.fork("random faults");
        this.requested = world.settings.faults();
        this.enabled = requested.isEmpty() ? requested : FaultChoices.subset(requested, random);
        this.intensity = FaultChoices.logUniform(MIN_INTENSITY, MAX_INTENSITY, random);
        this.briefRandom = random.fork("brief faults");
        this.hasBriefCrashes =
                requested.contains(RandomFault.CRASH) && briefRandom.withProbability(BRIEF_CRASH_PROBABILITY);
    }

    // ---- called by the test

    void exclude(VirtualProcess process) {
        excluded.add(process);
    }

    void start() {
        mode = Mode.CONTINUOUS;
    }

    /** Repairs all current faults, and injects no more. */
    void endAll() {
        mode = Mode.OFF;
        List.copyOf(repairs).forEach(this::repair);
    }

    boolean hasInjected() {
        return hasInjected;
    }

    /** Records for each requested kind whether this run had an opportunity to inject it. */
    void addCoverageTo(SweepCoverage<String> coverage) {
        for (var kind : requested) {
            coverage.add(
                    "the fault " + kind + " could never be injected: " + requirement(kind), possible.contains(kind));
        }
    }

    private static String requirement(RandomFault kind) {
        var target = switch (kind) {
            case CRASH, PAUSE ->
                "a system from Simulation.start that is not excluded and has joined its cluster, if any";
            case PARTITION -> "systems on two hosts that are not excluded and have joined their cluster, if any";
            case JOURNAL_FAILURE -> "an actor that uses the simulated journal";
            case JOURNAL_REJECTION -> "an actor that writes to the simulated journal";
            case DISK_FULL, DISK_SLOW, DISK_FAILURE ->
                "a system from Simulation.start that is not excluded and uses a Simulation.directory";
        };
        return "it needs " + target
                + "; after faults().heal(), or in calls shorter than a second, it also needs faults().start()";
    }

    // ---- called by the simulation

    /** Reserves the end of the test's current wait for recovery. */
    void onWait(long deadline) {
        quietFromNanos = deadline - Math.min(MAX_RECOVERY.toNanos(), (deadline - world.clock.nanos()) / 3);
    }

    void onStarted(ActorSystem<?> system) {
        if (requested.isEmpty()) {
            return;
        }
        if (world.processes.isRestartable(world.processes.process(system))) {
            world.supervisor.watch(system);
        }
        if (!isTicking) {
            isTicking = true;
            scheduleTick();
        }
    }

    /** Ticks slow down as the run gets longer, so that idle time stays cheap. */
    private void scheduleTick() {
        long nanos = random.nextLong(Math.max(TICK.toNanos(), world.clock.nanos() / 50));
        Runnable tick = () -> {
            onActivity("tick", null);
            scheduleTick();
        };
        world.events.schedule(nanos, 0, tick, null, null, true);
    }

    /**
     * Arms a brief fault if one is due. The times do not depend on the calls, so that a fault keeps its identity when
     * shrinking leaves out an earlier one. Like ticks, they slow down as the run gets longer.
     */
    void onCallStart() {
        callsInFlight++;
        while (!requested.isEmpty() && nextArmingNanos <= world.clock.nanos()) {
            armed = Randomness.of(briefRandom.nextLong());
            countdown = 1 + armed.nextInt(MAX_COUNTDOWN);
            long interval = Math.max(MAX_BRIEF_INTERVAL.toNanos(), nextArmingNanos / 10);
            nextArmingNanos += briefRandom.nextLong(interval);
        }
    }

    void onCallEnd() {
        callsInFlight--;
    }

    void onMessage(Cell receiver, Object message) {
        if (mode == Mode.OFF || message instanceof SystemMessage) {
            return;
        }
        var type = message.getClass().getName();
        boolean isInternal = type.startsWith(AkkaNames.PACKAGE)
                || type.startsWith("scala.")
                || RUNTIME_CLASS.matcher(StableNames.withoutLayer(type)).matches();
        if (!isInternal || receiver.self().path().elements().head().equals("user")) {
            onActivity(StableNames.of(message.getClass()), world.process());
        }
    }

    /** May inject a crash, partition, pause or disk fault after the current turn, usually into the given process. */
    void onActivity(String type, @Nullable VirtualProcess process) {
        if (!isOn()) {
            return;
        }
        for (var kind : HOST_FAULTS) {
            if (requested.contains(kind)
                    && !possible.contains(kind)
                    && !targets(kind).isEmpty()) {
                possible.add(kind);
            }
        }
        var choices = hit(type);
        if (choices != null) {
            world.loop.afterTurn(() -> inject(process, choices, false));
        } else if (armed != null && callsInFlight > 0 && --countdown == 0) {
            var briefChoices = armed;
            armed = null;
            world.loop.afterTurn(() -> inject(process, briefChoices, true));
        }
    }

    /** Returns whether to inject the failure into the current journal operation. */
    boolean failsJournal(VirtualProcess client, Failure failure, String operation) {
        var kind = failure == Failure.REJECTION ? RandomFault.JOURNAL_REJECTION : RandomFault.JOURNAL_FAILURE;
        if (!requested.contains(kind) || !isOn() || client.hasCrashed() || isExcluded(client)) {
            return false;
        }
        possible.add(kind);
        var choices = enabled.contains(kind) ? hit("failed " + failure) : null;
        if (choices == null || !admit(Injection.Kind.JOURNAL_FAILURE, operation, choices, Duration.ZERO)) {
            return false;
        }
        world.supervisor.onStorageFault(client);
        return true;
    }

    /**
     * Returns whether the process has woken from a random pause during which its cluster removed it. Until it notices,
     * its persistent actors compete with their successors, which no application can prevent.
     */
    boolean isStaleWriter(VirtualProcess process) {
        return paused.contains(process) && world.supervisor.isUnknownToAMember(process);
    }

    /** Like {@link #excuses(Throwable)}, and also excuses the watchers that fail because such an actor has stopped. */
    boolean excuses(ActorRef actor, Throwable thrown) {
        boolean isExcused = excuses(thrown) || isExcusedDeathPact(PendingErrors.cause(thrown));
        if (isExcused) {
            world.process().excusedActors.add(actor.path());
        }
        return isExcused;
    }

    private boolean isExcusedDeathPact(Throwable failure) {
        ActorPath dead;
        if (failure instanceof DeathPactException typed) {
            dead = typed.ref().path();
        } else if (failure instanceof akka.actor.DeathPactException classic) {
            dead = classic.dead().path();
        } else {
            return false;
        }
        var excused = world.process().excusedActors;
        while (!excused.contains(dead) && !dead.equals(dead.root())) { // an actor stops with its parent
            dead = dead.parent();
        }
        return excused.contains(dead);
    }

    /**
     * Returns whether an actor's failure is the expected reaction to an injection. An actor may stop with the error of
     * a disk. A persistent actor stops when its journal fails or times out. A shard restarts by throwing when its store
     * of remembered entities does.
     */
    boolean excuses(Throwable thrown) {
        var failure = PendingErrors.cause(thrown);
        var cause = failure.getCause();
        if (TestIdentity.rootCause(failure) instanceof VirtualDisk.InjectedError) {
            return true;
        }
        if (cause instanceof JournalException journal) {
            return journal.isInjected();
        }
        if (failure.getClass().getName().equals(JOURNAL_FAILURE)) {
            var process = world.process();
            return Timeouts.isTimeout(cause) && process != null && world.supervisor.hasRecentStorageFault(process);
        }
        return isShardingRestart(failure) && world.injections.list().stream().anyMatch(this::isRecentOutage);
    }

    private boolean isRecentOutage(Injection injection) {
        return (injection.kind() == Injection.Kind.JOURNAL_FAILURE
                        || !injection.duration().isZero())
                && injection.at().plus(injection.duration()).plus(LONGEST).toNanos() > world.clock.nanos();
    }

    private static boolean isShardingRestart(Throwable failure) {
        var frames = failure.getStackTrace();
        return failure.getClass() == RuntimeException.class
                && frames.length > 0
                && frames[0].getClassName().startsWith(AkkaNames.PACKAGE + "cluster.sharding.");
    }

    // ---- choosing faults

    private boolean isOn() {
        return !requested.isEmpty()
                && mode != Mode.OFF
                && world.loop.isInTurn()
                && !world.isStartingSystem()
                && timeLeft().compareTo(SHORTEST) >= 0;
    }

    /** Returns the maximum duration of a fault that begins now. */
    private Duration timeLeft() {
        if (mode == Mode.CONTINUOUS) {
            return LONGEST;
        }
        return Duration.ofNanos(Math.min(LONGEST.toNanos(), quietFromNanos - world.clock.nanos()));
    }

    /** Counts an activity. Returns the random numbers for the fault that follows it, or null for no fault. */
    private @Nullable Randomness hit(String type) {
        var activity = activities.computeIfAbsent(type, name -> new Activity(random.fork(name)));
        double probability = intensity * activity.occur(world.clock.nanos()) / Math.sqrt(activities.size());
        return activity.random.withProbability(probability) ? activity.random.fork("fault " + activity.count) : null;
    }

    private boolean isExcluded(VirtualProcess process) {
        return excluded.stream().anyMatch(other -> other.current() == process);
    }

    /** Returns the processes into which a crash, partition, pause or disk fault can be injected now. */
    private List<VirtualProcess> targets(RandomFault kind) {
        if (kind != RandomFault.CRASH && !isClusterStable()) {
            return List.of();
        }
        var candidates = world.processes.running().stream()
                .filter(ProcessSupervisor::isInService)
                .map(world.processes::process);
        if (kind != RandomFault.PARTITION) {
            return candidates
                    .filter(process ->
                            process.isRunning() && !isExcluded(process) && world.processes.isRestartable(process))
                    .filter(process -> !VirtualDisks.FAULTS.contains(kind) || hasDisk(process))
                    .toList();
        }
        var spared = hosts(excluded);
        var targets =
                candidates.filter(process -> !spared.contains(process.host())).toList();
        return hosts(targets).size() < 2 ? List.of() : targets;
    }

    /**
     * A node that is cut off while it has a stale view of reachability can defeat the split brain resolver. That would
     * fail any application, so partitions and pauses wait until a cluster has recovered from earlier faults.
     */
    private boolean isClusterStable() {
        return !world.supervisor.hasCluster()
                || (world.clock.nanos() >= unstableUntilNanos && world.supervisor.isStable());
    }

    private boolean hasDisk(VirtualProcess process) {
        return !world.disks.of(process).isEmpty();
    }

    private static List<String> hosts(List<VirtualProcess> processes) {
        return processes.stream().map(VirtualProcess::host).distinct().toList();
    }

    private void inject(@Nullable VirtualProcess busy, Randomness choices, boolean isBrief) {
        var kinds = enabled.stream().filter(HOST_FAULTS::contains).toList();
        if (kinds.isEmpty() || !isOn()) {
            return;
        }
        boolean isAllowed = isBrief
                ? isClusterStable()
                : choices.withProbability(StrictMath.pow(OVERLAP_PROBABILITY, repairs.size()));
        if (!isAllowed) {
            return;
        }
        boolean prefersCrash = isBrief && hasBriefCrashes && choices.withProbability(BRIEF_CRASH_PROBABILITY);
        var kind = prefersCrash ? RandomFault.CRASH : choices.pick(kinds);
        var duration = isBrief ? briefDuration(choices) : duration(kind, choices);
        var targets = new ArrayList<>(targets(kind));
        if (targets.isEmpty()) {
            return;
        }
        choices.fork("targets").shuffle(targets);
        if (!choices.withProbability(BYSTANDER_PROBABILITY) && busy != null && targets.remove(busy)) {
            targets.add(0, busy);
        }
        switch (kind) {
            case CRASH -> {
                if (isBrief) {
                    crashBriefly(targets, duration, choices);
                } else {
                    crash(targets, duration, choices);
                }
            }
            case PAUSE -> pause(targets.get(0), duration, choices);
            case PARTITION -> partition(hosts(targets), duration, choices);
            default -> diskFault(kind, targets.get(0), duration, choices);
        }
    }

    /** A third of the faults last at least half as long as they may, so that failure detectors and downing react. */
    private Duration duration(RandomFault kind, Randomness choices) {
        var left = timeLeft();
        var longest = kind == RandomFault.CRASH && left.compareTo(LONGEST_CRASH) > 0 ? LONGEST_CRASH : left;
        return FaultChoices.duration(choices.nextInt(3) == 0 ? longest.dividedBy(2) : SHORTEST, longest, choices);
    }

    private Duration briefDuration(Randomness choices) {
        var left = timeLeft();
        return FaultChoices.duration(SHORTEST_BRIEF, left.compareTo(LONGEST_BRIEF) < 0 ? left : LONGEST_BRIEF, choices);
    }

    // ---- injecting faults

    /**
     * Crashes the first target, all others, or all. A survivor keeps acting on replies that the others may have forgotten.
     * Several systems crash together only if they have disks, because the state of a quorum is otherwise lost.
     */
    private void crashBriefly(List<VirtualProcess> targets, Duration duration, Randomness choices) {
        boolean isPowerLoss = choices.withProbability(0.5);
        var first = targets.subList(0, 1);
        var withDisk = targets.stream().filter(this::hasDisk).toList();
        var others = withDisk.stream().filter(target -> !first.contains(target)).toList();
        var victims = choices.pick(List.of(first, others, others, withDisk));
        for (var victim : victims.isEmpty() ? first : victims) {
            crash(victim, isPowerLoss, duration, choices.fork(victim.name()));
        }
    }

    /** Crashes the first target. Replication hides a missing fsync, unless the other replicas lose power too. */
    private void crash(List<VirtualProcess> targets, Duration duration, Randomness choices) {
        var first = targets.get(0);
        boolean isPowerLoss = choices.withProbability(0.5);
        crash(first, isPowerLoss, duration, choices);
        if (isPowerLoss && hasDisk(first) && choices.withProbability(OUTAGE_PROBABILITY)) {
            for (var other : targets) {
                if (other != first && hasDisk(other)) {
                    var processChoices = choices.fork(other.name());
                    crash(other, true, duration(RandomFault.CRASH, processChoices), processChoices);
                }
            }
        }
    }

    private void crash(VirtualProcess process, boolean isPowerLoss, Duration duration, Randomness choices) {
        if (!admit(Injection.Kind.CRASH, process.name(), choices, duration)) {
            return;
        }
        var system = world.processes.system(process);
        if (isPowerLoss) {
            world.processes.crash(system);
        } else {
            world.processes.kill(system);
        }
        world.supervisor.expectRestart(process);
        repairAfter(duration, () -> world.supervisor.restart(process));
    }

    private void pause(VirtualProcess process, Duration duration, Randomness choices) {
        if (admit(Injection.Kind.PROCESS_PAUSE, process.name(), choices, duration)) {
            process.pause();
            paused.add(process);
            repairAfter(duration, () -> {
                if (world.journal.isUsedBy(process)) {
                    world.supervisor.onStorageFault(process); // a recovery may have timed out
                }
                process.resume();
            });
        }
    }

    private void diskFault(RandomFault kind, VirtualProcess process, Duration duration, Randomness choices) {
        var disk = choices.pick(world.disks.of(process));
        if (admit(Injection.Kind.valueOf(kind.name()), disk.name, choices, duration)) {
            repairAfter(duration, disk.inject(kind, duration.toNanos()));
        }
    }

    private void partition(List<String> hosts, Duration duration, Randomness choices) {
        var split = FaultChoices.split(hosts, choices);
        var name = split.some()
                + (split.isOneWay() ? " to " : " from ")
                + split.others()
                + (split.isOneWay() ? " (one way)" : "");
        if (admit(Injection.Kind.PARTITION, name, choices, duration)) {
            repairAfter(duration, world.network.split(split));
        }
    }

    private boolean admit(Injection.Kind kind, String target, Randomness choices, Duration duration) {
        long number = choices.fork("number").nextInt(Integer.MAX_VALUE); // the same when earlier faults are left out
        boolean isAdmitted = world.injections.admit(kind, target, number, duration.toNanos());
        hasInjected |= isAdmitted;
        return isAdmitted;
    }

    private void repairAfter(Duration duration, Runnable repair) {
        var recovery = duration.multipliedBy(2).plus(DETECTION); // TCP's backoff can double an outage
        unstableUntilNanos = Math.max(unstableUntilNanos, world.deadlineAfter(recovery.toNanos()));
        repairs.add(repair);
        world.events.schedule(duration.toNanos(), () -> repair(repair));
    }

    private void repair(Runnable repair) {
        if (repairs.remove(repair)) {
            repair.run();
        }
    }
}
