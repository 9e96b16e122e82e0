/** The queueing model that simulated CPUs, disks and network interfaces share. */
@NullMarked
@API(status = API.Status.INTERNAL)
package io.ringsim.resource;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
