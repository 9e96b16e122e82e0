/** The values from which a simulated ring starts: its members, tokens, tables and settings. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.setup;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
