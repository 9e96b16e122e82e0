/**
 * Reads and writes scenario files. The reader reports all errors together. Start with
 * {@link io.ringsim.file.ScenarioReader}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.file;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
