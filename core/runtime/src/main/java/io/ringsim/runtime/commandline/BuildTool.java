package io.ringsim.runtime.commandline;

import static io.ringsim.runtime.commandline.ShellWord.quoted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tool that runs the tests. It determines the command that replays a seed, and the directory of reports. */
public final class BuildTool {
    private static final Pattern GRADLE_TASK = Pattern.compile(".*/tmp/([^/]+)/work");

    private final UnaryOperator<String> property;
    private final Path module;

    /** The function returns a system property or environment variable, or an empty string if it is not set. */
    BuildTool(UnaryOperator<String> property, Path module) {
        this.property = property;
        this.module = module;
    }

    /** Returns the tool that started this JVM. */
    public static BuildTool current() {
        return new BuildTool(
                name -> System.getProperty(name, System.getenv().getOrDefault(name, "")),
                Path.of("").toAbsolutePath());
    }

    public boolean isGradle() {
        return has("org.gradle.test.worker");
    }

    /** Returns the directory for reports, relative to the module. */
    public Path reports() {
        boolean usesBuild = isGradle() || (!isSurefire() && contains(module, "build") && !contains(module, "target"));
        return Path.of(usesBuild ? "build" : "target", "ringsim");
    }

    /**
     * Returns the command for a POSIX shell that runs a test with one seed from the root of the project. Without a known
     * build tool, as in an IDE, returns an instruction instead.
     *
     * @param method the test method, or an empty string for the whole class
     */
    public String replay(Class<?> type, String method, long seed) {
        return replay(type, method, seed, List.of());
    }

    /** Like {@link #replay(Class, String, long)}, with more properties for the test to read from {@link SweepProperties}. */
    public String replay(Class<?> type, String method, long seed, List<Map.Entry<String, String>> properties) {
        var option = new StringBuilder("-D" + SweepProperties.SEED + "=" + seed);
        var variable = new StringBuilder(SweepProperties.variable(SweepProperties.SEED) + "=" + seed);
        for (var entry : properties) {
            option.append(" -D" + entry.getKey() + "=" + quoted(entry.getValue()));
            variable.append(" " + SweepProperties.variable(entry.getKey()) + "=" + quoted(entry.getValue()));
        }
        var test = name(type) + (method.isEmpty() ? "" : "#" + method);
        var main = property.apply("sun.java.command");
        if (isGradle()) {
            return variable + " " + gradle(type.getName() + (method.isEmpty() ? "" : "." + method));
        }
        if (isSurefire()) {
            return surefire(test) + " " + option;
        }
        if (main.startsWith("sbt.") || main.startsWith("xsbt.") || main.contains("sbt-launch")) {
            return variable + " sbt " + quoted("testOnly " + type.getName());
        }
        if (main.startsWith("org.scalatest.") && (has("basedir") || has("MAVEN_PROJECTBASEDIR"))) {
            return variable + " " + maven() + " test -DwildcardSuites=" + quoted(type.getName());
        }
        return "run " + test + " with the JVM option " + option;
    }

    /** Returns the binary name of a test class, without its package. */
    public static String name(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    private String gradle(String test) {
        var root = parents()
                .filter(directory ->
                        contains(directory, "settings.gradle") || contains(directory, "settings.gradle.kts"))
                .findFirst()
                .orElse(module);
        var task = GRADLE_TASK.matcher(
                property.apply("org.gradle.internal.worker.tmpdir").replace('\\', '/'));
        return (contains(root, "gradlew") ? "./gradlew " : "gradle ")
                + (root.equals(module)
                        ? ""
                        : "-p " + quoted(root.relativize(module).toString()) + " ")
                + (task.matches() ? task.group(1) : "test") + " --tests " + quoted(test) + " --rerun";
    }

    /** In a multi-module build, the modules that lack the test must not fail. */
    private String surefire(String test) {
        return maven() + " test -Dtest=" + quoted(test)
                + (mavenRoot().equals(module) ? "" : " -Dsurefire.failIfNoSpecifiedTests=false");
    }

    private String maven() {
        return contains(mavenRoot(), "mvnw") ? "./mvnw" : "mvn";
    }

    private Path mavenRoot() {
        return parents()
                .takeWhile(directory -> contains(directory, "pom.xml"))
                .reduce(module, (child, parent) -> parent);
    }

    private Stream<Path> parents() {
        return Stream.iterate(module, Objects::nonNull, Path::getParent);
    }

    private boolean isSurefire() {
        return has("surefire.test.class.path") || has("surefire.real.class.path");
    }

    private boolean has(String name) {
        return !property.apply(name).isEmpty();
    }

    private static boolean contains(Path directory, String name) {
        return Files.exists(directory.resolve(name));
    }
}
