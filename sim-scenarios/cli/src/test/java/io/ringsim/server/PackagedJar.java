package io.ringsim.server;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The jar of the launcher and its class archive, which halves the start time of a host. */
final class PackagedJar {
    private PackagedJar() {}

    /** Returns the launcher if the tests run after packaging. Before that, its jar may be out of date. */
    static Optional<Path> launcher() {
        return Optional.ofNullable(System.getProperty("ringsim.launcher")).map(Path::of);
    }

    static Optional<Path> find() {
        return launcher().map(launcher -> launcher.resolveSibling("sim-scenarios/target/ringsim.jar"));
    }

    /** Returns the launcher's options for a JVM whose class path starts with the jar. */
    static List<String> launcherOptions() throws IOException {
        var options =
                new ArrayList<>(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        // The JVM ignores an archive that could not be created.
        createArchive()
                .ifPresent(archive -> options.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable")));
        return options;
    }

    /**
     * Creates the class archive if there is a launcher, and returns its path. The tests of all JVMs wait for it, because
     * their hosts would take the cores from it. Synchronized, because a file lock only excludes other processes.
     */
    static synchronized Optional<Path> createArchive() throws IOException {
        if (launcher().isEmpty()) {
            return Optional.empty();
        }
        var jar = find().orElseThrow();
        var archive = jar.resolveSibling("ringsim-" + System.getProperty("java.runtime.version") + ".jsa");
        try (var channel = FileChannel.open(jar.resolveSibling("archive.lock"), CREATE, WRITE)) {
            channel.lock(); // the lock is held until the channel is closed
            if (!Files.exists(archive)
                    || archive.toFile().lastModified() < jar.toFile().lastModified()) {
                var creating = new ProcessBuilder(launcher().orElseThrow().toString(), "version")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
                creating.environment().put("RINGSIM_CDS", "on");
                ChildProcess.start("the launcher", creating).awaitExit(ShellScript.LIMIT);
            }
        }
        return Optional.of(archive);
    }
}
