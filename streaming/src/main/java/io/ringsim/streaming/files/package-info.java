/**
 * Copies named sets of files between the members of an Akka cluster, without a ring. Start at
 * {@link io.ringsim.streaming.files.FileStreaming}.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.streaming.files;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
