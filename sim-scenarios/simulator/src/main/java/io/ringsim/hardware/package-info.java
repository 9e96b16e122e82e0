/** The CPU and the disk of a simulated node, and the models of the load on them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.hardware;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
