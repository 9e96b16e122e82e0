/**
 * The data directories of a host: their lock, format and identities, and the checks before a host starts on them.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.disk;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
