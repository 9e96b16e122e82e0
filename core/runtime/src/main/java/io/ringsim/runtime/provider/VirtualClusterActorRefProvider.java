package io.ringsim.runtime.provider;

import akka.actor.ActorSystem;
import akka.actor.DynamicAccess;
import akka.actor.LocalActorRefProvider;
import akka.actor.ProviderSelection;
import akka.cluster.ClusterActorRefProvider;
import akka.event.EventStream;
import org.jspecify.annotations.Nullable;

/** Akka's cluster actor ref provider, with a {@link VirtualActorRefProvider} for local actors. */
final class VirtualClusterActorRefProvider extends ClusterActorRefProvider {
    private final @Nullable VirtualActorRefProvider simulatedProvider; // null while the superclass is constructed

    VirtualClusterActorRefProvider(
            String systemName, ActorSystem.Settings settings, EventStream eventStream, DynamicAccess dynamicAccess) {
        super(systemName, ProviderSettings.patch(settings, ProviderSelection.cluster()), eventStream, dynamicAccess);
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
