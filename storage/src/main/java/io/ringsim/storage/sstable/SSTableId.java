package io.ringsim.storage.sstable;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The identifier of an SSTable within its directory. The files are named {@code rs-<generation>-big-<component>}, where
 * {@code rs} is the format version.
 *
 * @param generation a non-negative number that is unique within the directory
 */
public record SSTableId(long generation) implements Comparable<SSTableId> {
    private static final Pattern NAME = Pattern.compile("([a-z]{2})-(0|[1-9][0-9]{0,17})-big-([A-Za-z0-9.]+)");
    private static final String TEMPORARY = ".tmp";

    public SSTableId {
        if (generation < 0) {
            throw new IllegalArgumentException("an SSTable generation must not be negative: " + generation);
        }
    }

    /** Returns the file name of a component. */
    public String fileName(Component component) {
        return prefix() + component.suffix();
    }

    /** Returns the shell pattern that matches all files of the SSTable. */
    public String filePattern() {
        return prefix() + "*";
    }

    private String prefix() {
        return Header.VERSION + "-" + generation + "-big-";
    }

    /** Returns the file name that a component has while it is being written. */
    String temporaryName(Component component) {
        return fileName(component) + TEMPORARY;
    }

    /** The parts of an SSTable file name. */
    record FileName(String version, SSTableId id, Component component) {
        /** Returns whether this names the given component in the current format version. */
        boolean isCurrent(Component expected) {
            return component == expected && version.equals(Header.VERSION);
        }
    }

    /** Parses a file name. Returns empty unless it is the final name of a component. */
    static Optional<FileName> parse(String name) {
        var matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        var version = matcher.group(1);
        var id = new SSTableId(Long.parseLong(matcher.group(2)));
        return Component.fromSuffix(matcher.group(3)).map(component -> new FileName(version, id, component));
    }

    /** Returns the ID of the SSTable that the named file belongs to, or empty if the file is not a component. */
    public static Optional<SSTableId> ofFile(String name) {
        return parse(name).map(FileName::id);
    }

    /**
     * Returns the ID of an SSTable from the name of its {@link Component#DATA} file, or empty for any other file or
     * format version.
     */
    public static Optional<SSTableId> ofData(String name) {
        return parse(name).filter(file -> file.isCurrent(Component.DATA)).map(FileName::id);
    }

    /** Like {@link #ofFile}, but also accepts the temporary name of a component. */
    public static Optional<SSTableId> ofAnyFile(String name) {
        return ofFile(name.endsWith(TEMPORARY) ? name.substring(0, name.length() - TEMPORARY.length()) : name);
    }

    /** Returns true if the name is the temporary name of a component. */
    public static boolean isTemporary(String name) {
        return name.endsWith(TEMPORARY)
                && parse(name.substring(0, name.length() - TEMPORARY.length())).isPresent();
    }

    @Override
    public int compareTo(SSTableId other) {
        return Long.compare(generation, other.generation);
    }

    @Override
    public String toString() {
        return Long.toString(generation);
    }
}
