package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the files in {@code examples/deployment}, and the commands that the deployment guide gives for them. */
final class DeploymentFiles {
    static final Path ROOT = Path.of(System.getProperty("ringsim.root", "..")).toAbsolutePath();
    static final Path DIRECTORY = ROOT.resolve("examples/deployment");

    /** A part of a YAML document. */
    record Part(Object value) {
        /** Returns the part at a path. A step is a mapping key, or the {@code name} of a list element. */
        Part at(String... path) {
            var part = this;
            for (var step : path) {
                part = new Part(requireNonNull(part.children().get(step), "no " + step + " in " + part.value));
            }
            return part;
        }

        boolean has(String step) {
            return children().containsKey(step);
        }

        private Map<String, Object> children() {
            var children = new TreeMap<String, Object>();
            if (value instanceof Map<?, ?> mapping) {
                mapping.forEach((key, child) -> children.put(key.toString(), child));
            } else {
                elements().forEach(element -> children.put(element.text("name"), element.value));
            }
            return children;
        }

        String text(String... path) {
            return at(path).value.toString();
        }

        List<Part> elements(String... path) {
            return ((List<?>) at(path).value).stream().map(Part::new).toList();
        }

        List<String> texts(String... path) {
            return elements(path).stream().map(Part::text).toList();
        }

        Map<String, String> mapping(String... path) {
            var texts = new TreeMap<String, String>();
            at(path).children().forEach((key, child) -> texts.put(key, String.valueOf(child)));
            return texts;
        }
    }

    private DeploymentFiles() {}

    static String read(String file) throws IOException {
        return Files.readString(DIRECTORY.resolve(file));
    }

    static Part yaml(String file) throws IOException {
        return parse(read(file));
    }

    static Part parse(String yaml) {
        return new Part(
                new Load(LoadSettings.builder().setSchema(new CoreSchema()).build()).loadFromString(yaml));
    }

    /** Returns the arguments of each occurrence of a Dockerfile instruction. */
    static List<List<String>> instructions(String name) throws IOException {
        return read("Dockerfile")
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .map(words -> words.startsWith("[") ? parse(words).texts() : List.of(words.split(" ", -1)))
                .toList();
    }

    /** Returns the arguments of a Dockerfile instruction that occurs exactly once. */
    static List<String> instruction(String name) throws IOException {
        assertThat(instructions(name)).as(name).hasSize(1);
        return instructions(name).get(0);
    }

    /** Returns the values of the lines that have the form {@code KEY=VALUE}, without quotes. */
    static Map<String, String> assignments(String text) {
        var values = new TreeMap<String, String>();
        text.lines()
                .filter(line -> line.matches("\\w+=.*"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[1].replace("\"", "")));
        return values;
    }

    /** Returns the commands in a section of the guide that start with a prefix. There must be at least one. */
    static List<String> commands(String section, String prefix) throws IOException {
        var commands = Guide.read("docs/guides/deploy.md").blocks().stream()
                .filter(block -> block.section().equals(section))
                .flatMap(block -> block.text().lines())
                .filter(line -> line.startsWith(prefix))
                .toList();
        assertThat(commands).as("%s in the section %s", prefix, section).isNotEmpty();
        return commands;
    }
}
