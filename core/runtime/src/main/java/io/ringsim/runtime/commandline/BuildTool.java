package io.ringsim.runtime.commandline;

import static io.ringsim.runtime.commandline.ShellWord.quote;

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
    /** Matches the temporary directory of a Gradle test worker, and captures the name of the task. */
    private static final Pattern GRADLE_TASK = Pattern.compile(".*/tmp/([^/]+)/work");

    private final UnaryOperator<String> propertyLookup;
    private final Path moduleDirectory;

    /**
     * Creates a build tool.
     *
     * @param propertyLookup returns a system property or environment variable, or an empty string if it is not set
     * @param moduleDirectory the directory of the module whose tests are running
     */
    BuildTool(UnaryOperator<String> propertyLookup, Path moduleDirectory) {
        this.propertyLookup = propertyLookup;
        this.moduleDirectory = moduleDirectory;
    }

    /** Returns the tool that started this JVM. */
    public static BuildTool current() {
        return new BuildTool(
                name -> System.getProperty(name, System.getenv().getOrDefault(name, "")),
                Path.of("").toAbsolutePath());
    }

    public boolean isGradle() {
        return isSet("org.gradle.test.worker");
    }

    /** Returns the directory for reports, relative to the module. */
    public Path reportDirectory() {
        return Path.of(usesGradleLayout() ? "build" : "target", "ringsim");
    }

    /**
     * Returns whether output belongs in {@code build} rather than {@code target}. Without a known build tool, as in an
     * IDE, the answer depends on which of these directories exists.
     */
    private boolean usesGradleLayout() {
        if (isGradle()) {
            return true;
        }
        if (isSurefire()) {
            return false;
        }
        return contains(moduleDirectory, "build") && !contains(moduleDirectory, "target");
    }

    /**
     * Returns the command for a POSIX shell that runs a test with one seed from the root of the project. Without a known
     * build tool, as in an IDE, returns an instruction instead.
     *
     * @param method the test method, or an empty string for the whole class
     */
    public String replayCommand(Class<?> type, String method, long seed) {
        return replayCommand(type, method, seed, List.of());
    }

    /** Like {@link #replayCommand(Class, String, long)}, with more properties for the test to read from {@link SweepProperties}. */
    public String replayCommand(Class<?> type, String method, long seed, List<Map.Entry<String, String>> properties) {
        var jvmOptions = new StringBuilder("-D" + SweepProperties.SEED + "=" + seed);
        var environment = new StringBuilder(SweepProperties.variable(SweepProperties.SEED) + "=" + seed);
        for (var entry : properties) {
            jvmOptions.append(" -D" + entry.getKey() + "=" + quote(entry.getValue()));
            environment.append(" " + SweepProperties.variable(entry.getKey()) + "=" + quote(entry.getValue()));
        }
        var test = name(type) + (method.isEmpty() ? "" : "#" + method);
        var mainCommand = propertyLookup.apply("sun.java.command");
        if (isGradle()) {
            return environment + " " + gradleCommand(type.getName() + (method.isEmpty() ? "" : "." + method));
        }
        if (isSurefire()) {
            return surefireCommand(test) + " " + jvmOptions;
        }
        if (isSbt(mainCommand)) {
            return environment + " sbt " + quote("testOnly " + type.getName());
        }
        if (mainCommand.startsWith("org.scalatest.") && isMaven()) {
            return environment + " " + mavenExecutable() + " test -DwildcardSuites=" + quote(type.getName());
        }
        return "run " + test + " with the JVM option " + jvmOptions;
    }

    /** Returns the binary name of a test class, without its package. */
    public static String name(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    private String gradleCommand(String test) {
        var root = moduleAndAncestors()
                .filter(directory ->
                        contains(directory, "settings.gradle") || contains(directory, "settings.gradle.kts"))
                .findFirst()
                .orElse(moduleDirectory);
        var task = GRADLE_TASK.matcher(
                propertyLookup.apply("org.gradle.internal.worker.tmpdir").replace('\\', '/'));
        var executable = contains(root, "gradlew") ? "./gradlew " : "gradle ";
        var projectOption = root.equals(moduleDirectory)
                ? ""
                : "-p " + quote(root.relativize(moduleDirectory).toString()) + " ";
        var taskName = task.matches() ? task.group(1) : "test";
        return executable + projectOption + taskName + " --tests " + quote(test) + " --rerun";
    }

    /**
     * Returns the Maven command that runs a test. In a multi-module build, the command tells Surefire not to fail in
     * the modules that lack the test.
     */
    private String surefireCommand(String test) {
        return mavenExecutable() + " test -Dtest=" + quote(test)
                + (mavenRoot().equals(moduleDirectory) ? "" : " -Dsurefire.failIfNoSpecifiedTests=false");
    }

    private String mavenExecutable() {
        return contains(mavenRoot(), "mvnw") ? "./mvnw" : "mvn";
    }

    /** Returns the root of the Maven project: the last directory with a POM when walking up from the module. */
    private Path mavenRoot() {
        return moduleAndAncestors()
                .takeWhile(directory -> contains(directory, "pom.xml"))
                .reduce(moduleDirectory, (child, parent) -> parent);
    }

    private Stream<Path> moduleAndAncestors() {
        return Stream.iterate(moduleDirectory, Objects::nonNull, Path::getParent);
    }

    private static boolean isSbt(String mainCommand) {
        return mainCommand.startsWith("sbt.") || mainCommand.startsWith("xsbt.") || mainCommand.contains("sbt-launch");
    }

    private boolean isMaven() {
        return isSet("basedir") || isSet("MAVEN_PROJECTBASEDIR");
    }

    private boolean isSurefire() {
        return isSet("surefire.test.class.path") || isSet("surefire.real.class.path");
    }

    private boolean isSet(String name) {
        return !propertyLookup.apply(name).isEmpty();
    }

    private static boolean contains(Path directory, String name) {
        return Files.exists(directory.resolve(name));
    }
}
