package io.ringsim.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private static final String OPTIONS = "-XX:TieredStopAtLevel=1 -Xmx256m -Xmn32m";

    /**
     * A fenced code block.
     *
     * @param section the heading above the block
     * @param file the file name, or an empty string if the block is not a file
     */
    public record Block(String section, String kind, String file, String text) {
        /** Returns true for the block that defines the shell function with which the deployment guides wait. */
        boolean definesAwaitNodes() {
            return text.startsWith("await_nodes() {");
        }

        public boolean isCommands() {
            return kind.equals("sh");
        }
    }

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
     * Runs the page's commands in a directory, and then kills the hosts that still run. Returns the standard output,
     * followed by the standard error.
     *
     * @param before additional commands to run first
     * @param after additional commands to run last
     */
    String run(Path folder, String before, Predicate<Block> which, String after) throws IOException {
        var script =
                new StringBuilder("trap 'jobs -p > jobs.txt; kill -9 $(cat jobs.txt) 2> /dev/null || :; wait' EXIT\n");
        script.append(before);
        for (var block : blocks().stream().filter(which).toList()) {
            if (block.isCommands()) {
                script.append("echo '== " + block.section() + "'\n" + block.text());
            } else if (!block.file().isEmpty()) {
                script.append("cat > " + block.file() + " << 'END OF FILE'\n" + block.text() + "END OF FILE\n");
            }
        }
        var output = ShellScript.run(folder, OPTIONS, script + after);
        return output.out() + output.err();
    }
}
