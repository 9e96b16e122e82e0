package io.ringsim.host.cql;

import io.ringsim.cql.server.CqlAccessSettings;

/**
 * The ports on which the nodes of a host accept CQL clients. Immutable.
 *
 * @param bindAddress the address to listen on; clients are given the host's cluster address
 * @param first the port of the host's first node, the same on all hosts. The other nodes use the following ports,
 *     by the number at the end of their names. With 0, each node takes any free port, which other hosts cannot
 *     report to clients
 * @param admission the authentication, TLS and limits for clients
 */
public record ClientPorts(String bindAddress, int first, CqlAccessSettings admission) {
    /**
     * Creates ports without authentication or TLS.
     *
     * @param first the port of the host's first node, or 0 for any free ports
     */
    public ClientPorts(String bindAddress, int first) {
        this(bindAddress, first, CqlAccessSettings.OPEN);
    }
}
