/** The benchmark of writes and reads, through CQL and through an embedded table. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.bench.requests;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
