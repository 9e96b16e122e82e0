package io.ringsim.cli.host;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.input.BadInputException;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.dump.SSTableDump;
import io.ringsim.storage.dump.SSTableDump.Layout;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableVerifier;
import io.ringsim.storage.table.IndexDirectories;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code dump} command, which prints or verifies SSTables. */
@Command(
        name = "dump",
        description = "Prints SSTables as JSON, like sstabledump, or verifies them.",
        footer = {
            "",
            "A node writes SSTables when it flushes:"
                    + " stop ringsim up --directory with Ctrl-C, or use ringsim admin flush on a host.",
            "",
            "The column types come from the schema in the node's directory. Without it, keys and values are printed as hex."
                    + " Specify keys as they are printed; a composite key as its JSON array, or like eu:7.",
            "",
            "The examples read the table shop.orders, after ringsim up --directory data has stored rows in it.",
            "",
            "Examples:",
            "  ringsim dump data/n1/data/shop/orders@* -k alice",
            "  ringsim dump data/n1/data/shop/orders@* -l | jq .partition.key",
            "  ringsim dump data/n1/data/shop/orders@* --verify"
        })
public final class DumpCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(paramLabel = "PATH", description = "A Data.db file or a directory of SSTables.")
    private String path = "";

    @Option(names = "-k", paramLabel = "KEY", description = "Prints only this partition key. Can be repeated.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "-t", description = "Prints raw timestamps (microseconds or seconds) instead of dates.")
    private boolean rawTimes;

    @Option(
            names = "--schema",
            paramLabel = "DIRECTORY",
            description = "The node directory that provides the column types, for SSTables that were copied elsewhere"
                    + " (default: the node directory above PATH).")
    private Optional<Path> schemaDirectory = Optional.empty();

    @ArgGroup
    private LayoutOptions layoutOptions = new LayoutOptions();

    /** The mutually exclusive options that select the output layout. */
    static final class LayoutOptions {
        @Option(names = "-l", description = "Prints one JSON object per line, one for each partition.")
        private boolean lines;

        @Option(names = "-e", description = "Prints only the partition keys.")
        private boolean keysOnly;

        @Option(
                names = "-d",
                description =
                        "Prints one line of text per row instead of JSON. Control characters are escaped, such as \\n.")
        private boolean rows;

        @Option(
                names = "--verify",
                description = "Verifies all checksums, the sort order, and the partition index against the data. For a"
                        + " directory, includes the SSTables of its secondary indexes. Prints no data.")
        private boolean verify;

        private Layout layout() {
            if (lines) {
                return Layout.LINES;
            }
            if (keysOnly) {
                return Layout.KEYS;
            }
            return rows ? Layout.ROWS : Layout.ARRAY;
        }
    }

    /**
     * The selected SSTables of one directory.
     *
     * @param indexes the selected SSTables of its secondary indexes
     */
    private record Selection(RealDisk disk, String directory, List<SSTableId> ids, List<Selection> indexes) {}

    DumpCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try {
            schemaDirectory.ifPresent(this::checkSchemaOption);
            var selection = select(Path.of(path).toAbsolutePath().normalize());
            return layoutOptions.verify ? verify(selection) : print(selection);
        } catch (CorruptFileException corrupt) {
            return reportCorruption(corrupt);
        } catch (UncheckedIOException failure) {
            if (failure.getCause() instanceof CorruptFileException corrupt) {
                return reportCorruption(corrupt);
            }
            throw failure;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void checkSchemaOption(Path nodeDirectory) {
        if (layoutOptions.verify) {
            throw BadInputException.in("--schema", "the option does not apply to --verify", "remove it");
        }
        if (!SavedSchema.isNode(nodeDirectory)) {
            throw BadInputException.in(
                    "--schema",
                    nodeDirectory + " has no file " + NodeRecordFile.NAME,
                    "specify the directory of a node");
        }
    }

    private int reportCorruption(CorruptFileException corrupt) {
        shell.out().flush();
        shell.printErr("ringsim dump: " + IndexDirectories.describe(corrupt));
        return ExitCode.BAD_INPUT;
    }

    /** Returns the SSTables that a Data.db file or a table directory stands for. */
    private Selection select(Path target) throws IOException {
        boolean isDirectory = Files.isDirectory(target);
        if (!isDirectory && !Files.isRegularFile(target)) {
            boolean exists = Files.exists(target, LinkOption.NOFOLLOW_LINKS);
            throw BadInputException.in(
                    path,
                    exists ? "not a regular file" : "no such file or directory",
                    "specify a Data.db file or a directory");
        }
        DataFormat.checkEnclosing(target);
        var directory = isDirectory ? target : target.getParent();
        if (directory == null || directory.getParent() == null) {
            throw BadInputException.in(path, "the directory contains no SSTables", "specify the directory of a table");
        }
        var disk = RealDisk.at(directory.getParent());
        var name = String.valueOf(directory.getFileName());
        if (isDirectory) {
            return selectDirectory(disk, name);
        }

        var id = SSTableId.ofData(String.valueOf(target.getFileName()))
                .orElseThrow(() -> BadInputException.in(
                        path, "not a RingSim Data.db file", "specify a file such as rs-1-big-Data.db"));
        return new Selection(disk, name, List.of(id), List.of());
    }

    private Selection selectDirectory(RealDisk disk, String name) throws IOException {
        var ids = SSTableFiles.list(disk, name);
        var indexes = new ArrayList<Selection>();
        if (layoutOptions.verify) {
            for (var index : IndexDirectories.findAll(name, disk.list(name))) {
                indexes.add(new Selection(disk, index, SSTableFiles.list(disk, index), List.of()));
            }
        }
        var selection = new Selection(disk, name, ids, indexes);
        // A node with several data directories can store an index SSTable apart from its base SSTable, so a directory
        // with only index SSTables is valid.
        if (ids.isEmpty() && indexCount(selection) == 0) {
            throw BadInputException.in(
                    path, "the directory contains no complete SSTable", "specify the directory of a table");
        }
        return selection;
    }

    private static int indexCount(Selection selection) {
        return selection.indexes().stream()
                .mapToInt(index -> index.ids().size())
                .sum();
    }

    private int verify(Selection selection) throws IOException {
        int corruptCount = verifyAndPrintProblems(selection);
        int indexCount = indexCount(selection);
        shell.out()
                .println(Amounts.count(selection.ids().size(), "SSTable")
                        + (indexCount == 0 ? "" : " and " + Amounts.count(indexCount, "index SSTable"))
                        + " checked, " + (corruptCount == 0 ? "none" : corruptCount) + " with problems");
        return corruptCount == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Verifies the SSTables, prints their problems, and returns the number of corrupt SSTables. */
    private int verifyAndPrintProblems(Selection selection) throws IOException {
        int corruptCount = 0;
        for (var id : selection.ids()) {
            var problems = SSTableVerifier.verify(selection.disk(), selection.directory(), id);
            problems.forEach(problem -> shell.out().println(IndexDirectories.describe(problem)));
            corruptCount += problems.isEmpty() ? 0 : 1;
        }
        for (var index : selection.indexes()) {
            corruptCount += verifyAndPrintProblems(index);
        }
        return corruptCount;
    }

    private int print(Selection selection) throws IOException {
        var readers = new ArrayList<SSTableReader>();
        try {
            for (var id : selection.ids()) {
                readers.add(SSTableReader.openWithoutSchema(selection.disk(), selection.directory(), id));
            }
            SavedSchema savedSchema = findSchema();
            var sources = readers.stream()
                    .map(reader -> new SSTableDump.Source(reader, savedSchema.typesOf(reader, selection.directory())))
                    .toList();
            // Rejects an invalid key before any output is printed.
            for (String key : keys) {
                sources.forEach(source -> Arguments.read("KEY", key, source::parseKey));
            }

            SSTableDump.print(
                    sources,
                    new SSTableDump.Options(layoutOptions.layout(), rawTimes, nowSeconds(), keys),
                    new OutputStreamWriter(shell.out(), StandardCharsets.UTF_8));
            return ExitCode.OK;
        } finally {
            readers.forEach(SSTableReader::release);
        }
    }

    /** Returns the schema of the node that owns the SSTables. Each distinct warning about it is printed once. */
    private SavedSchema findSchema() throws IOException {
        Optional<Path> nodeDirectory = schemaDirectory.isPresent()
                ? schemaDirectory
                : SavedSchema.nodeAbove(Path.of(path).toRealPath());
        var printedWarnings = new TreeSet<String>();
        return new SavedSchema(nodeDirectory, warning -> {
            boolean isNew = printedWarnings.add(warning);
            if (isNew) {
                shell.printErr("ringsim dump: " + warning);
            }
        });
    }

    @RealWorld("TTL expiry depends on the current time")
    private static long nowSeconds() {
        return System.currentTimeMillis() / 1000;
    }
}
