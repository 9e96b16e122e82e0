package io.ringsim.runtime.library;

import akka.Done;
import org.apiguardian.api.API;

/** Names that the build cannot translate for Pekko, because they look like configuration paths. */
@API(status = API.Status.INTERNAL)
public final class AkkaNames {
    /** The prefix of the toolkit's class names, with a trailing dot. */
    public static final String PACKAGE = Done.class.getPackageName() + ".";

    private AkkaNames() {}
}
