package io.ringsim.workload;

import io.ringsim.client.RequestListener;

/**
 * The outcome of a request that failed on its connection or in the CQL server, and not in its coordinator.
 *
 * @param error the kind of error in the client metrics
 * @param mayHaveEffect whether the coordinator may have received the request
 */
public record TransportFailure(String error, boolean mayHaveEffect, String reason) implements RequestListener.Outcome {
    static final TransportFailure CLOSED = new TransportFailure(
            MeasuredRequest.CONNECTION_LOST, /* mayHaveEffect= */ true, "the connection was closed");

    @Override
    public RequestListener.Result result() {
        return mayHaveEffect ? RequestListener.Result.TIMEOUT : RequestListener.Result.REFUSED;
    }

    @Override
    public String toString() {
        return reason;
    }
}
