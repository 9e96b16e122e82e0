package io.ringsim.cql.response;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.error.AlreadyExists;
import org.jspecify.annotations.Nullable;

/**
 * A rejected or failed request, with the error response for the client. Any other exception thrown by a request, except
 * {@code SyntaxError}, is a bug: the server logs it and responds with SERVER_ERROR.
 */
public sealed class CqlError extends RuntimeException permits InvalidRequestException {
    private final transient Error response;

    public CqlError(Error response) {
        this(response, null);
    }

    public CqlError(Error response, @Nullable Throwable cause) {
        super(response.message, cause, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.response = response;
    }

    public static InvalidRequestException invalid(String message) {
        return new InvalidRequestException(message, null);
    }

    public static InvalidRequestException invalid(String message, Throwable cause) {
        return new InvalidRequestException(message, cause);
    }

    public static CqlError syntax(String message) {
        return new CqlError(new Error(ErrorCode.SYNTAX_ERROR, message));
    }

    public static CqlError syntax(String message, Throwable cause) {
        return new CqlError(new Error(ErrorCode.SYNTAX_ERROR, message), cause);
    }

    /**
     * Returns an error for a violation of the native protocol. Drivers close the connection when they receive this
     * error.
     */
    public static CqlError protocol(String message) {
        return new CqlError(new Error(ErrorCode.PROTOCOL_ERROR, message));
    }

    public static CqlError protocol(String message, Throwable cause) {
        return new CqlError(new Error(ErrorCode.PROTOCOL_ERROR, message), cause);
    }

    public static CqlError config(String message) {
        return new CqlError(new Error(ErrorCode.CONFIG_ERROR, message));
    }

    public static CqlError config(String message, Throwable cause) {
        return new CqlError(new Error(ErrorCode.CONFIG_ERROR, message), cause);
    }

    public static CqlError unauthorized(String message) {
        return new CqlError(new Error(ErrorCode.UNAUTHORIZED, message));
    }

    public static CqlError overloaded(String message) {
        return new CqlError(new Error(ErrorCode.OVERLOADED, message));
    }

    /** Returns an INVALID error stating that the named feature is not supported. */
    public static InvalidRequestException unsupported(String feature) {
        return invalid(feature + " is not supported");
    }

    public static CqlError alreadyExists(String message, String keyspace, String table) {
        return new CqlError(new AlreadyExists(message, keyspace, table));
    }

    public Error response() {
        return response;
    }

    /** Throws {@link InvalidRequestException} with the given message if the condition is false. */
    public static void check(boolean condition, String message) {
        if (!condition) {
            throw invalid(message);
        }
    }
}
