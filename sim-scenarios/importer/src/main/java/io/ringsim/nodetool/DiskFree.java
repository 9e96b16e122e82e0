package io.ringsim.nodetool;

import io.ringsim.data.Amounts;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The data disks in one or more outputs of {@code df}.
 *
 * @param disks the disk of every node; a node without an output of its own has the fullest disk of the others
 */
record DiskFree(SortedMap<NodeId, DiskSpace> disks, String summary) {
    private static final String SIZE = "(\\d[\\d.,]{0,17}[kKMGTP]?[iB]{0,2}) +";
    static final String ROW_PATTERN = "(?<!\\S)" + SIZE + SIZE + SIZE + "\\d+ ?%[^/]*(/.*)";

    private static final Pattern ROW = Pattern.compile(ROW_PATTERN);
    private static final Pattern BLOCKS = Pattern.compile("\\b(\\d{1,7}[kKMGT]?)B?-[bB]l");
    private static final Pattern VIRTUAL = Pattern.compile("\\b(\\w*tmpfs|udev|devfs|shm|efivarfs)\\b|/dev/loop");

    private record Mount(String path, DiskSpace space) {
        /** Returns a higher number for a path that is more likely to hold the data directory. */
        int rank() {
            if (path.matches(".*(log|backup|hints|caches|/etc/|/boot).*")) {
                return -1;
            }
            return (path.matches(".*(cassandra|scylla).*") ? 2 : 0) + (path.contains("data") ? 1 : 0);
        }
    }

    private record Output(String file, Optional<NodeId> node, List<Mount> mounts) {
        Mount data(List<String> directories) {
            List<Mount> used = directories.isEmpty()
                    ? likelyData()
                    : directories.stream().map(this::holding).distinct().toList();
            return new Mount(
                    used.stream().map(Mount::path).collect(Collectors.joining(" and "))
                            + (used.size() > 1 ? " together" : ""),
                    new DiskSpace(
                            used.stream()
                                    .mapToLong(mount -> mount.space.capacity())
                                    .sum(),
                            used.stream().mapToLong(mount -> mount.space.free()).sum()));
        }

        private Mount holding(String directory) {
            return mounts.stream()
                    .filter(mount -> mount.path.equals("/") || (directory + "/").startsWith(mount.path + "/"))
                    .max(Comparator.comparingInt(mount -> mount.path.length()))
                    .orElseThrow(() -> BadInputException.in(
                            file,
                            "df lists no mount that holds " + directory,
                            "add its mount, or resolve symbolic links in data_file_directories"));
        }

        /** Returns the most likely data mount and its numbered siblings. */
        private List<Mount> likelyData() {
            Mount best = Collections.max(
                    mounts, Comparator.comparingInt(Mount::rank).thenComparingLong(mount -> mount.space.capacity()));
            String family = best.path.replaceAll("\\d+", "0");
            return mounts.stream()
                    .filter(mount -> mount.equals(best)
                            || (!mount.path.equals(best.path)
                                    && mount.path.replaceAll("\\d+", "0").equals(family)))
                    .distinct()
                    .toList();
        }
    }

    static DiskFree read(List<Source> sources, List<NodeId> nodes, List<String> directories) {
        var names = new NodeNames(nodes);
        List<Output> outputs = sources.stream()
                .flatMap(source -> outputs(source, names).stream())
                .toList();
        Mount fullest = outputs.stream()
                .map(output -> output.data(directories))
                .min(Comparator.comparingLong(mount -> mount.space.free()))
                .orElseThrow();
        var disks = new TreeMap<NodeId, DiskSpace>();
        outputs.forEach(output -> output.node.ifPresent(node -> disks.put(node, output.data(directories).space)));
        int named = disks.size();
        nodes.forEach(node -> disks.putIfAbsent(node, fullest.space));
        return new DiskFree(
                disks,
                Amounts.bytes(fullest.space.free()) + " free of " + Amounts.bytes(fullest.space.capacity()) + " on "
                        + fullest.path
                        + (outputs.size() > 1 ? " (the fullest of " + outputs.size() + " disks)" : "")
                        + describeAssumption(named, nodes.size()));
    }

    private static String describeAssumption(int namedNodes, int allNodes) {
        if (namedNodes == allNodes) {
            return "";
        }
        return namedNodes == 0
                ? ", assumed for every node"
                : ", also assumed for " + Amounts.count(allNodes - namedNodes, "unlisted node");
    }

    private static List<Output> outputs(Source source, NodeNames names) {
        var outputs = new ArrayList<Output>();
        var current = new Output(source.name(), Optional.empty(), new ArrayList<>());
        long block = 1024;
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number);
            if (line.contains("Inodes")) {
                throw BadInputException.at(source.name(), number, "this output of df counts inodes", "use df -h");
            }
            Matcher blocks = BLOCKS.matcher(line);
            if (blocks.find()) {
                block = bytes(blocks.group(1), 1, source, number);
            }
            Matcher row = ROW.matcher(line);
            boolean isRow = row.find();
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
                current.mounts.add(new Mount(
                        row.group(4).strip(),
                        new DiskSpace(
                                bytes(row.group(1), block, source, number),
                                bytes(row.group(3), block, source, number))));
            }
        }
        if (outputs.isEmpty()) {
            throw BadInputException.in(
                    source.name(), "df lists no data disk", "provide the output of df -h /var/lib/cassandra");
        }
        return outputs;
    }

    /** Returns whether the line names another node, or repeats the header of df without naming a node. */
    private static boolean startsAnotherOutput(String line, Optional<NodeId> named, Output current) {
        return named.isPresent()
                ? !named.equals(current.node)
                : line.contains("Filesystem") && !current.mounts.isEmpty();
    }

    private static long bytes(String text, long block, Source source, int line) {
        String number = text.replaceAll("[A-Za-z]", "");
        String prefix = text.replaceAll("[^kKMGTP]", "");
        long bytes = LoadSize.bytes(number, prefix + "B")
                .orElseThrow(() ->
                        BadInputException.at(source.name(), line, "'" + text + "' is not a valid size", "use df -h"));
        return number.equals(text) ? bytes * block : bytes;
    }
}
