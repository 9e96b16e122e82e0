package io.ringsim.runtime;

import akka.Done;

/** Names that the build cannot translate for Pekko, because they look like configuration paths. */
final class AkkaNames {
    /** The prefix of the toolkit's class names, with a trailing dot. */
    static final String PACKAGE = Done.class.getPackageName() + ".";

    private AkkaNames() {}
}
