/** The list of built-in checks, and the values in which a check reports its result. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.verdict;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
