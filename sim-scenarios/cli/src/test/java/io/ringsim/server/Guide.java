package io.ringsim.server;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The executable content of a Markdown page: files, which are blocks that start with {@code ```hocon NAME}, and
 * commands, which are {@code ```sh} blocks. A shell runs the blocks verbatim and in order, with {@code ringsim} bound
 * to this build.
 */
public final class Guide {
    private static final Path ROOT = Path.of(System.getProperty("ringsim.root", ".."));
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)(?: (\\S+))?\n(.*?)```\n", Pattern.DOTALL);
    private static final long TIMEOUT_MINUTES = 6;

    /**
     * The lock held by the process that uses the guide's addresses, if each process cannot have its own loopback
     * interface.
     */
    private static final Path LOCK = Path.of(System.getProperty("java.io.tmpdir"), "ringsim-guide.lock");

    /**
     * Shortens the ring delay, whose default is meant for rings with many hosts, and keeps the JVMs small.
     */
    private static final String OPTIONS = "-Dringsim.host.ring-delay=1s -XX:TieredStopAtLevel=1 -Xmx256m -Xmn32m";

    /**
     * A fenced code block.
     *
     * @param section the heading above the block
     * @param file the file name, or an empty string if the block is not a file
     */
    public record Block(String section, String kind, String file, String text) {
        public boolean isCommands() {
            return kind.equals("sh");
        }
    }

    /** The exit code and the complete output of the shell. */
    record Done(int exitCode, String output) {}

    private final String page;

    private Guide(String page) {
        this.page = page;
    }

    /** Reads pages that continue one another as one guide. */
    public static Guide read(String... pages) throws IOException {
        var text = new StringBuilder();
        for (var page : pages) {
            text.append(Files.readString(ROOT.resolve(page)));
        }
        return new Guide(text.toString());
    }

    public String page() {
        return page;
    }

    /** Returns the blocks that declare a language, in page order. */
    public List<Block> blocks() {
        var all = new ArrayList<Block>();
        for (var section : page.split("(?m)^## ", -1)) {
            var heading = section.lines().findFirst().orElse("");
            var found = BLOCK.matcher(section);
            while (found.find()) {
                var file = found.group(2) == null ? "" : found.group(2);
                all.add(new Block(heading, found.group(1), file, found.group(3)));
            }
        }
        return all;
    }

    /**
     * Runs the page's commands in a directory, and then stops any process that is still running.
     *
     * @param more additional commands to run afterwards
     */
    Done run(Path folder, Predicate<Block> which, String more) throws IOException, InterruptedException {
        var script = new StringBuilder("set -eu\ntrap 'kill -9 $(cat *.pid) 2> /dev/null || true' EXIT\n");
        int number = 0;
        var done = blocks().stream()
                .filter(block -> block.isCommands() || !block.file().isEmpty())
                .filter(which)
                .toList();
        for (var block : done) {
            var text = block.file().isEmpty()
                    ? block.text()
                    : "cat > " + block.file() + " << 'END OF FILE'\n" + block.text() + "END OF FILE\n";
            script.append("echo '== ")
                    .append(++number)
                    .append(": ")
                    .append(block.section())
                    .append("'\n")
                    .append(text);
        }
        var file = Files.writeString(folder.resolve("script"), script.append(more));
        command(folder.resolve("bin"));
        if (hasOwnLoopback()) {
            return run(folder, shell(file));
        }
        try (var channel = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // the lock is held until the channel is closed
            return run(folder, shell(file));
        }
    }

    private static Done run(Path folder, List<String> command) throws IOException, InterruptedException {
        var output = folder.resolve("said");
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null")) // commands that read standard input would otherwise block
                .redirectOutput(output.toFile());
        process.environment().merge("PATH", folder.resolve("bin") + ":", (path, bin) -> bin + path);
        process.environment().put("RINGSIM_JAVA_OPTS", OPTIONS);
        var started = process.start();
        boolean ended = started.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        started.descendants().forEach(ProcessHandle::destroyForcibly);
        started.destroyForcibly();
        return new Done(ended ? started.exitValue() : -1, Files.readString(output));
    }

    private static void command(Path folder) throws IOException {
        Files.createDirectories(folder);
        var java = ProcessHandle.current().info().command().orElse("java");
        var launcher = System.getProperty("ringsim.launcher");
        var command = launcher != null
                ? "'" + launcher + "'"
                : java + " -XX:+UseSerialGC $RINGSIM_JAVA_OPTS -cp '" + System.getProperty("java.class.path")
                        + "' io.ringsim.cli.Main";
        Files.writeString(folder.resolve("ringsim"), "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(folder.resolve("ringsim"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * Returns the command line that runs a script. Where permitted, the script gets its own loopback interface, so that
     * the guide's ports are free.
     */
    public static List<String> shell(Path script) throws IOException, InterruptedException {
        return hasOwnLoopback()
                ? List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec sh " + script)
                : List.of("sh", script.toString());
    }

    /** Returns true if a process can have its own loopback interface, on which the guide's ports are free. */
    private static boolean hasOwnLoopback() throws IOException, InterruptedException {
        var alone = new ProcessBuilder("sh", "-c", "unshare --net ip link set lo up")
                .redirectErrorStream(true)
                .start();
        alone.getInputStream().readAllBytes();
        return alone.waitFor() == 0;
    }
}
