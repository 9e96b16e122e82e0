package io.ringsim.storage;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.storage.disk.CorruptFileException;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/** Thrown when a store cannot open the data on its disk. The message gives the cause and the remedy. */
public final class StoreNotOpenedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StoreNotOpenedException(IOException reason) {
        super(requireNonNullElse(reason.getMessage(), "disk I/O error"), reason);
    }

    /** Returns whether a failure stems from a store that could not open because of a corrupt file. */
    public static boolean isForCorruptFile(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause ->
                        cause instanceof StoreNotOpenedException && cause.getCause() instanceof CorruptFileException);
    }
}
