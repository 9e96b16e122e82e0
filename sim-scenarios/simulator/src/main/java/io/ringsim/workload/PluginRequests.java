package io.ringsim.workload;

import io.ringsim.plugin.PluginException;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Obtains one client's requests from a {@link RequestGenerator} plug-in, and serves as the client that the plug-in
 * calls to create them. Not thread-safe.
 */
final class PluginRequests implements RequestSource, RequestGenerator.Client {
    /**
     * One call of {@link RequestGenerator#next}.
     *
     * @param requestNumber the number of every request that the plug-in creates during the call
     * @param createdRequests the requests that the plug-in has created, of which it must return one
     */
    private record Call(long requestNumber, IntFunction<Duration> clockAhead, List<WorkloadRequest> createdRequests) {}

    private final RequestGenerator generator;
    private final int clientNumber;
    private final RequestFactory factory;
    private final Clock clock;
    private final Instant start;

    /** The latest call, or null before the first. It is a field because a plug-in may keep its client between calls. */
    private @Nullable Call currentCall;

    PluginRequests(RequestGenerator generator, int clientNumber, RequestFactory factory, Clock clock) {
        this.generator = generator;
        this.clientNumber = clientNumber;
        this.factory = factory;
        this.clock = clock;
        this.start = clock.instant();
    }

    @Override
    public Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead) {
        if (!factory.hasNumbersLeft()) {
            return Optional.empty();
        }
        var call = new Call(factory.takeNumber(), clockAhead, new ArrayList<>());
        currentCall = call;

        var request = generator.next(this);
        if (!call.createdRequests().contains(request)) { // the checks rely on unique request numbers and values
            throw new PluginException(
                    "workload plug-in '" + generator.name()
                            + "' returned an old or foreign request; return the result of read, write or delete",
                    null);
        }
        return Optional.of(request);
    }

    @Override
    public Optional<WorkloadRequest> retry(WorkloadRequest request, int failures) {
        return factory.retryIfAllowed(request, failures);
    }

    @Override
    public int number() {
        return clientNumber;
    }

    @Override
    public int keys() {
        return factory.keyCount();
    }

    @Override
    public int randomKey() {
        return factory.randomKey();
    }

    @Override
    public Randomness random() {
        return factory.random();
    }

    @Override
    public Duration elapsed() {
        return Duration.between(start, clock.instant());
    }

    @Override
    public WorkloadRequest read(int key) {
        var call = Objects.requireNonNull(currentCall);
        return checkKeyAndRecord(call, factory.newRead(call.requestNumber(), key, OptionalInt.empty()));
    }

    @Override
    public WorkloadRequest write(int key) {
        return createWrite(key, /* isDeletion= */ false);
    }

    @Override
    public WorkloadRequest delete(int key) {
        return createWrite(key, /* isDeletion= */ true);
    }

    private WorkloadRequest createWrite(int key, boolean isDeletion) {
        var call = Objects.requireNonNull(currentCall);
        long timestampMicros = factory.timestampMicros(key, call.clockAhead());
        return checkKeyAndRecord(call, factory.newWrite(call.requestNumber(), key, isDeletion, timestampMicros));
    }

    private WorkloadRequest checkKeyAndRecord(Call call, WorkloadRequest request) {
        Objects.checkIndex(request.key(), factory.keyCount());
        call.createdRequests().add(request);
        return request;
    }
}
