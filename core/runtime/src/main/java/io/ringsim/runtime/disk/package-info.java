/** The crash model of every simulated disk: the files and directory entries that a power loss leaves. Not part of the API. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.disk;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
