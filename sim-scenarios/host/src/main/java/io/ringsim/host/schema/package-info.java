/**
 * Compares the configured schema with the live one, and creates what a {@code storage-conf.xml} adds.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.schema;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
