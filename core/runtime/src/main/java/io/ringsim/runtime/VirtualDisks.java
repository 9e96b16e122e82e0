package io.ringsim.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The disks of one simulation, by the names that the test gave to {@link Simulation#directory}. */
final class VirtualDisks {
    static final List<RandomFault> FAULTS =
            List.of(RandomFault.DISK_FULL, RandomFault.DISK_SLOW, RandomFault.DISK_FAILURE);

    private static final Pattern NAME = Pattern.compile("\\w[\\w.@-]*");

    private final World world;
    private final Map<String, VirtualDisk> disks = new LinkedHashMap<>();

    VirtualDisks(World world) {
        this.world = world;
    }

    Path directory(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid name of a directory: use letters, digits"
                            + " and _ . @ -, as in \"n1\", and Files.createDirectories for subdirectories");
        }
        return disks.computeIfAbsent(name, any -> new VirtualDisk(world, name)).directory();
    }

    /** Injects a fault that the test has asked for. */
    Runnable inject(Path path, RandomFault kind, long nanos) {
        if (!FAULTS.contains(kind)) {
            throw new IllegalArgumentException(kind + " is not a disk fault; use one of " + FAULTS);
        }
        if (nanos <= 0) {
            throw new IllegalArgumentException("the duration of a disk fault must be positive");
        }
        for (var disk : disks.values()) {
            if (disk.directory().getFileSystem().equals(path.getFileSystem())) {
                var now = world.clock.now();
                var injection = new Injection(
                        Injection.Kind.valueOf(kind.name()), disk.name, /* number= */ 0, now, Duration.ofNanos(nanos));
                world.recordFault(disk.name, InjectionText.describeEvent(injection));
                return disk.inject(kind, nanos);
            }
        }
        throw new IllegalArgumentException(path + " is not on a disk of this simulation; use simulation.directory");
    }

    List<VirtualDisk> of(VirtualProcess process) {
        return disks.values().stream().filter(disk -> disk.belongsTo(process)).toList();
    }

    /** Returns the nanoseconds until no disk of the process is full or failing any more. */
    long nanosUntilUsable(VirtualProcess process) {
        long nanos = 0;
        for (var disk : of(process)) {
            nanos = Math.max(nanos, disk.nanosLeft(RandomFault.DISK_FULL));
            nanos = Math.max(nanos, disk.nanosLeft(RandomFault.DISK_FAILURE));
        }
        return nanos;
    }
}
