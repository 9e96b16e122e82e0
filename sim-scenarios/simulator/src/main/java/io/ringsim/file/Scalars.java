package io.ringsim.file;

import io.ringsim.input.SourceSpan;
import io.ringsim.yaml.Yaml;

/** Creates YAML scalars for text that the readers derive from a file, such as a mapping key that names a node. */
final class Scalars {
    private Scalars() {}

    /** Returns a string whose errors are reported at the given position. */
    static Yaml.Scalar string(SourceSpan place, String text) {
        return new Yaml.Scalar(place, text, /* isNull= */ false, /* isNumber= */ false, /* isBoolean= */ false);
    }

    /** Returns a number whose errors are reported at the given position. */
    static Yaml.Scalar number(SourceSpan place, String text) {
        return new Yaml.Scalar(place, text, /* isNull= */ false, /* isNumber= */ true, /* isBoolean= */ false);
    }
}
