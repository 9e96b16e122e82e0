/** The CQL statements of a timeline, and the checks of their responses. */
@NullMarked
@API(status = API.Status.INTERNAL)
package io.ringsim.check.statement;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
