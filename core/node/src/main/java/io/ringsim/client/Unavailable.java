package io.ringsim.client;

/**
 * Too few replicas are alive to achieve the consistency level. The coordinator sent no requests.
 *
 * @param required the number of replicas required; for EACH_QUORUM, in the first datacenter that has too few
 * @param alive the number of live replicas that count toward the level
 */
public record Unavailable(ConsistencyLevel level, int required, int alive)
        implements WriteOutcome, ReadOutcome, ConditionalOutcome {
    @Override
    public RequestListener.Result result() {
        return RequestListener.Result.UNAVAILABLE;
    }

    @Override
    public String toString() {
        return "Cannot achieve consistency level " + level + ": required " + required + ", alive " + alive;
    }
}
