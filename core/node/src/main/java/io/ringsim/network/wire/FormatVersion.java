package io.ringsim.network.wire;

/**
 * The version of all messages between hosts, and of all files in a data directory. All hosts of a ring run one format, and
 * a release opens the stored data of every earlier one. See "Change a format" in CONTRIBUTING.md.
 */
public final class FormatVersion {
    private FormatVersion() {}

    /** Returns the format of this release. It is no constant, so that a test can replace this class. */
    public static int current() {
        return 3;
    }
}
