package io.ringsim.runtime.provider;

import akka.actor.ActorSystem;
import akka.actor.DynamicAccess;
import akka.actor.LocalActorRefProvider;
import akka.actor.ProviderSelection;
import akka.event.EventStream;
import akka.remote.RemoteActorRefProvider;
import org.jspecify.annotations.Nullable;

/**
 * Akka's actor ref provider for remoting without a cluster, with a {@link VirtualActorRefProvider} for local actors.
 */
final class VirtualRemoteActorRefProvider extends RemoteActorRefProvider {
    private final @Nullable VirtualActorRefProvider simulatedProvider; // null while the superclass is constructed

    VirtualRemoteActorRefProvider(
            String systemName, ActorSystem.Settings settings, EventStream eventStream, DynamicAccess dynamicAccess) {
        super(systemName, ProviderSettings.patch(settings, ProviderSelection.remote()), eventStream, dynamicAccess);
        this.simulatedProvider = new VirtualActorRefProvider(
                systemName,
                settings,
                eventStream,
                dynamicAccess,
                deployer(),
                super.local().deadLetters());
    }

    /**
     * Returns the simulated local provider. Akka calls this on every use, so the provider that the superclass created
     * is never initialised.
     */
    @Override
    public LocalActorRefProvider local() {
        return simulatedProvider == null ? super.local() : simulatedProvider;
    }
}
