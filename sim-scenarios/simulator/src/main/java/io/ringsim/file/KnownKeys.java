package io.ringsim.file;

import io.ringsim.yaml.Keys;
import java.util.List;

/** Declares keys of a YAML mapping as valid without reading their values. */
final class KnownKeys {
    private KnownKeys() {}

    /**
     * Marks keys as known, as reading them would. {@link Keys#finish} does not report a known key as unknown, and
     * suggests the known keys as corrections of a misspelled key, in the order in which they were marked.
     */
    static void mark(Keys mapping, List<String> names) {
        names.forEach(mapping::has);
    }
}
