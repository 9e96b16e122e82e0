package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import io.ringsim.storage.disk.CorruptFileException;
import java.io.IOException;

/**
 * Thrown when a table rejects a read or write because one of its files is corrupt. The message names the file and the
 * remedy.
 */
public final class TableQuarantinedException extends IOException {
    private static final long serialVersionUID = 1L;

    TableQuarantinedException(TableId table, String reason, CorruptFileException cause) {
        super("table " + table + " is quarantined: " + reason, cause);
    }
}
