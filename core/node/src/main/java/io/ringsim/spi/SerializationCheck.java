package io.ringsim.spi;

import akka.actor.typed.ActorSystem;

/** Makes RingSim's actors work in an application that sets {@code akka.actor.serialize-messages}. */
public final class SerializationCheck {
    private static final String FIELD = "NoSerializationVerificationNeededClassPrefix";
    private static final String PREFIX = "io.ringsim.";

    private SerializationCheck() {}

    /**
     * Exempts RingSim's local messages from Akka's check that all messages are serializable. Akka exempts its own
     * messages in the same way. This method changes the settings by reflection, because an entry in RingSim's {@code
     * reference.conf} would be replaced by Akka's list whenever Akka comes first on the class path.
     *
     * @throws IllegalStateException if the settings of this version of Akka cannot be changed by reflection
     */
    public static void exemptRingSim(ActorSystem<?> system) {
        var settings = system.classicSystem().settings();
        var prefixes = settings.NoSerializationVerificationNeededClassPrefix();
        if (settings.SerializeAllMessages() && !prefixes.contains(PREFIX)) {
            try {
                var field = settings.getClass().getDeclaredField(FIELD);
                field.setAccessible(true);
                field.set(settings, prefixes.incl(PREFIX));
            } catch (ReflectiveOperationException unsupported) {
                throw new IllegalStateException(
                        "akka.actor.serialize-messages is on; add \"" + PREFIX
                                + "\" to akka.actor.no-serialization-verification-needed-class-prefix",
                        unsupported);
            }
        }
    }
}
