/**
 * The CQL servers of a host's nodes: their ports, and when each opens and closes.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.cql;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
