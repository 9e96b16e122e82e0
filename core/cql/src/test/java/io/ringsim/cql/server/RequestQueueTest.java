package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.ringsim.cql.response.CqlError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private final Queue<Runnable> dispatcher = new ArrayDeque<>();
    private final Semaphore slowTasks = new Semaphore(1);
    private final List<String> events = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final RequestQueue.Shared shared =
            new RequestQueue.Shared(dispatcher::add, () -> now.toNanos(), Duration.ofSeconds(10), slowTasks);
    private final RequestQueue queue = new RequestQueue(shared);

    private void runDispatcher() {
        while (!dispatcher.isEmpty()) {
            dispatcher.remove().run();
        }
    }

    @Test
    void theTasksOfAConnectionRunInOrderOnOneThread() {
        List.of("a", "b", "c").forEach(name -> queue.execute(() -> events.add(name)));

        assertThat(events).isEmpty();
        assertThat(dispatcher).hasSize(1);
        runDispatcher();
        assertThat(events).containsExactly("a", "b", "c");
    }

    @Test
    void aBusyConnectionYieldsItsThreadToOthers() {
        queue.execute(() -> now = now.plusMillis(60));
        queue.execute(() -> events.add("busy"));
        new RequestQueue(shared).execute(() -> events.add("other"));

        runDispatcher();

        assertThat(events).containsExactly("other", "busy");
    }

    @Test
    void laterTasksOvertakeASlowOne() {
        var deadline = queue.newDeadline();
        queue.execute(() -> {
            now = now.plusMillis(60);
            deadline.check();
            runDispatcher(); // another thread
            events.add("slow");
        });
        queue.execute(() -> events.add("fast"));

        runDispatcher();

        assertThat(events).containsExactly("fast", "slow");
        assertThat(slowTasks.availablePermits()).isOne();
    }

    @Test
    void aSlowTaskFailsAfterASecondIfTheNodeHasTooManyOthers() {
        slowTasks.drainPermits();
        var deadline = queue.newDeadline();
        queue.execute(() -> {
            now = now.plusMillis(900);
            deadline.check();
            now = now.plusMillis(100);
            assertThatExceptionOfType(CqlError.class)
                    .isThrownBy(deadline::check)
                    .matches(error -> error.response().code == ErrorCode.OVERLOADED);
            events.add("failed");
        });

        runDispatcher();

        assertThat(events).containsExactly("failed");
        assertThat(slowTasks.availablePermits()).isZero();
    }
}
