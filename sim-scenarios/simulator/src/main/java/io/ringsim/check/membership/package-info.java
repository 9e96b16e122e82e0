/** The checks of membership and failure detection. Start with {@link io.ringsim.check.membership.MembershipChecks}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.membership;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
