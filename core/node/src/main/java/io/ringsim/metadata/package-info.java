/** The ordered log of cluster metadata: the ring's identity, its schema and roles, and its removed nodes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.metadata;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
