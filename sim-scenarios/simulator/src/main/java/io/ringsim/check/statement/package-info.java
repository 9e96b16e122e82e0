/** The checks of the CQL statements of a timeline. */
@NullMarked
@API(status = API.Status.INTERNAL)
package io.ringsim.check.statement;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
