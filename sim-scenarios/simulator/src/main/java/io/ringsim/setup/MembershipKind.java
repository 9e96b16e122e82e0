package io.ringsim.setup;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.apiguardian.api.API;

/** The membership protocol that the nodes of a simulated ring use. */
@API(status = API.Status.INTERNAL)
public enum MembershipKind {
    /** A lightweight model of Akka Cluster with Distributed Data. */
    CLUSTER,
    /** Whole hosts, one per node, with real Akka Cluster. Much slower than the model, and needs the Java agent. */
    AKKA_CLUSTER,
    /** Cassandra's gossip protocol (Syn, Ack, Ack2). */
    GOSSIP;

    /**
     * Looks up a kind by its name in scenario files.
     *
     * @param name {@code cluster}, {@code akka-cluster} or {@code gossip}
     * @return the kind, or empty if the name is unknown
     */
    public static Optional<MembershipKind> of(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.toString().equalsIgnoreCase(name))
                .findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
