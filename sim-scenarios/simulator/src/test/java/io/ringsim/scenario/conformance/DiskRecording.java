package io.ringsim.scenario.conformance;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.storage.sized.InitialFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A recording of the disk use of grown tables. The README of {@code disk-recordings/} describes its files. */
record DiskRecording(String name) {
    private static final Path ROOT =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/test/resources/disk-recordings");
    private static final double MIB = 1 << 20;

    /** The sizes of one table on one node, in MiB. */
    record Row(String table, NodeId node, double before, double peak, List<Double> files) {
        static Row parse(String line) {
            var cells = line.split(",", -1);
            var files = Stream.of(cells[5].split(" ", -1))
                    .filter(size -> !size.isEmpty())
                    .map(Double::valueOf)
                    .filter(size -> size > 0);
            return new Row(
                    cells[0],
                    new NodeId(cells[1]),
                    Double.parseDouble(cells[2]),
                    Double.parseDouble(cells[3]),
                    files.toList());
        }
    }

    /** A simulation of one table, with the peak of each node in MiB. */
    record Simulated(RunResult result, SortedMap<NodeId, Double> peaks) {}

    static List<String> names() throws IOException {
        try (var folders = Files.list(ROOT)) {
            return folders.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    Map<String, List<Row>> rowsByTable() throws IOException {
        return Files.readAllLines(ROOT.resolve(name).resolve("disks.csv")).stream()
                .skip(1)
                .map(Row::parse)
                .collect(Collectors.groupingBy(Row::table, TreeMap::new, Collectors.toList()));
    }

    /** Returns the rows of {@code comparison.csv}, which start with the quantity, its two values and the error. */
    List<List<String>> comparison() throws IOException {
        return Files.readAllLines(ROOT.resolve(name).resolve("comparison.csv")).stream()
                .skip(1)
                .map(line -> List.of(line.split(",", -1)))
                .toList();
    }

    /** Simulates one table alone, from its recorded loads and, on request, its recorded files. */
    Simulated simulate(List<Row> rows, boolean listsFiles) throws IOException {
        var source = Source.of(name, Files.readString(ROOT.resolve(name).resolve("ring.yaml")));
        var scenario = ScenarioReader.read(source, ROOT, List.of(), new Problems());
        var keyspace = scenario.keyspaces().get(0);
        var table = keyspace.tables().stream()
                .filter(candidate -> candidate.name().equals(rows.get(0).table))
                .findFirst()
                .orElseThrow();
        var loads = new TreeMap<NodeId, Long>();
        var files = new TreeMap<NodeId, InitialFiles>();
        for (var row : rows) {
            loads.put(row.node, (long) (row.before * MIB));
            if (listsFiles && !table.shape().compaction().isSharded()) {
                files.put(
                        row.node,
                        InitialFiles.UNKNOWN.withSSTables(row.files.stream()
                                .map(size -> (long) (size * MIB))
                                .toList()));
            }
        }
        var recorded = new KeyspaceSpec(
                keyspace.name(),
                keyspace.replication(),
                List.of(table.withExceptions(loads).withFilesOfNodes(files)));
        var rings = new ArrayList<RingInspector>();
        var result = new RingRunner().run(scenario.withKeyspaces(List.of(recorded)), 1, new RunListener() {
            @Override
            public void onRing(RingInspector ring) {
                rings.add(ring);
            }
        });
        var peaks = new TreeMap<NodeId, Double>();
        rows.forEach(row -> peaks.put(
                row.node, rings.get(0).node(row.node).sizedDisk().peakSince(0).bytes() / MIB));
        return new Simulated(result, peaks);
    }
}
