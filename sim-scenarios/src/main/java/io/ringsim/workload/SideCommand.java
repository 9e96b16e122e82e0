package io.ringsim.workload;

/** A message to a client that has partitions of its own and checks them itself: {@link Adders} and {@link QueueClient}. */
interface SideCommand {
    /** Ends it when it has the answers it waits for. */
    enum Finish implements SideCommand {
        INSTANCE
    }

    /** Replicas may have lost what they acknowledged. */
    record Forget(String why) implements SideCommand {}
}
