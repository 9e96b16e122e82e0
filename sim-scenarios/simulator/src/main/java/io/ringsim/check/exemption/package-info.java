/** The rules that allow an anomaly. Each is a row of {@code docs/reference/guarantees.md}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.exemption;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
