package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A program on the PATH that a test uses. {@code .ci/setup} installs them all. */
record InstalledProgram(Path file) {
    /** Returns the program, or skips the test if it is not installed. */
    static InstalledProgram named(String name) {
        var file = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(file.isPresent(), name + " is not on the PATH; .ci/setup installs it");
        return new InstalledProgram(file.orElseThrow());
    }

    ProcessBuilder command(Path directory, String... arguments) {
        var command = new ArrayList<>(List.of(file.toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    }

    /** Runs the program, asserts that it succeeds, and returns its output. */
    String run(Path directory, String... arguments) throws IOException, InterruptedException {
        return run(command(directory, arguments));
    }

    static String run(ProcessBuilder command) throws IOException, InterruptedException {
        var process = command.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
