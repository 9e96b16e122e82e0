package io.ringsim.runtime.provider;

import akka.actor.ActorSystem;
import akka.actor.ProviderSelection;

/**
 * Patches Akka's settings to report the actor ref provider that the application configured. Akka assumes that a custom
 * provider has no cluster support, which would make the receptionist and {@code Cluster.get} fail. The provider
 * receives the settings before any other component reads them.
 */
final class ProviderSettings {
    private ProviderSettings() {}

    static ActorSystem.Settings patch(ActorSystem.Settings settings, ProviderSelection configured) {
        setFinalField(settings, "HasCluster", configured.hasCluster());
        setFinalField(settings, "ProviderSelectionType", configured);
        return settings;
    }

    private static void setFinalField(ActorSystem.Settings settings, String name, Object value) {
        try {
            var field = ActorSystem.Settings.class.getDeclaredField(name);
            field.setAccessible(true);
            field.set(settings, value);
        } catch (ReflectiveOperationException incompatibility) {
            throw new IllegalStateException(
                    "this Akka version is not supported for simulated clusters: ActorSystem.Settings has no field "
                            + name,
                    incompatibility);
        }
    }
}
