package io.ringsim.spi;

import akka.actor.typed.ActorSystem;

/** Makes RingSim's actors work in an application that sets {@code akka.actor.serialize-messages}. */
public final class SerializationCheck {
    private static final String FIELD = "NoSerializationVerificationNeededClassPrefix";
    private static final String PREFIX = "io.ringsim.";

    private SerializationCheck() {}

    /**
     * Exempts RingSim's local messages from the check, as Akka's own are. A {@code reference.conf} cannot do that: Akka's
     * own list replaces it if Akka comes first on the class path.
     *
     * @throws IllegalStateException if this version of Akka does not allow it
     */
    public static void exemptRingSim(ActorSystem<?> system) {
        var settings = system.classicSystem().settings();
        var prefixes = settings.NoSerializationVerificationNeededClassPrefix();
        if (settings.SerializeAllMessages() && !prefixes.contains(PREFIX)) {
            try {
                var field = settings.getClass().getDeclaredField(FIELD);
                field.setAccessible(true);
                field.set(settings, prefixes.incl(PREFIX));
            } catch (ReflectiveOperationException changed) {
                throw new IllegalStateException(
                        "akka.actor.serialize-messages is on; add \"" + PREFIX
                                + "\" to akka.actor.no-serialization-verification-needed-class-prefix",
                        changed);
            }
        }
    }
}
