package io.ringsim.scenario.generate;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.HostStep;
import io.ringsim.scenario.HostStep.Control;
import io.ringsim.scenario.HostStep.Statement;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates the timeline of a ring of hosts: first starts, faults, operations and schema changes. Times are in
 * milliseconds.
 *
 * <p>A run loses at most one host's data, by a lost disk or a removal, because that is what a write at QUORUM survives.
 */
public final class HostStepGenerator {
    private static final List<String> RECURRING =
            List.of("crash", "kill", "stop", "restart-all", "pause", "partition", "cleanup");
    private static final List<String> LOSSES = List.of("lose-disk", "remove", "decommission");
    private static final List<String> STATEMENTS = List.of("alter", "drop", "truncate");

    /** The names that {@code mix:} accepts. */
    public static final List<String> KINDS = Stream.of(
                    List.of("staggered-start", "join", "corrupt-transfer"), RECURRING, LOSSES, STATEMENTS)
            .flatMap(List::stream)
            .toList();

    /** The first table is never dropped or truncated, so every acknowledged write to it is checked at the end. The last one is created and dropped with its keyspace. */
    private static final List<String> TABLES = List.of("t1", "t2", "app.t3");

    private static final double KIND_PROBABILITY = 0.6;
    private static final Optional<Duration> RETRY = Optional.of(Duration.ofSeconds(2));

    /** The time that the seeds need to form a ring after they have started. */
    private static final long FORMATION = 20_000;

    /** The period in which a host runs, by the steps so far. */
    private record Uptime(int host, long from, long until) {}

    private final HostsSpec hosts;
    private final RandomSteps settings;
    private final Randomness random;
    private final List<String> kinds = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    /** The time of the last start of each host that has not been stopped since. The time can be in the future. */
    private final SortedMap<Integer, Long> upSince = new TreeMap<>();

    private final List<Uptime> uptimes = new ArrayList<>();
    private final List<Uptime> partitions = new ArrayList<>();

    HostStepGenerator(HostsSpec hosts, RandomSteps settings, Randomness random) {
        this.hosts = hosts;
        this.settings = settings;
        this.random = random;
    }

    /** Returns the steps in time order. */
    List<Step> generate() {
        settings.kinds().stream()
                .filter(kind -> random.withProbability(KIND_PROBABILITY))
                .forEach(kinds::add);
        if (kinds.isEmpty()) {
            kinds.add(random.pick(settings.kinds()));
        }
        long from = Math.max(settings.from().toMillis(), startSeeds());
        long until = Math.max(from + 1, settings.until().toMillis());
        faults(from, until, join(from, until));
        upSince.forEach((host, since) -> uptimes.add(new Uptime(host, since, Long.MAX_VALUE)));
        statements(from, until);
        steps.sort(Comparator.comparing(step -> ((Step.At) step.start()).time()));
        return steps;
    }

    /** Starts the seeds and creates the tables. Returns the time from which faults make sense. */
    private long startSeeds() {
        var seeds = new ArrayList<>(hosts.numbers().subList(0, hosts.seeds()));
        random.shuffle(seeds);
        boolean isStaggered = kinds.contains("staggered-start");
        long at = 0;
        for (int seed : seeds) {
            at += upSince.isEmpty() ? 0 : random.nextLong(isStaggered ? 20_000 : 1_000);
            start(at, Control.Kind.START, seed);
        }
        // After a staggered start, the clients do not wait for the ring: they use a node as soon as it lets them.
        for (var table : TABLES) {
            var create = new Statement(Statement.Kind.CREATE, table, nodeOf(seeds.get(0)));
            steps.add(new Step(new Step.At(Duration.ofMillis(isStaggered ? 0 : FORMATION)), create, RETRY));
        }
        return isStaggered ? 0 : FORMATION + 5_000;
    }

    /** Starts the other hosts in the first third of the period. Returns the time by which they have probably joined. */
    private long join(long from, long until) {
        long formed = Math.max(from, upSince.values().stream().reduce(0L, Math::max) + FORMATION);
        long joined = formed;
        if (kinds.contains("join") || kinds.contains("remove") || kinds.contains("decommission")) {
            for (int host : hosts.numbers().subList(hosts.seeds(), hosts.count())) {
                long at = formed + random.nextLong(1 + (until - from) / 6);
                start(at, Control.Kind.START, host);
                corruptTransfer(at, host);
                joined = Math.max(joined, at)
                        + hosts.nodes() * (hosts.ringDelay().toMillis() + 15_000);
            }
        }
        return joined;
    }

    private void faults(long from, long until, long joined) {
        var recurring = RECURRING.stream().filter(kinds::contains).toList();
        var losses = LOSSES.stream()
                .filter(kinds::contains)
                .filter(kind -> kind.equals("lose-disk") || upSince.size() > HostsSpec.REPLICATION_FACTOR)
                .toList();
        long lossAt = losses.isEmpty() || joined >= until ? Long.MAX_VALUE : random.nextLong(joined, until);
        long pace = random.pick(List.of(20_000L, 40_000L, 90_000L));
        // Faults delay a join, and a loss is skipped until all hosts have joined.
        boolean protectsJoin = lossAt < until && upSince.size() > hosts.seeds() && random.withProbability(0.75);
        for (long at = (protectsJoin ? joined : from) + random.nextLong(pace); Math.min(at, lossAt) < until; ) {
            if (lossAt <= at) {
                var up = upAt(lossAt);
                lossAt = up.isEmpty() ? lossAt + 1_000 : lose(random.pick(losses), lossAt, random.pick(up));
            } else {
                if (!recurring.isEmpty() && !upAt(at).isEmpty()) {
                    fault(random.pick(recurring), at);
                }
                at += 1_000 + random.nextLong(pace);
            }
        }
    }

    private void fault(String kind, long at) {
        int host = random.pick(upAt(at));
        switch (kind) {
            case "crash" -> restart(at, Control.Kind.CRASH, List.of(host), 45_000);
            case "kill" -> restart(at, Control.Kind.KILL, List.of(host), 90_000);
            case "stop" -> restart(at, Control.Kind.STOP, List.of(host), 45_000);
            case "restart-all" -> restart(at, anyShutdown(), upAt(at), 30_000);
            case "pause" -> add(at, new Control(Control.Kind.PAUSE, List.of(host), length()));
            case "partition" -> {
                var side = Stream.of(host, random.withProbability(0.25) ? random.pick(upAt(at)) : host)
                        .distinct()
                        .toList();
                var length = length();
                add(at, new Control(Control.Kind.PARTITION, side, length));
                partitions.add(new Uptime(host, at, at + length.toMillis()));
            }
            case "cleanup" -> add(at, new Control(Control.Kind.CLEANUP, host));
            default -> throw new IllegalArgumentException("unknown kind " + kind);
        }
    }

    /** Takes the data of a host out of the ring. Returns the time of the next loss, which is never. */
    private long lose(String kind, long at, int host) {
        if (kind.equals("decommission")) { // loses nothing, so no repair follows; faults continue to target the host
            add(at, new Control(Control.Kind.DECOMMISSION, host));
            return Long.MAX_VALUE;
        }
        long back = at + 1_000 + random.nextLong(20_000);
        if (kind.equals("remove")) {
            shutDown(at, anyShutdown(), List.of(host));
            add(back, new Control(Control.Kind.REMOVE, host));
            if (random.nextBoolean()) { // the removed host returns with its old data
                start(back + 60_000 + random.nextLong(30_000), Control.Kind.START, host);
                upSince.remove(host);
            }
        } else {
            shutDown(at, Control.Kind.LOSE_DISK, List.of(host));
            if (kinds.contains("restart-all") && random.nextBoolean() && !upAt(at).isEmpty()) {
                restart(at, anyShutdown(), upAt(at), 45_000);
            }
            start(back, random.nextBoolean() ? Control.Kind.REPLACE : Control.Kind.START, host);
            corruptTransfer(back, host);
        }
        if (random.nextBoolean()) { // a repair would hide the writes that streaming has missed
            add(back, new Control(Control.Kind.REPAIR, List.of(), Duration.ZERO));
        }
        return Long.MAX_VALUE;
    }

    private void corruptTransfer(long at, int receiver) {
        if (kinds.contains("corrupt-transfer")) {
            add(at, new Control(Control.Kind.CORRUPT_TRANSFER, receiver));
        }
    }

    /** Adds schema changes at random times, and on both sides of partitions. */
    private void statements(long from, long until) {
        var changes = STATEMENTS.stream().filter(kinds::contains).toList();
        if (changes.isEmpty()) {
            return;
        }
        for (long at = from + random.nextLong(40_000); at < until; at += 1 + random.nextLong(40_000)) {
            var table = random.pick(TABLES);
            for (int concurrent = random.withProbability(0.25) ? 2 : 1; concurrent > 0; concurrent--) {
                change(random.pick(changes), table, at, runningAt(at));
            }
        }
        for (var partition : partitions) {
            var table = random.pick(TABLES);
            for (int count = random.nextInt(4); count > 0; count--) {
                long at = random.nextLong(partition.from(), partition.until());
                boolean isCutOff = random.nextBoolean();
                var side = runningAt(at).stream().filter(host -> (host == partition.host()) == isCutOff);
                change(random.pick(changes), table, at, side.toList());
            }
        }
    }

    private void change(String kind, String chosen, long at, List<Integer> candidates) {
        if (candidates.isEmpty()) {
            return;
        }
        var via = nodeOf(random.pick(candidates));
        if (kind.equals("alter")) {
            add(at, new Statement(Statement.Kind.ALTER, chosen, via));
            return;
        }
        var table = chosen.equals(TABLES.get(0)) ? TABLES.get(1) : chosen;
        add(at, new Statement(kind.equals("drop") ? Statement.Kind.DROP : Statement.Kind.TRUNCATE, table, via));
        long later = at + 100 + random.nextLong(5_000);
        if (kind.equals("drop") && !runningAt(later).isEmpty()) {
            add(later, new Statement(Statement.Kind.CREATE, table, nodeOf(random.pick(runningAt(later)))));
        }
    }

    /** Shuts hosts down at once, and starts each again at a random time. */
    private void restart(long at, Control.Kind shutdown, List<Integer> targets, long longest) {
        shutDown(at, shutdown, targets);
        targets.forEach(host -> start(at + 1_000 + random.nextLong(longest), Control.Kind.START, host));
    }

    private void shutDown(long at, Control.Kind kind, List<Integer> targets) {
        add(at, new Control(kind, targets, Duration.ZERO));
        for (int host : targets) {
            uptimes.add(new Uptime(host, upSince.getOrDefault(host, at), at));
            upSince.remove(host);
        }
    }

    private void start(long at, Control.Kind kind, int host) {
        add(at, new Control(kind, host));
        upSince.put(host, at);
    }

    private Control.Kind anyShutdown() {
        return random.pick(List.of(Control.Kind.CRASH, Control.Kind.KILL, Control.Kind.STOP));
    }

    private Duration length() {
        return Duration.ofMillis(1_000 + random.nextLong(40_000));
    }

    /** Returns the hosts that run at the given time, which must not be before the last generated shutdown. */
    private List<Integer> upAt(long at) {
        return upSince.keySet().stream()
                .filter(host -> upSince.getOrDefault(host, at) < at)
                .toList();
    }

    /** Returns the hosts that run at any given time, once all faults have been generated. */
    private List<Integer> runningAt(long at) {
        return uptimes.stream()
                .filter(uptime -> uptime.from() < at && at < uptime.until())
                .map(Uptime::host)
                .toList();
    }

    private NodeId nodeOf(int host) {
        return random.pick(hosts.nodesOf(host));
    }

    private void add(long at, HostStep action) {
        steps.add(new Step(new Step.At(Duration.ofMillis(at)), action));
    }
}
