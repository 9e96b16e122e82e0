package io.ringsim.file;

import io.ringsim.input.BadInputException;
import io.ringsim.plugin.InstalledPlugin;
import io.ringsim.plugin.PluginException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** The class loader for the jars of {@code --plugin}. */
public final class PluginJars extends URLClassLoader {
    public static final String OPTION = "--plugin";

    private final List<Path> paths = new ArrayList<>();
    private final Set<String> checksums = new TreeSet<>();

    private PluginJars(ClassLoader parent) {
        super(new URL[0], parent);
    }

    /**
     * Runs a command with the jars in the context class loader, which the threads that it starts inherit.
     *
     * @throws BadInputException if a jar or one of its plug-ins is invalid
     */
    public static int run(List<Path> jars, IntSupplier command) {
        if (jars.isEmpty()) {
            return command.getAsInt();
        }
        var thread = Thread.currentThread();
        var previousLoader = thread.getContextClassLoader();
        try (var loader = new PluginJars(previousLoader)) {
            jars.forEach(loader::add);
            thread.setContextClassLoader(loader);
            checkInstalled(jars);
            return command.getAsInt();
        } catch (IOException closeFailure) {
            throw new UncheckedIOException(closeFailure);
        } finally {
            thread.setContextClassLoader(previousLoader);
        }
    }

    /** Returns the current command's jars, as they were given. */
    public static List<Path> current() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginJars jars
                ? List.copyOf(jars.paths)
                : List.of();
    }

    /** Returns text that identifies the contents of the current command's jars; empty if it has none. */
    public static String fingerprint() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginJars jars
                ? " (plug-in jars " + String.join(", ", jars.checksums) + ")"
                : "";
    }

    private void add(Path jar) {
        var place = OPTION + " " + jar;
        if (!Files.isRegularFile(jar)) {
            throw BadInputException.in(
                    place, Files.exists(jar) ? "is not a file" : "no such file", "give the path of a jar");
        }
        try (var file = new JarFile(jar.toFile())) {
            if (file.getEntry(InstalledPlugin.SERVICE_FILE) == null) {
                throw BadInputException.in(
                        place,
                        "the jar declares no plug-in",
                        "list its plug-in classes in " + InstalledPlugin.SERVICE_FILE);
            }
            var sum = new CRC32();
            sum.update(Files.readAllBytes(jar));
            checksums.add(Long.toHexString(sum.getValue()));
            paths.add(jar);
            addURL(jar.toUri().toURL());
        } catch (IOException unreadable) {
            throw BadInputException.in(
                    place,
                    "is not a readable jar (" + unreadable.getMessage() + ")",
                    "build the jar again",
                    unreadable);
        }
    }

    private static void checkInstalled(List<Path> jars) {
        try {
            PluginChecks.checkInstalled();
        } catch (PluginException invalid) {
            var place = jars.stream().map(jar -> OPTION + " " + jar).collect(Collectors.joining(" "));
            throw BadInputException.in(place, String.valueOf(invalid.getMessage()), "", invalid);
        }
    }
}
