package io.ringsim.nodetool;

import io.ringsim.data.Amounts;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The data disks in one or more outputs of {@code df}.
 *
 * @param disks the disk of each node that has an output. Outputs without a name stand for the other nodes, which get the
 *     fullest disk, if no output has a name or there are as many outputs as nodes.
 * @param usedBytes the used space on the data disk of each named node, and the least on those of unnamed nodes
 */
record DiskFree(SortedMap<NodeId, DiskSpace> disks, Map<Optional<NodeId>, Long> usedBytes, String summary) {
    private static final String SIZE = "(\\d[\\d.,]{0,17}[kKMGTP]?[iB]{0,2})(?: +|$)";
    /** Captures the size (1), the used (2) and the available space (3), the percentage (4) and the mount point (5) of a row. */
    static final String ROW_PATTERN = "(?<!\\S)" + SIZE + SIZE + SIZE + "(\\d+) ?%[^/]*(/.*)";

    private static final String COLUMN =
            "(Filesystem|Type|Size|\\w+-blocks|Used|Avail|Available|Use%|Capacity|File|Mounted on)";
    private static final String OTHER_HEADER = "^(?!.*(Size|blocks) +Used +Avail\\w* +(Use%|Capacity) +Mounted on *$)"
            + "(.*(?<!\\S)" + COLUMN + " +" + COLUMN + "| *Avail) *$";
    private static final String OTHER_COMMAND = "\\bdf [^;|&]*--output(?!=\\S*size,used,avail,pcent,target(?![,\\w]))";

    /** Matches a line with a path, a percentage and two adjacent sizes, in any order. */
    private static final String ANY_ROW = "^(?! *#)(?=.*(?<!\\S)/)(?=.* \\d+ ?%).*(?<!\\S)" + SIZE + SIZE;

    /** Matches a line that shows a table of df with other columns than the default ones, unless the line is a valid row. */
    static final String OTHER_COLUMNS_PATTERN = OTHER_HEADER + "|" + OTHER_COMMAND + "|" + ANY_ROW;

    /** The percentage points by which the rounded sizes of {@code df -h} can differ from its percentage. */
    private static final int ROUNDING_POINTS = 5;

    private static final Pattern ROW = Pattern.compile(ROW_PATTERN);
    private static final Pattern OTHER_COLUMNS = Pattern.compile(OTHER_COLUMNS_PATTERN);
    private static final Pattern BLOCKS = Pattern.compile("\\b(\\d{1,7}[kKMGT]?i?B?(?=-[bB]l)|1K(?=-|\\s+\\p{L}))");
    private static final Pattern VIRTUAL = Pattern.compile("\\b(\\w*tmpfs|udev|devfs|shm|efivarfs)\\b|/dev/loop");

    private record Mount(String path, DiskSpace space, long used) {
        /** Returns whether the paths differ only in their numbers, as {@code /data1} and {@code /data2} do. */
        boolean isNumberedSiblingOf(Mount other) {
            return !path.equals(other.path) && path.replaceAll("\\d+", "0").equals(other.path.replaceAll("\\d+", "0"));
        }

        /** Returns a higher number for a path that is more likely to hold the data directory. */
        int rank() {
            if (path.matches(".*(log|backup|hints|caches|/etc/|/boot).*")) {
                return -1;
            }
            return (path.matches(".*(cassandra|scylla).*") ? 2 : 0) + (path.contains("data") ? 1 : 0);
        }
    }

    /** One output of df, with the node that it belongs to if the text names one. */
    private record Output(String file, Optional<NodeId> node, List<Mount> mounts) {
        /** Returns the sum of the mounts that hold the data directories. */
        Mount dataMount(List<String> directories) {
            List<Mount> dataMounts = directories.isEmpty()
                    ? likelyDataMounts()
                    : directories.stream().map(this::mountOf).distinct().toList();
            String paths = dataMounts.stream().map(Mount::path).collect(Collectors.joining(" and "));
            var space = dataMounts.stream()
                    .map(Mount::space)
                    .reduce(DiskSpace::plus)
                    .orElseThrow();
            long used = dataMounts.stream().mapToLong(Mount::used).sum();
            return new Mount(paths + (dataMounts.size() > 1 ? " together" : ""), space, used);
        }

        private Mount mountOf(String directory) {
            return mounts.stream()
                    .filter(mount -> mount.path.equals("/") || (directory + "/").startsWith(mount.path + "/"))
                    .max(Comparator.comparingInt(mount -> mount.path.length()))
                    .orElseThrow(() -> BadInputException.in(
                            file,
                            "df lists no mount that holds " + directory,
                            "add its mount, or resolve symbolic links in data_file_directories"));
        }

        /** Returns the most likely data mount and its numbered siblings. */
        private List<Mount> likelyDataMounts() {
            Mount best = Collections.max(
                    mounts, Comparator.comparingInt(Mount::rank).thenComparingLong(mount -> mount.space.capacity()));
            return mounts.stream()
                    .filter(mount -> mount.equals(best) || mount.isNumberedSiblingOf(best))
                    .distinct()
                    .toList();
        }
    }

    /**
     * Reads the outputs of df, and finds the data disk in each.
     *
     * @param directories the data directories of cassandra.yaml, or an empty list to guess the mounts by their paths
     */
    static DiskFree read(List<Source> sources, List<NodeId> nodes, List<String> directories) {
        var names = new NodeNames(nodes);
        List<Output> outputs = sources.stream()
                .flatMap(source -> parseOutputs(source, names).stream())
                .toList();
        Mount fullest = outputs.stream()
                .map(output -> output.dataMount(directories))
                .min(Comparator.comparingLong(mount -> mount.space.free()))
                .orElseThrow();
        var disks = new TreeMap<NodeId, DiskSpace>();
        var usedBytes = new LinkedHashMap<Optional<NodeId>, Long>();
        for (Output output : outputs) {
            Mount data = output.dataMount(directories);
            output.node.ifPresent(node -> disks.put(node, data.space));
            usedBytes.merge(output.node, data.used, Math::min);
        }
        int named = disks.size();
        if (named == 0 || (usedBytes.containsKey(Optional.<NodeId>empty()) && outputs.size() >= nodes.size())) {
            nodes.forEach(node -> disks.putIfAbsent(node, fullest.space));
        }
        return new DiskFree(
                disks,
                usedBytes,
                Amounts.bytes(fullest.space.free()) + " free of " + Amounts.bytes(fullest.space.capacity()) + " on "
                        + fullest.path
                        + (outputs.size() > 1 ? " (the fullest of " + outputs.size() + " disks)" : "")
                        + describeUnlisted(named, disks.size(), nodes.size())
                        + (disks.values().stream().anyMatch(DiskSpace::isAmbiguous) ? "; read as df -h, not -H" : ""));
    }

    /** Describes the first load that exceeds its disk by more than a factor. An unnamed disk must fit the lowest load. */
    Optional<String> describeExcessLoad(SortedMap<NodeId, Long> loads, double tolerance) {
        long lowest = loads.values().stream().min(Long::compare).orElse(0L);
        for (var disk : usedBytes.entrySet()) {
            long load = disk.getKey().map(node -> loads.getOrDefault(node, 0L)).orElse(lowest);
            if (load > tolerance * disk.getValue()) {
                return Optional.of("a load of " + Amounts.bytes(load)
                        + disk.getKey().map(node -> " on " + node).orElse(" or more") + " cannot be on a disk with "
                        + Amounts.bytes(disk.getValue()) + " used");
            }
        }
        return disks.entrySet().stream()
                .filter(disk -> loads.getOrDefault(disk.getKey(), 0L)
                        > tolerance * disk.getValue().capacity())
                .map(disk -> "the load of " + disk.getKey() + " cannot be on the assumed disk of "
                        + Amounts.bytes(disk.getValue().capacity()))
                .findFirst();
    }

    private static String describeUnlisted(int namedNodes, int nodesWithDisks, int allNodes) {
        if (namedNodes == allNodes) {
            return "";
        }
        if (nodesWithDisks < allNodes) {
            return "; unknown for " + Amounts.count(allNodes - namedNodes, "unlisted node");
        }
        return namedNodes == 0
                ? ", assumed for every node"
                : ", also assumed for " + Amounts.count(allNodes - namedNodes, "unlisted node");
    }

    /** Splits a file into its outputs. Rows that name the same node form one output, even if they are not adjacent. */
    private static List<Output> parseOutputs(Source source, NodeNames names) {
        var outputs = new ArrayList<Output>();
        var current = new Output(source.name(), Optional.empty(), new ArrayList<>());
        var units = SizeUnits.UNKNOWN;
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number);
            if (line.contains("Inodes")) {
                throw BadInputException.at(source.name(), number, "this output of df counts inodes", "use df -h");
            }
            Matcher row = ROW.matcher(line);
            boolean isRow = row.find();
            if (!isRow) {
                if (OTHER_COLUMNS.matcher(line).find()) {
                    throw otherColumns(source, number);
                }
                Matcher blocks = BLOCKS.matcher(line);
                units = blocks.find() ? units.withBlock(blocks.group(1)) : units;
                units = SizeUnits.ofCommands(line, "df"::equals).orElse(units);
            }
            Optional<NodeId> named = names.lastIn(isRow ? line.substring(0, row.start()) : line);
            if (startsAnotherOutput(line, named, current)) {
                current = outputs.stream()
                        .filter(output -> named.isPresent() && output.node.equals(named))
                        .findFirst()
                        .orElse(new Output(source.name(), named, new ArrayList<>()));
            }
            if (isRow && !VIRTUAL.matcher(line).find()) {
                if (current.mounts.isEmpty()) {
                    outputs.add(current);
                }
                // Beside a size with a suffix, as df -h prints it, one without counts bytes.
                var rowUnits = LoadSize.isDecimal(row.group(1)) ? units : units.withBlock("1");
                long capacity = bytes(row.group(1), rowUnits, source, number);
                long free = bytes(row.group(3), rowUnits, source, number);
                long used = bytes(row.group(2), rowUnits, source, number);
                // A translated header does not show the order of the columns, but the percentage does.
                double percentage = Double.parseDouble(row.group(4));
                if (isShare(percentage, free, used) && !isShare(percentage, used, free)) {
                    throw otherColumns(source, number);
                }
                var lowestUnits = units.mayBeDecimal(row.group(1)) ? rowUnits.asDecimal() : rowUnits;
                long lowestCapacity = bytes(row.group(1), lowestUnits, source, number);
                long lowestFree = bytes(row.group(3), lowestUnits, source, number);
                var space = new DiskSpace(capacity, free, lowestCapacity, lowestFree);
                current.mounts.add(new Mount(row.group(5).strip(), space, used));
            }
        }
        if (outputs.isEmpty()) {
            throw BadInputException.in(
                    source.name(), "df lists no data disk", "provide the output of df -h /var/lib/cassandra");
        }
        return outputs;
    }

    private static boolean isShare(double percentage, long part, long rest) {
        return Math.abs(100.0 * part / ((double) part + (double) rest) - percentage) <= ROUNDING_POINTS;
    }

    private static BadInputException otherColumns(Source source, int line) {
        return BadInputException.at(
                source.name(),
                line,
                "the columns of this df are not size, used, available, percentage and mount point, in that order",
                "provide the unedited output of df -h, without --output");
    }

    /** Returns whether the line names another node, or repeats the header of df without naming a node. */
    private static boolean startsAnotherOutput(String line, Optional<NodeId> named, Output current) {
        return named.isPresent()
                ? !named.equals(current.node)
                : line.contains("Filesystem") && !current.mounts.isEmpty();
    }

    private static long bytes(String text, SizeUnits units, Source source, int line) {
        if (units.isAmbiguous(text)) {
            throw BadInputException.at(
                    source.name(),
                    line,
                    "the unit of " + text + " depends on the flags of df",
                    "put its command alone above the output, or use df -h");
        }
        return units.bytes(text)
                .orElseThrow(() ->
                        BadInputException.at(source.name(), line, "'" + text + "' is not a valid size", "use df -h"));
    }
}
