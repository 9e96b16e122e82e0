package io.ringsim.storage.disk;

import java.io.IOException;

/** Thrown when a file is corrupt. The message gives the path, the offset, the problem and the remedy. */
public final class CorruptFileException extends IOException {
    /**
     * The remedy for any corrupt file of a table. Copying the table's directory back from a snapshot does not work, because
     * a snapshot does not contain the table's manifest.
     */
    public static final String REBUILD_TABLE =
            "run ringsim admin repair once all replicas are up, replaced or removed (with a storage-conf.xml, first move the table's directory out of each data directory of the stopped node)";

    private static final long serialVersionUID = 1L;

    private final String path;
    private final String finding;

    public CorruptFileException(String path, long offset, String problem, String remedy) {
        this(path, path + " at offset " + offset + ": " + problem, remedy);
    }

    public CorruptFileException(String path, long offset, String problem, String remedy, Throwable cause) {
        this(path, offset, problem, remedy);
        initCause(cause);
    }

    /** Creates the exception for a finding that names its place itself. */
    public CorruptFileException(String path, String finding, String remedy) {
        super(finding + "; " + remedy);
        this.path = path;
        this.finding = finding;
    }

    /** Returns the message without the remedy. */
    public String finding() {
        return finding;
    }

    public String path() {
        return path;
    }
}
