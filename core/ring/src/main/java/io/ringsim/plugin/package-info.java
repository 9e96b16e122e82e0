/** The discovery and configuration of plug-ins. Start with {@link io.ringsim.plugin.Plugin}. */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.plugin;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
