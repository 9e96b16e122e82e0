package io.ringsim.cql.response;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.response.Error;
import org.jspecify.annotations.Nullable;

/**
 * A request that is well-formed but cannot be executed. The client receives an INVALID error, and nothing is logged.
 */
public final class InvalidRequestException extends CqlError {
    InvalidRequestException(String message, @Nullable Throwable cause) {
        super(new Error(ErrorCode.INVALID, message), cause);
    }
}
