package io.ringsim.cql.syntax;

/**
 * Thrown when the input is not a valid CQL statement. Where possible, the message gives the position and the offending
 * token.
 */
public final class SyntaxError extends RuntimeException {
    SyntaxError(String message) {
        super(message, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }

    SyntaxError(String message, Throwable cause) {
        super(message, cause, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
}
