/**
 * The interface of a topology protocol, and the steps of removal, replacement and assassination that both protocols
 * share.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.topology;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
