/** Tests the bounds on unauthenticated connections. */
@NullMarked
package io.ringsim.network.guard;

import org.jspecify.annotations.NullMarked;
