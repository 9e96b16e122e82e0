package io.ringsim.coordinator;

import akka.actor.typed.Behavior;
import io.ringsim.data.Rejection;
import io.ringsim.network.MemoryBudget;
import java.util.ArrayDeque;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs the tasks for one partition sequentially. Tasks for different partitions run concurrently. */
final class PartitionQueue {
    private record Task(Behavior<?> behavior, long bytes) {}

    private final Consumer<Behavior<?>> spawn;
    private final MemoryBudget budget;
    /** The queued tasks of each partition. The head of each queue is running. */
    private final TreeMap<PartitionId, ArrayDeque<Task>> tasksByPartition = new TreeMap<>();

    PartitionQueue(Consumer<Behavior<?>> spawn, MemoryBudget budget) {
        this.spawn = spawn;
        this.budget = budget;
    }

    /**
     * Queues a task, and starts it if the partition is idle. The task must report when it ends.
     *
     * @param bytes the size of the task's request
     * @param reject called instead if the tasks have reached their memory limit
     */
    void add(PartitionId partition, long bytes, Consumer<Rejection> reject, Behavior<?> task) {
        if (budget.isFull()) {
            reject.accept(new Rejection.Overloaded("Too many conditional writes and counter updates in progress"));
            return;
        }
        var tasks = tasksByPartition.computeIfAbsent(partition, any -> new ArrayDeque<>());
        tasks.add(new Task(task, MemoryBudget.REQUEST_BYTES + bytes));
        budget.add(tasks.getLast().bytes());
        if (tasks.size() == 1) {
            spawn.accept(task);
        }
    }

    /** Removes the running task of a partition, and starts the next one. */
    void onTaskEnded(PartitionId partition) {
        var tasks = tasksByPartition.get(partition);
        if (tasks == null) {
            throw new IllegalStateException("no task is running for partition " + partition);
        }
        budget.release(tasks.remove().bytes());
        if (tasks.isEmpty()) {
            tasksByPartition.remove(partition);
        } else {
            spawn.accept(tasks.element().behavior());
        }
    }
}
