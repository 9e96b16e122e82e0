package io.ringsim.workload;

import java.util.List;
import org.apiguardian.api.API;

/**
 * All requests and responses of a workload's clients. Immutable and thread-safe.
 *
 * @param requests the requests that have a final outcome, without the final reads; in a run that
 *     samples, also the {@linkplain MeasuredRequest#standsFor copies} that stand for the requests that were left out
 * @param keys the names of the keys; a request refers to its key by the index in this list
 * @param attempts the attempts in order of completion, followed by those that are still open
 * @param unread the keys whose final read failed
 */
@API(status = API.Status.EXPERIMENTAL)
public record History(
        @API(status = API.Status.INTERNAL) Workload workload,
        @API(status = API.Status.INTERNAL) List<MeasuredRequest> requests,
        @API(status = API.Status.INTERNAL) List<String> keys,
        @API(status = API.Status.INTERNAL) List<Attempt> attempts,
        @API(status = API.Status.INTERNAL) List<String> unread) {

    /** Creates a history with immutable copies of the lists. */
    public History {
        requests = List.copyOf(requests);
        keys = List.copyOf(keys);
        attempts = List.copyOf(attempts);
        unread = List.copyOf(unread);
    }

    /** {@return the statistics of all requests that change rows} */
    public RequestStats writes() {
        return RequestStats.of(requests, request -> request.type().isWrite());
    }

    /** {@return the statistics of all reads, except the final reads} */
    public RequestStats reads() {
        return RequestStats.of(requests, request -> request.type().isRead());
    }
}
