/**
 * The actors that serve operations between nodes, and their wire messages: repair validation and sync, the restoring
 * of replicas after a removal, and the choice of a bootstrap token.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.service;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
