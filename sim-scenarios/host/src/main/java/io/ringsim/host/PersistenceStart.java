package io.ringsim.host;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.ExtensionIdProvider;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import java.util.Optional;

/**
 * The library extension that starts a member's host if its configuration keeps persistent entities in the ring. The plugins
 * start only with the first entity, but the ring needs the hosts of all members. Does nothing in any other system.
 */
final class PersistenceStart extends AbstractExtensionId<PersistenceStart.Started> implements ExtensionIdProvider {
    record Started() implements akka.actor.Extension {}

    static boolean isSelected(ActorSystem<?> system) {
        return isSelected(system.settings().config());
    }

    private static boolean isSelected(Config config) {
        return !PersistenceTable.Plugin.selectedIn(config).isEmpty()
                || externalQuery(config).isPresent();
    }

    /** Returns the read journal of the {@link ExternalJournal}, or empty if none is named or another journal is selected. */
    static Optional<String> externalQuery(Config config) {
        var key = PersistenceTable.ROOT + ".external-plugin";
        var journal = "akka.persistence.journal.plugin";
        boolean isJournal = config.hasPath(key)
                && config.hasPath(journal)
                && config.getString(journal).equals(config.getString(key) + ".journal");
        return isJournal ? Optional.of(config.getString(key) + ".query") : Optional.empty();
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
