package io.ringsim.client;

/**
 * The node rejected the request without contacting any replica, because the node is not a ring member or the request is
 * invalid.
 */
public record NotCoordinated(String reason) implements WriteOutcome, ReadOutcome, ConditionalOutcome {
    @Override
    public RequestListener.Result result() {
        return RequestListener.Result.REFUSED;
    }
}
