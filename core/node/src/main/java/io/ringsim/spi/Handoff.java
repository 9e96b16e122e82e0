package io.ringsim.spi;

import akka.actor.typed.ActorRef;

/**
 * A request to a departing node to start passing its hints and batchlog entries to its peers. The node replies
 * immediately with the work that remains, so the sender repeats the request until no work remains.
 *
 * @param ignoresNew whether the reply leaves out the hints and batchlog entries that were stored after the previous
 *     request. A node that still serves requests keeps storing new ones, so its count might never reach zero
 */
public record Handoff(boolean ignoresNew, ActorRef<Remaining> replyTo) {

    /**
     * The work that would be lost if the node stopped now.
     *
     * @param hints the number of hints that have not been handed off
     * @param batches the number of batchlog entries that have not been handed off
     * @param requests the number of requests in flight on a node that has left the ring. They may still produce hints
     */
    public record Remaining(int hints, int batches, int requests) {

        public int total() {
            return hints + batches + requests;
        }

        @Override
        public String toString() {
            return "hints: " + hints + ", batchlog entries: " + batches
                    + (requests > 0 ? ", requests in flight: " + requests : "");
        }
    }
}
