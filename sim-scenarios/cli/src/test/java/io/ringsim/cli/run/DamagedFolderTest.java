package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.cli.CommandResult;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.fixtures.Golden;
import io.ringsim.fixtures.Pasting;
import io.ringsim.report.Browser;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a corrupted folder is either read or rejected with a reason. {@code -Dringsim.cases=100000} runs more
 * cases.
 */
class DamagedFolderTest {
    private static final int CASES = Integer.getInteger("ringsim.cases", 100);

    @TempDir
    private Path folder = Path.of("");

    private static List<Path> files(Path of) throws IOException {
        try (Stream<Path> files = Files.list(of)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static int check(String what, Path damaged, String... command) {
        CommandResult ran = CommandResult.with(command);

        assertThat(ran.exitCode())
                .as("%s: %s%n%s", what, damaged.getFileName(), ran.err())
                .isIn(0, 1, 2);
        assertThat(ran.err()).as(what).doesNotContain("\tat ");
        assertThat(ran.exitCode() == 2 && ran.err().isBlank()).as(what).isFalse();
        assertThat(ran.out() + ran.err()).as(what).doesNotContain("\033");
        return ran.exitCode();
    }

    private Path smallRun() {
        String scenario = Golden.resource("scenarios/runs/small.yaml").toString();
        assertThat(CommandResult.with("run", scenario, "--out", folder.toString())
                        .exitCode())
                .isZero();
        return folder.resolve("small/42");
    }

    /** Appends markup and an escape sequence to each string in turn, and keeps every change that the reader accepts. */
    @Tag("full")
    @Test
    void hostileTextInEveryStringOfARunIsShownAsText() throws Exception {
        Path run = smallRun();
        Path page = folder.resolve("report.html");
        Path verdict = run.resolve("verdict.json");
        Path events = run.resolve("events.ndjson");
        var strings = Pattern.compile("(\"(?:[^\"\\\\]|\\\\.)*+)\"( ?:)?")
                .matcher(Files.readString(verdict) + Files.readString(events))
                .results()
                .filter(match -> match.group(2) == null)
                .map(match -> match.group(1));
        for (String string : strings.distinct().toList()) {
            String hostile = string + "\\\"'></script></title></select><img/id='injected'/src='x'>\\u001b[2J\"";
            replace(string + '"', hostile, verdict, events);
            // An event of an unknown kind is not drawn, which would hide its other strings.
            boolean isKind = Files.readString(events).contains("\"kind\":" + hostile);
            if (check(hostile, run, "report", run.toString(), "-o", page.toString()) == 2 || isKind) {
                replace(hostile, string + '"', verdict, events);
            }
        }
        assertThat(CommandResult.with("replay", run.toString()).toString())
                .contains("\\u001b")
                .doesNotContain("\033");
        check("diff", run, "diff", run.toString(), run.toString());

        assumeTrue(Browser.find().isPresent(), "needs Chromium");
        try (var browser = Browser.start(Browser.find().orElseThrow(), folder.resolve("profile"))) {
            browser.open(page.toUri());
            assertThat(browser.errors()).isEmpty();
            assertThat(browser.evaluate("document.getElementById('nodes-now').textContent")
                            .asText())
                    .contains("<img");
            assertThat(browser.evaluate("document.querySelectorAll('#injected').length")
                            .asInt())
                    .isZero();

            browser.evaluate(
                    "document.body.appendChild(document.createElement('script')).text = 'document.title = 42'");
            assertThat(browser.evaluate("document.title").asText()).isNotEqualTo("42");
        }
    }

    private static void replace(String text, String replacement, Path... files) throws IOException {
        for (Path file : files) {
            Files.writeString(file, Files.readString(file).replace(text, replacement));
        }
    }

    @Tag("full")
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkInARunFolderNeitherReadsNorWritesAnotherFile() throws IOException {
        Path run = smallRun();
        Path secret = Files.writeString(folder.resolve("other.txt"), "s3cret");
        Files.createSymbolicLink(run.resolve(".report.html.part"), secret);
        check(
                "write",
                run,
                "report",
                run.toString(),
                "-o",
                run.resolve("report.html").toString());
        assertThat(secret).hasContent("s3cret");

        Files.delete(run.resolve("scenario.lock.yaml"));
        Files.createSymbolicLink(run.resolve("scenario.lock.yaml"), secret);
        assertThat(CommandResult.with("replay", run.toString()).err())
                .contains("symbolic link")
                .doesNotContain("s3cret");
    }

    @Tag("full")
    @Test
    void reportsOfRuns() throws IOException {
        Path run = smallRun();
        List<Path> files = files(run).stream()
                .filter(file -> file.toString().endsWith("json"))
                .toList();
        assertThat(files).isNotEmpty();

        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            Path file = files.get(random.nextInt(files.size()));
            String text = Files.readString(file);
            Files.writeString(file, Pasting.harmful(text, text, random));
            Path html = folder.resolve("report.html");
            check("case " + i, file, "report", run.toString(), "-o", html.toString());
            Files.writeString(file, text);
        }
    }

    @Test
    void dumpsOfSSTables() throws IOException {
        var metadata = TableMetadata.standard(new TableId("shop", "orders"));
        var keys = IntStream.range(0, 300)
                .mapToObj(i -> Key.of(Partitioner.MURMUR3, Bytes.utf8("customer " + i)))
                .sorted()
                .toList();
        try (var writer = SSTableWriter.create(
                RealDisk.at(folder),
                "orders",
                new SSTableId(1),
                metadata,
                keys.size(),
                SSTableWriter.Options.DEFAULT)) {
            for (Key key : keys) {
                var cell = Cell.live(Bytes.utf8("city"), 1_456_956_185_123_456L, Bytes.utf8("Bern " + key));
                writer.append(Partition.of(key, Row.of(Bytes.utf8("r"), cell)).read(metadata));
            }
            writer.finish(SSTableOrigin.NONE).release();
        }
        Path table = folder.resolve("orders");
        List<Path> files = files(table);
        List<List<String>> ways = List.of(
                List.of("dump", table.toString()),
                List.of("dump", table.toString(), "--verify"),
                List.of("dump", table.toString(), "-e", "-k", "customer 7"));

        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            Files.write(file, damaged(bytes, random));
            check("case " + i, file, ways.get(random.nextInt(ways.size())).toArray(String[]::new));
            Files.write(file, bytes);
        }
    }

    private static byte[] damaged(byte[] good, Randomness random) {
        int kind = random.nextInt(4);
        if (kind == 0) {
            return Arrays.copyOf(good, random.nextInt(good.length + 1));
        }
        if (kind == 1) {
            return "something else".getBytes(StandardCharsets.UTF_8);
        }
        byte[] bytes = good.clone();
        for (int i = 0; i < kind * kind && bytes.length > 0; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }
}
