/**
 * The command line of a test run: the properties that select seeds, and the commands that replay a seed. Not part of the
 * API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.commandline;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
