package io.ringsim.client;

import io.ringsim.data.Rejection;

/**
 * The node rejected the request without contacting any replica, because the node is not a ring member or the request is
 * invalid.
 */
public record NotCoordinated(Rejection reason) implements WriteOutcome, ReadOutcome, ConditionalOutcome {
    /**
     * Creates the outcome for a reason that no node handles specially.
     *
     * @param message the message for the client
     */
    public NotCoordinated(String message) {
        this(new Rejection.Other(message));
    }

    @Override
    public RequestListener.Result result() {
        return RequestListener.Result.REFUSED;
    }

    @Override
    public String toString() {
        return reason.toString();
    }
}
