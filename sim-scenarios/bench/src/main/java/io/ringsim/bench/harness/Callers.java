package io.ringsim.bench.harness;

import io.ringsim.runtime.RealWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A closed-loop load generator. Each thread makes its share of the numbered calls one at a time, like a client that
 * waits for every response.
 */
@RealWorld("measures real threads")
public record Callers(int threads, int calls) {
    /** A call that is identified by its index. */
    public interface Call {
        void invoke(int index) throws Exception;
    }

    /** Makes all calls, blocks until they have completed, and returns their number. */
    public long invokeAll(Call call) {
        var pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> futures = new ArrayList<>();
            for (int thread = 0; thread < threads; thread++) {
                int first = thread;
                futures.add(pool.submit(() -> invokeShare(call, first)));
            }
            for (var future : futures) {
                future.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            pool.shutdown();
        }
        return calls;
    }

    /** Makes one thread's calls. The result makes the task a {@code Callable}, which may throw checked exceptions. */
    private @Nullable Void invokeShare(Call call, int first) throws Exception {
        for (int i = first; i < calls; i += threads) {
            call.invoke(i);
        }
        return null;
    }
}
