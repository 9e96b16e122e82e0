/** The settings of a node that scenarios and hosts share, and their defaults in each profile. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.setting;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
