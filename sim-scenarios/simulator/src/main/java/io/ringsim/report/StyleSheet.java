package io.ringsim.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Loads the style sheets and scripts of the reports from the class path. */
public final class StyleSheet {
    private StyleSheet() {}

    /** Returns the text of a resource. A name without a leading slash is relative to this package. */
    public static String read(String name) {
        try (InputStream resource = StyleSheet.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(resource).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }
}
