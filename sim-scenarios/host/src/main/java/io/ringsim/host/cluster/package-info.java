/**
 * Forms one Akka cluster from the hosts of a ring. Start with
 * {@link io.ringsim.host.cluster.ClusterFormation}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.cluster;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
