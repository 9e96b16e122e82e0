package io.ringsim.host;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.ExtensionIdProvider;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import java.util.List;

/**
 * The library extension that starts a member's host if its configuration selects a persistence plugin of the ring. The plugins
 * start only with the first entity, but the ring needs the hosts of all members. Does nothing in any other system.
 */
final class PersistenceStart extends AbstractExtensionId<PersistenceStart.Started> implements ExtensionIdProvider {
    record Started() implements akka.actor.Extension {}

    private static final List<String> PLUGIN_KEYS = List.of(
            "akka.persistence.journal.plugin",
            "akka.persistence.snapshot-store.plugin",
            "akka.persistence.state.plugin");

    static boolean isSelected(ActorSystem<?> system) {
        return isSelected(system.settings().config());
    }

    private static boolean isSelected(Config config) {
        return PLUGIN_KEYS.stream()
                .anyMatch(key -> config.hasPath(key) && config.getString(key).startsWith(PersistenceTable.ROOT + "."));
    }

    @Override
    public Started createExtension(ExtendedActorSystem system) {
        var config = system.settings().config();
        if (isSelected(config)) {
            PersistenceTable.check(config);
            if (config.getBoolean(PersistenceTable.ROOT + ".start-host")) {
                Ring.get(Adapter.toTyped(system)).initOnce();
            }
        }
        return new Started();
    }

    @Override
    public PersistenceStart lookup() {
        return this;
    }
}
