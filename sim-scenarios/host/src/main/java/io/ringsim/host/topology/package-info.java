/**
 * The actors that join or decommission all nodes of a host, one node at a time.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.topology;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
