package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.Partitioner;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PartitionQueueTest {
    @Test
    void tasksAreRejectedAtTheMemoryLimitUntilOneEnds() {
        var started = new ArrayList<Behavior<?>>();
        var rejections = new ArrayList<Rejection>();
        var queue = new PartitionQueue(started::add, new MemoryBudget(100_000));
        var partition = new PartitionId(new TableId("shop", "orders"), Key.of(Partitioner.MURMUR3, Bytes.utf8("a")));

        for (int i = 0; i < 3; i++) {
            queue.add(partition, 60_000, rejections::add, Behaviors.empty());
        }
        queue.onTaskEnded(partition);
        queue.add(partition, 60_000, rejections::add, Behaviors.empty());

        assertThat(started).hasSize(2);
        assertThat(rejections).singleElement().isInstanceOf(Rejection.Overloaded.class);
    }
}
