/**
 * The {@code java.nio.file} implementation of a simulated directory. It checks arguments as Linux does, and leaves
 * latency and faults to a {@link io.ringsim.runtime.filesystem.Disk}. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.filesystem;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
