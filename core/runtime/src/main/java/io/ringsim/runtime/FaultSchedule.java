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

    /** Whether a message class belongs to Akka, Scala or the runtime. Cached, because every message is checked. */
    private static final ClassValue<Boolean> IS_INTERNAL_MESSAGE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            var name = type.getName();
            return name.startsWith(AkkaNames.PACKAGE)
                    || name.startsWith("scala.")
                    || RUNTIME_CLASS.matcher(StableNames.withoutLayer(name)).matches();
        }
    };

    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final Duration MAX_DURATION = Duration.ofMinutes(1);
    private static final Duration MAX_CRASH_DURATION = Duration.ofSeconds(30);
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(3);
    private static final Duration FAILURE_DETECTION_TIME = Duration.ofSeconds(5);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final double MIN_INTENSITY = 0.15;
    private static final double MAX_INTENSITY = 0.9;
    private static final int RECOVERY_DIVISOR = 3; // the last third of a wait is free of faults
    private static final int TICK_DIVISOR = 50; // ticks are up to this fraction of the elapsed time apart

    /** The factor by which each active fault lowers the probability of a further fault. */
    private static final double OVERLAP_PROBABILITY = 0.25;

    /** The probability that a fault targets a random process instead of the process that was active. */
    private static final double BYSTANDER_PROBABILITY = 0.25;

    /** The probability that a crash is a power loss. Otherwise only the process is killed. */
    private static final double POWER_LOSS_PROBABILITY = 0.5;

    /** The probability that a power loss hits all hosts that have a disk. */
    private static final double OUTAGE_PROBABILITY = 0.5;

    private static final Duration MIN_BRIEF_DURATION = Duration.ofMillis(1);
    private static final Duration MAX_BRIEF_DURATION = Duration.ofSeconds(1);

    /** The probability that a run prefers brief crashes, and also that a brief fault in such a run is a crash. */
    private static final double BRIEF_CRASH_PROBABILITY = 0.8;

    private static final List<RandomFault> HOST_FAULTS = List.of(
            RandomFault.CRASH,
            RandomFault.PARTITION,
            RandomFault.PAUSE,
            RandomFault.DISK_FULL,
            RandomFault.DISK_SLOW,
            RandomFault.DISK_FAILURE);
    private static final String JOURNAL_FAILURE = "akka.persistence.typed.internal.JournalFailureException";

    private enum Mode {
        /** Faults begin and end within each call that runs the simulation. */
        WITHIN_CALLS,
        /** Faults may outlast such a call, from {@link RandomFaults#start} until {@link RandomFaults#heal}. */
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
        double countOccurrence(long now) {
            double silence = (now - lastNanos) / (now + 1.0);
            lastNanos = now;
            return Math.max(1.0 / ++count, silence);
        }
    }

    private final World world;
    private final Randomness random;
    private final List<RandomFault> requestedKinds;
    private final List<RandomFault> enabledKinds; // the random subset of the requested kinds that this run uses
    private final double intensity;
    private final BriefFaultTrigger briefTrigger;
    private final boolean hasBriefCrashes;
    private final Set<RandomFault> injectableKinds = EnumSet.noneOf(RandomFault.class);
    private final Map<String, Activity> activities = new LinkedHashMap<>();
    private final List<VirtualProcess> excluded = new ArrayList<>();
    private final List<VirtualProcess> everPaused = new ArrayList<>();
    private final List<Runnable> repairs = new ArrayList<>(); // one action for each active fault, which ends it
    private Mode mode = Mode.WITHIN_CALLS;
    private boolean isTicking;
    private boolean hasInjected;
    private int callsInFlight;
    private long unstableUntilNanos; // until this time, a cluster may still be recovering from earlier faults
    private long quietFromNanos = Long.MAX_VALUE; // in the mode WITHIN_CALLS, all faults must end by this time

    FaultSchedule(World world) {
        this.world = world;
        this.random = world.randomness.fork("random faults");
        this.requestedKinds = world.settings.faults();
        this.enabledKinds = requestedKinds.isEmpty() ? requestedKinds : FaultChoices.subset(requestedKinds, random);
        this.intensity = FaultChoices.logUniform(MIN_INTENSITY, MAX_INTENSITY, random);
        var briefRandom = random.fork("brief faults");
        this.hasBriefCrashes =
                requestedKinds.contains(RandomFault.CRASH) && briefRandom.withProbability(BRIEF_CRASH_PROBABILITY);
        this.briefTrigger = new BriefFaultTrigger(briefRandom);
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
        for (var kind : requestedKinds) {
            coverage.add(
                    "the fault " + kind + " could never be injected: " + requirement(kind),
                    injectableKinds.contains(kind));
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
        quietFromNanos =
                deadline - Math.min(MAX_RECOVERY.toNanos(), (deadline - world.clock.nanos()) / RECOVERY_DIVISOR);
    }

    void onStarted(ActorSystem<?> system) {
        if (requestedKinds.isEmpty()) {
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
        long nanos = random.nextLong(Math.max(TICK.toNanos(), world.clock.nanos() / TICK_DIVISOR));
        Runnable tick = () -> {
            onActivity("tick", /* process= */ null);
            scheduleTick();
        };
        world.events.scheduleInBackground(nanos, tick);
    }

    /** Notes that a client has started a call, and arms a brief fault if one is due. */
    void onCallStart() {
        callsInFlight++;
        if (!requestedKinds.isEmpty()) {
            briefTrigger.armIfDue(world.clock.nanos());
        }
    }

    void onCallEnd() {
        callsInFlight--;
    }

    /** Treats a message as an activity if the application defines its class or receives it. */
    void onMessage(Cell receiver, Object message) {
        if (mode == Mode.OFF || message instanceof SystemMessage) {
            return;
        }
        boolean isInternal = IS_INTERNAL_MESSAGE.get(message.getClass());
        if (!isInternal || receiver.self().path().elements().head().equals("user")) {
            onActivity(StableNames.of(message.getClass()), world.process());
        }
    }

    /** May inject a crash, partition, pause or disk fault after the current turn, usually into the given process. */
    void onActivity(String type, @Nullable VirtualProcess process) {
        if (!canInject()) {
            return;
        }
        updateInjectableKinds();

        var choices = countAndRollFault(type);
        if (choices != null) {
            world.loop.runAfterTurn(() -> injectFault(process, choices));
        } else if (callsInFlight > 0) {
            var briefChoices = briefTrigger.countActivity();
            if (briefChoices != null) {
                world.loop.runAfterTurn(() -> injectBriefFault(process, briefChoices));
            }
        }
    }

    private void updateInjectableKinds() {
        for (var kind : HOST_FAULTS) {
            boolean isUnconfirmed = requestedKinds.contains(kind) && !injectableKinds.contains(kind);
            if (isUnconfirmed && !targets(kind).isEmpty()) {
                injectableKinds.add(kind);
            }
        }
    }

    /** Counts a journal operation, and returns whether the caller must fail it. If so, logs the injection. */
    boolean failsJournal(VirtualProcess client, Failure failure, String operation) {
        var kind = failure == Failure.REJECTION ? RandomFault.JOURNAL_REJECTION : RandomFault.JOURNAL_FAILURE;
        if (!requestedKinds.contains(kind) || !canInject()) {
            return false;
        }
        if (client.hasCrashed() || isExcluded(client)) {
            return false;
        }
        injectableKinds.add(kind);
        var choices = enabledKinds.contains(kind) ? countAndRollFault("failed " + failure) : null;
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
        return everPaused.contains(process) && world.supervisor.isUnknownToAMember(process);
    }

    /**
     * Returns whether an injection explains an actor's failure, and if so remembers the actor. In addition to the cases
     * of {@link #excuses(Throwable)}, this excuses a watcher that fails because a remembered actor has stopped.
     */
    boolean excuses(ActorRef actor, Throwable thrown) {
        boolean isExcused = excuses(thrown) || isExcusedDeathPact(PendingErrors.unwrap(thrown));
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
     * Returns whether an actor's failure is the expected reaction to an injection. An actor may stop with an injected
     * disk error. A persistent actor stops when its journal fails or times out. A shard throws in order to be restarted
     * when its store of remembered entities fails or times out.
     */
    boolean excuses(Throwable thrown) {
        var failure = PendingErrors.unwrap(thrown);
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
        boolean isOutage = injection.kind() == Injection.Kind.JOURNAL_FAILURE
                || !injection.duration().isZero();
        var recoveredAt = injection.at().plus(injection.duration()).plus(MAX_DURATION);
        return isOutage && recoveredAt.toNanos() > world.clock.nanos();
    }

    private static boolean isShardingRestart(Throwable failure) {
        var frames = failure.getStackTrace();
        return failure.getClass() == RuntimeException.class
                && frames.length > 0
                && frames[0].getClassName().startsWith(AkkaNames.PACKAGE + "cluster.sharding.");
    }

    // ---- choosing faults

    private boolean canInject() {
        if (requestedKinds.isEmpty() || mode == Mode.OFF) {
            return false;
        }
        boolean isRunningWorkload = world.loop.isInTurn() && !world.isStartingSystem();
        return isRunningWorkload && timeLeft().compareTo(MIN_DURATION) >= 0;
    }

    /** Returns the maximum duration of a fault that begins now. */
    private Duration timeLeft() {
        if (mode == Mode.CONTINUOUS) {
            return MAX_DURATION;
        }
        return Duration.ofNanos(Math.min(MAX_DURATION.toNanos(), quietFromNanos - world.clock.nanos()));
    }

    /** Counts an activity. Returns the random numbers for the fault that follows it, or null for no fault. */
    private @Nullable Randomness countAndRollFault(String type) {
        var activity = activities.computeIfAbsent(type, name -> new Activity(random.fork(name)));
        double probability = intensity * activity.countOccurrence(world.clock.nanos()) / Math.sqrt(activities.size());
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
            return candidates.filter(process -> isTarget(process, kind)).toList();
        }
        var spared = hosts(excluded);
        var targets =
                candidates.filter(process -> !spared.contains(process.host())).toList();
        return hosts(targets).size() < 2 ? List.of() : targets;
    }

    private boolean isTarget(VirtualProcess process, RandomFault kind) {
        if (!process.isRunning() || isExcluded(process)) {
            return false;
        }
        boolean needsDisk = VirtualDisks.FAULTS.contains(kind);
        return world.processes.isRestartable(process) && (!needsDisk || hasDisk(process));
    }

    /**
     * Returns whether the cluster, if there is one, has recovered from earlier faults. Until then, the only fault
     * injected into a host is an ordinary crash. A node that is cut off while it has a stale view of reachability can
     * defeat the split brain resolver, which would fail any application.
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

    /** Injects a fault of a random kind. Each fault that is still active makes another one less likely. */
    private void injectFault(@Nullable VirtualProcess activeProcess, Randomness choices) {
        var kinds = enabledHostFaults();
        if (kinds.isEmpty() || !canInject()) {
            return;
        }
        if (!choices.withProbability(StrictMath.pow(OVERLAP_PROBABILITY, repairs.size()))) {
            return;
        }

        var kind = choices.pick(kinds);
        var duration = chooseDuration(kind, choices);
        var targets = chooseTargets(kind, activeProcess, choices);
        if (!targets.isEmpty()) {
            inject(kind, targets, duration, choices);
        }
    }

    private void injectBriefFault(@Nullable VirtualProcess activeProcess, Randomness choices) {
        var kinds = enabledHostFaults();
        if (kinds.isEmpty() || !canInject()) {
            return;
        }
        if (!isClusterStable()) {
            return;
        }

        boolean prefersCrash = hasBriefCrashes && choices.withProbability(BRIEF_CRASH_PROBABILITY);
        var kind = prefersCrash ? RandomFault.CRASH : choices.pick(kinds);
        var duration = chooseBriefDuration(choices);
        var targets = chooseTargets(kind, activeProcess, choices);
        if (targets.isEmpty()) {
            return;
        }
        if (kind == RandomFault.CRASH) {
            crashBriefly(targets, duration, choices);
        } else {
            inject(kind, targets, duration, choices);
        }
    }

    private List<RandomFault> enabledHostFaults() {
        return enabledKinds.stream().filter(HOST_FAULTS::contains).toList();
    }

    /** Returns the possible targets in random order, but usually with the process of the last activity first. */
    private List<VirtualProcess> chooseTargets(
            RandomFault kind, @Nullable VirtualProcess activeProcess, Randomness choices) {
        var targets = new ArrayList<>(targets(kind));
        if (targets.isEmpty()) {
            return targets;
        }
        choices.fork("targets").shuffle(targets);
        if (choices.withProbability(BYSTANDER_PROBABILITY)) {
            return targets;
        }
        if (activeProcess != null && targets.remove(activeProcess)) {
            targets.add(0, activeProcess);
        }
        return targets;
    }

    /**
     * Chooses the duration of a fault. A third of the faults last at least half of the maximum, so that failure
     * detectors and downing have time to react.
     */
    private Duration chooseDuration(RandomFault kind, Randomness choices) {
        var remaining = timeLeft();
        var longest = kind == RandomFault.CRASH && remaining.compareTo(MAX_CRASH_DURATION) > 0
                ? MAX_CRASH_DURATION
                : remaining;
        var shortest = choices.nextInt(3) == 0 ? longest.dividedBy(2) : MIN_DURATION;
        return FaultChoices.duration(shortest, longest, choices);
    }

    private Duration chooseBriefDuration(Randomness choices) {
        var remaining = timeLeft();
        var longest = remaining.compareTo(MAX_BRIEF_DURATION) < 0 ? remaining : MAX_BRIEF_DURATION;
        return FaultChoices.duration(MIN_BRIEF_DURATION, longest, choices);
    }

    // ---- injecting faults

    private void inject(RandomFault kind, List<VirtualProcess> targets, Duration duration, Randomness choices) {
        switch (kind) {
            case CRASH -> crash(targets, duration, choices);
            case PAUSE -> pause(targets.get(0), duration, choices);
            case PARTITION -> partition(hosts(targets), duration, choices);
            default -> injectDiskFault(kind, targets.get(0), duration, choices);
        }
    }

    /**
     * Crashes the first target, all targets but the first, or all targets. Sparing the first is interesting because it
     * keeps acting on replies that the crashed targets may have forgotten. Several systems crash together only if they
     * have disks, because a quorum would otherwise lose its state.
     */
    private void crashBriefly(List<VirtualProcess> targets, Duration duration, Randomness choices) {
        boolean isPowerLoss = choices.withProbability(POWER_LOSS_PROBABILITY);
        var first = targets.subList(0, 1);
        var withDisk = targets.stream().filter(this::hasDisk).toList();
        var others = withDisk.stream().filter(target -> !first.contains(target)).toList();
        var victims = choices.pick(List.of(first, others, others, withDisk)); // the others are twice as likely
        for (var victim : victims.isEmpty() ? first : victims) {
            crash(victim, isPowerLoss, duration, choices.fork(victim.name()));
        }
    }

    /**
     * Crashes the first target. A power loss sometimes also hits all other targets that have a disk, because replication
     * hides a missing fsync unless the other replicas lose power too.
     */
    private void crash(List<VirtualProcess> targets, Duration duration, Randomness choices) {
        var first = targets.get(0);
        boolean isPowerLoss = choices.withProbability(POWER_LOSS_PROBABILITY);
        crash(first, isPowerLoss, duration, choices);
        boolean mayBeOutage = isPowerLoss && hasDisk(first);
        if (mayBeOutage && choices.withProbability(OUTAGE_PROBABILITY)) {
            for (var other : targets) {
                if (other != first && hasDisk(other)) {
                    var processChoices = choices.fork(other.name());
                    crash(other, isPowerLoss, chooseDuration(RandomFault.CRASH, processChoices), processChoices);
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
            everPaused.add(process);
            repairAfter(duration, () -> {
                if (world.journal.isUsedBy(process)) {
                    world.supervisor.onStorageFault(process); // a recovery may have timed out
                }
                process.resume();
            });
        }
    }

    private void injectDiskFault(RandomFault kind, VirtualProcess process, Duration duration, Randomness choices) {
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

    /** Logs the fault and returns true, unless the filter of a rerun leaves it out. */
    private boolean admit(Injection.Kind kind, String target, Randomness choices, Duration duration) {
        long number = choices.fork("number").nextInt(Integer.MAX_VALUE); // the same when earlier faults are left out
        boolean isAdmitted = world.injections.admit(kind, target, number, duration.toNanos());
        hasInjected |= isAdmitted;
        return isAdmitted;
    }

    /** Schedules the end of a fault, and marks the cluster as unstable until it has had time to recover. */
    private void repairAfter(Duration duration, Runnable repair) {
        var recovery = duration.multipliedBy(2).plus(FAILURE_DETECTION_TIME); // TCP's backoff can double an outage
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
