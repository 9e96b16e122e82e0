package io.ringsim.runtime.hooks;

import akka.actor.ActorRefWithCell;
import io.ringsim.runtime.SeedRun;
import org.apiguardian.api.API;

/** The hook with which a seeded test detects a message to an actor outside its simulation. */
@API(status = API.Status.INTERNAL)
public final class ForeignSystemHooks {
    private ForeignSystemHooks() {}

    /** Called at the start of {@code tell} on every local actor. */
    public static void tell(ActorRefWithCell receiver) {
        if (SeedRun.hasAnyBegun() && receiver.underlying().system() instanceof WorldActorSystem system) {
            system.checkCaller();
        }
    }
}
