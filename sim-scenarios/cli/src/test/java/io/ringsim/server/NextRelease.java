package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.wire.FormatVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Builds the class in which a release of the next format differs. */
final class NextRelease {
    private NextRelease() {}

    /** Compiles the class into a directory, and returns the directory. */
    static Path build(Path directory) throws IOException {
        var source = Files.writeString(Files.createDirectories(directory).resolve("FormatVersion.java"), """
            package %s;
            public final class FormatVersion { public static int current() { return %d; } }
            """.formatted(
                        FormatVersion.class.getPackageName(), FormatVersion.current() + 1));
        var errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-d", directory.toString(), source.toString());
        assertThat(code).as("%s", errors).isZero();
        return directory;
    }
}
