package io.ringsim.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.engine.TableDirectories;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file and directory that a small host has on its disks, starts the host, lets it repair itself, puts the
 * original back, and starts it again. The rules know nothing of any kind of file:
 *
 * <ul>
 *   <li>Each read is right or fails, or the host refuses to start and names the file. For a file {@code identity-*}, it
 *       names the directory that the file identifies.
 *   <li>While a read fails, no file is deleted that a start without damage keeps, except those of a secondary index.
 *   <li>No read fails once two intact replicas have repaired the third, or once the original is back.
 * </ul>
 *
 * <p>{@code -Dringsim.damage=REGEX} selects cases by their names.
 */
@Tag("agent")
@Tag("full")
class SmallDamageTest {
    private static final String SELECTION = System.getProperty("ringsim.damage", ".*");
    private static final Duration REPAIR_TIME = Duration.ofSeconds(45);
    private static final NodeId FIRST_NODE = new NodeId("host1-1");
    private static final NodeId HOST = new NodeId("host");

    private enum Damage {
        FLIP_FIRST,
        FLIP_MIDDLE,
        FLIP_LAST,
        SHORTEN,
        /** On its return, a directory is copied into the one that the host has created. */
        DELETE,
        /** On its return, a directory replaces the one that the host has created. */
        MOVE_AWAY;

        /** Damages the used part of a file, which excludes the zeros of preallocated space. */
        byte[] apply(byte[] content) {
            int used = content.length;
            while (used > 1 && content[used - 1] == 0) {
                used--;
            }
            var damaged = Arrays.copyOf(content, this == SHORTEN ? used / 2 : content.length);
            switch (this) {
                case FLIP_FIRST -> damaged[0] ^= 1;
                case FLIP_MIDDLE -> damaged[used / 2] ^= 1;
                case FLIP_LAST -> damaged[Math.max(0, used - 2)] ^= 1;
                case SHORTEN, DELETE, MOVE_AWAY -> {}
            }
            return damaged;
        }
    }

    /** The damage of one path, on each of the disks. */
    private record Case(List<NodeId> disks, String path, Damage damage) {
        @Override
        public String toString() {
            return damage + " " + path + " on " + disks;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        1; true;  DELETE data/shop/notes[^/]*/(rs-\\d+-big-Data.db|manifest) .*|FLIP_MIDDLE data/shop/notes[^/]*/rs-\\d+-big-Data.db .*|FLIP_LAST commitlog/.*
        3; false; DELETE data/shop on .*
        """)
    void typicalDamageGivesNoFalseAnswer(int replicas, boolean isKilled, String selection) throws IOException {
        assertThat(check(SmallHost.store(replicas, isKilled), selection)).isEmpty();
    }

    @Tag("nightly")
    @Test
    void noDamageOfTheOnlyReplicaGivesAFalseAnswer() throws IOException {
        check(SmallHost.store(1, /* isKilled= */ true), SELECTION);
    }

    @Tag("nightly")
    @Test
    void noDamageAmongThreeReplicasGivesAFalseAnswer() throws IOException {
        check(SmallHost.store(3, /* isKilled= */ true), SELECTION);
    }

    /** A clean stop leaves no write in the commit log. Its SSTables are like those of a killed host. */
    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noDamageAfterACleanStopGivesAFalseAnswer(int replicas) throws IOException {
        check(SmallHost.store(replicas, /* isKilled= */ false), "(?!.*-big-)" + SELECTION);
    }

    /** Returns the cases in which the host refuses the original, which its first start has outdated. */
    private static List<Case> check(SmallHost.Stored stored, String selection) throws IOException {
        var cases = cases(stored).stream()
                .filter(one -> one.toString().matches(selection))
                .toList();
        var kept = keptWithoutDamage(stored);
        var violations = new ArrayList<String>();
        var outdated = new ArrayList<Case>();
        for (var one : cases) {
            try (var ring = new SmallHost(stored)) {
                if (!new Run(stored, one, kept, ring).check()) {
                    outdated.add(one);
                }
            } catch (AssertionError | RuntimeException violation) {
                violations.add(one + ": " + violation.getMessage() + "\n");
                System.out.print(violations.getLast());
            }
        }
        System.out.println(cases.size() + " cases of damage with " + stored.replicas() + " replicas");
        assertThat(cases).isNotEmpty();
        assertThat(String.join("", violations)).isEmpty();
        return outdated;
    }

    /** Returns each damage of each file of the host and of its first node, and the loss of each directory of one or all nodes. */
    private static List<Case> cases(SmallHost.Stored stored) throws IOException {
        var cases = new ArrayList<Case>();
        var nodes = stored.disks().keySet().stream()
                .filter(name -> !name.equals(HOST))
                .toList();
        for (var name : List.of(HOST, FIRST_NODE)) {
            var directories = new TreeSet<String>();
            for (var file : files(stored.disk(name), "").entrySet()) {
                var path = file.getKey();
                for (var damage :
                        EnumSet.range(file.getValue().isEmpty() ? Damage.DELETE : Damage.FLIP_FIRST, Damage.DELETE)) {
                    cases.add(new Case(List.of(name), path, damage));
                }
                for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                    directories.add(path.substring(0, slash));
                }
            }
            for (var directory : directories) {
                for (var damage : List.of(Damage.DELETE, Damage.MOVE_AWAY)) {
                    cases.add(new Case(List.of(name), directory, damage));
                    if (name.equals(FIRST_NODE) && nodes.size() > 1) {
                        cases.add(new Case(nodes, directory, damage));
                    }
                }
            }
        }
        return cases;
    }

    /** Returns the files of the first node that are unchanged after a start without damage. */
    private static SortedMap<String, Bytes> keptWithoutDamage(SmallHost.Stored stored) throws IOException {
        try (var ring = new SmallHost(stored)) {
            assertThat(ring.start()).isEmpty();
            ring.runFor(REPAIR_TIME);
            assertThat(ring.read(ConsistencyLevel.ALL)).isEqualTo(new SmallHost.Reads(List.of(), List.of()));
            var kept = files(stored.disk(FIRST_NODE), "");
            kept.entrySet().retainAll(files(ring.disk(FIRST_NODE), "").entrySet());
            kept.keySet().removeIf(path -> path.contains("_idx/"));
            return kept;
        }
    }

    private static SortedMap<String, Bytes> files(Disk disk, String prefix) throws IOException {
        var files = new TreeMap<String, Bytes>();
        for (var name : disk.list(prefix.replaceAll("/$", ""))) {
            if (name.endsWith("/")) {
                files.putAll(files(disk, prefix + name));
            } else {
                files.put(prefix + name, Bytes.wrap(WholeFiles.read(disk, prefix + name, 0, Integer.MAX_VALUE, "")));
            }
        }
        return files;
    }

    private static void require(boolean holds, Object violation) {
        if (!holds) {
            throw new AssertionError(violation);
        }
    }

    private record Run(SmallHost.Stored stored, Case one, Map<String, Bytes> kept, SmallHost ring) {
        /** Returns false if the host refuses to start after the return. */
        boolean check() throws IOException {
            for (var name : one.disks()) {
                var disk = ring.disk(name);
                if (one.damage() == Damage.DELETE || one.damage() == Damage.MOVE_AWAY) {
                    delete(disk);
                } else {
                    var content =
                            requireNonNull(originals(name).get(one.path())).toArray();
                    write(disk, one.path(), one.damage().apply(content));
                }
            }
            boolean hasIntactQuorum = one.disks().size() * 2 < stored.replicas();
            boolean hasStarted = startAndRead("after the damage", hasIntactQuorum, this::isDamaged);
            if (!EnumSet.of(Damage.FLIP_MIDDLE, Damage.DELETE, Damage.MOVE_AWAY).contains(one.damage())) {
                return true;
            }

            if (hasStarted) {
                ring.stop();
            }
            var stillKept = new TreeMap<>(kept); // a compaction may have replaced files after the repair
            var present = files(ring.disk(FIRST_NODE), "");
            stillKept.entrySet().removeIf(file -> !isDamaged(file.getKey()) && !present.containsValue(file.getValue()));
            try (var restarted = new SmallHost(ring.stored())) {
                boolean startsAgain = new Run(stored, one, stillKept, restarted).putBack();
                require(startsAgain || hasStarted, "refuses to start although the original is back");
                return startsAgain;
            }
        }

        private boolean putBack() throws IOException {
            for (var name : one.disks()) {
                var disk = ring.disk(name);
                if (one.damage() == Damage.MOVE_AWAY) {
                    delete(disk);
                }
                for (var original : originals(name).entrySet()) {
                    write(disk, original.getKey(), original.getValue().toArray());
                }
            }
            return startAndRead("after the return", /* mustHeal= */ true, any -> false);
        }

        private boolean isDamaged(String path) {
            return path.equals(one.path()) || path.startsWith(one.path() + "/");
        }

        private SortedMap<String, Bytes> originals(NodeId name) throws IOException {
            var files = files(stored.disk(name), "");
            files.keySet().removeIf(path -> !isDamaged(path));
            return files;
        }

        private void delete(Disk disk) throws IOException {
            if (disk.list(one.path()).isEmpty()) {
                disk.delete(one.path());
            } else {
                TableDirectories.delete(disk, one.path());
            }
        }

        private static void write(Disk disk, String path, byte[] content) throws IOException {
            WholeFiles.write(disk, path, content);
            disk.syncDirectory(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
        }

        /** Returns false if the host refuses to start. */
        private boolean startAndRead(String when, boolean mustHeal, Predicate<String> isGone) throws IOException {
            var refusal = ring.start();
            if (refusal.isPresent()) {
                var name = one.path().replaceAll("/identity-[^/]*$", "").replaceAll(".*/", "");
                boolean isOutdated = one.path().equals(Inventory.NAME) && !isGone.test(one.path());
                require(
                        isOutdated || refusal.get().contains(name),
                        when + ", the refusal lacks the name: " + refusal.get());
                requireKept(when, isGone);
                return false;
            }
            read(when, ConsistencyLevel.QUORUM);
            var failed = read(when, ConsistencyLevel.ALL);
            for (int round = 0; round < 6 && (round == 0 || !failed.isEmpty()); round++) {
                ring.runFor(REPAIR_TIME);
                read(when + " and the repairs", ConsistencyLevel.QUORUM);
                failed = read(when + " and the repairs", ConsistencyLevel.ALL);
            }
            if (!failed.isEmpty()) {
                require(!mustHeal, when + ", still fails: " + failed.getFirst());
                requireKept(when, isGone);
            }
            return true;
        }

        /** Returns the reads that have failed. */
        private List<String> read(String when, ConsistencyLevel level) {
            var reads = ring.read(level);
            require(
                    reads.wrong().isEmpty(),
                    when + ", wrong: " + reads.wrong().stream().limit(1).toList());
            return reads.failed();
        }

        /**
         * Returns whether a repair that merges the replicas can have started a compaction of an undamaged table's SSTable. The
         * reads after the return of the original show that no row is lost.
         */
        private boolean mayBeCompacted(String path) {
            return one.disks().size() > 1
                    && one.path().startsWith("data/system")
                    && path.matches("data/shop/.*-big-.*");
        }

        private void requireKept(String when, Predicate<String> isGone) throws IOException {
            var present = files(ring.disk(FIRST_NODE), "");
            kept.forEach((path, content) -> require(
                    isGone.test(path)
                            || mayBeCompacted(path)
                            || present.containsKey(path)
                            || present.containsValue(content),
                    when + ", has deleted the intact " + path));
        }
    }
}
