package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import java.io.IOException;

/** Thrown when a request addresses a table that has been dropped. */
public final class TableDropped extends IOException {
    private static final long serialVersionUID = 1L;

    public TableDropped(TableId table) {
        super(LocalStore.Refused.obsolete(table));
    }
}
