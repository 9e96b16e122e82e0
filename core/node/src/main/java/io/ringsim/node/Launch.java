package io.ringsim.node;

import io.ringsim.ring.Token;
import io.ringsim.spi.StartupLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The start-up log for one start of a node, with the facts that the node reports to that log but cannot find out itself.
 * The host or the simulation supplies those facts.
 *
 * @param log receives each step of the start
 * @param cluster the cluster name; empty if the simulated membership has none
 * @param tokens the tokens that the node takes unless it has stored ones; empty if it obtains them when it joins
 * @param tokenOrigin the source of those tokens
 * @param isSeed whether the node, or its host, is in the seed list
 * @param autoBootstrap the setting {@code AutoBootstrap}
 * @param transport a description of how messages reach the node
 * @param membership a description of the membership protocol
 * @param gcInspector starts the monitoring of garbage collections, if there is any, and reports that step
 */
@API(status = API.Status.INTERNAL)
public record Launch(
        StartupLog log,
        Optional<String> cluster,
        List<Token> tokens,
        TokenOrigin tokenOrigin,
        boolean isSeed,
        boolean autoBootstrap,
        String transport,
        String membership,
        Consumer<StartupLog> gcInspector) {
    /** The source of the tokens of a node that has none stored. */
    public enum TokenOrigin {
        /** The operator set {@code InitialToken} or {@code initial_token}. */
        CONFIGURED("configured"),
        /** The node picked them at random. */
        RANDOM("random"),
        /** The token allocator computed them from the ring. */
        ALLOCATED("chosen by the token allocator"),
        /** The caller that added the node to a running host supplied them. */
        ADDED("assigned when the node was added"),
        /** They belonged to the dead node that this node replaces. */
        REPLACED("taken over from the replaced node");

        private final String text;

        TokenOrigin(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /** Creates a start with an immutable copy of the tokens. */
    public Launch {
        tokens = List.copyOf(tokens);
    }

    /** Returns a start that is not logged. */
    static Launch unlogged() {
        return new Launch(
                StartupLog.discarding(),
                Optional.empty(),
                List.of(),
                TokenOrigin.RANDOM,
                /* isSeed= */ false,
                /* autoBootstrap= */ true,
                /* transport= */ "",
                /* membership= */ "",
                any -> {});
    }
}
