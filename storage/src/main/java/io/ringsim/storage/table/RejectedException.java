package io.ringsim.storage.table;

import io.ringsim.data.Rejection;
import java.io.IOException;

/** Thrown when a healthy table rejects a request: a read that is too large, or a write that is too old. */
public final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Rejection rejection;

    RejectedException(Rejection rejection) {
        super(rejection.toString());
        this.rejection = rejection;
    }

    public Rejection rejection() {
        return rejection;
    }
}
