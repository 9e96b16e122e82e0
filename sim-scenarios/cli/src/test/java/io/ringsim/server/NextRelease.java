package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.OtherJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** Builds the classes in which a later release differs: it supports the next format, and some records have gained a field. */
final class NextRelease {
    private static final Path ROOT = Path.of(System.getProperty("ringsim.root"));

    /** A record that gains a field, and the module that has its source. */
    private record Grown(String module, String file, List<String> records) {}

    private static final List<Grown> GROWN = List.of(
            new Grown("core/node", "coordinator/StorageMessage", List.of("Mutate", "Mutated", "Read", "Rows")),
            new Grown("core/node", "metadata/ClusterMetadata", List.of("ClusterMetadata")),
            new Grown("core/node", "spi/NodeRecord", List.of("NodeRecord")),
            new Grown("core/ring", "data/Mutation", List.of("Mutation")),
            new Grown("core/ring", "ring/Endpoint", List.of("Endpoint")),
            new Grown("core/ring", "schema/TableDefinition", List.of("TableDefinition")),
            new Grown("sim-scenarios/host", "host/cluster/HostGreeting", List.of("HostGreeting")));

    private NextRelease() {}

    /** Compiles the changed classes into a directory, and returns the directory. */
    static Path build(Path directory) throws IOException {
        var arguments = new ArrayList<>(
                List.of("-parameters", "-proc:none", "-cp", OtherJvm.classPath(), "-d", directory.toString()));
        Files.createDirectories(directory);
        for (var grown : GROWN) {
            var text = source(grown.module(), grown.file());
            for (var record : grown.records()) {
                text = withField(text, record);
            }
            arguments.add(write(directory, grown.file(), text));
        }
        var format = source("core/node", "metadata/RingFormat");
        arguments.add(
                write(directory, "RingFormat", format.replaceFirst("(int supported\\(\\) \\{\\s*return )", "$11 + ")));

        var errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(code).as("%s", errors).isZero();
        return directory;
    }

    private static String source(String module, String file) throws IOException {
        return Files.readString(ROOT.resolve(module + "/src/main/java/io/ringsim/" + file + ".java"));
    }

    private static String write(Path directory, String file, String text) throws IOException {
        return Files.writeString(directory.resolve(file.replaceAll(".*/", "") + ".java"), text)
                .toString();
    }

    /** Appends a field to a record, and keeps its previous constructor, as the rules for contributors say. */
    private static String withField(String text, String record) {
        var header =
                Pattern.compile("record " + record + "\\(([^)]*)\\)[^{]*\\{").matcher(text);
        assertThat(header.find()).as("the declaration of %s", record).isTrue();
        var names = Arrays.stream(header.group(1).replaceAll("<[^>]*>+", "").split(",", -1))
                .map(component -> component.strip().replaceAll(".*\\s", ""))
                .collect(Collectors.joining(", "));
        return text.substring(0, header.end(1)) + ", java.util.List<String> added"
                + text.substring(header.end(1), header.end())
                + "public " + record + "(" + header.group(1) + ") { this(" + names + ", java.util.List.of(\"new\")); }"
                + text.substring(header.end());
    }
}
