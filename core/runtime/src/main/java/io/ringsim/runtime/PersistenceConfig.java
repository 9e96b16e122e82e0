package io.ringsim.runtime;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Configures the plugins of the {@link SimulatedJournal}. Classes are named in strings, because they cannot be loaded
 * without Akka Persistence.
 */
final class PersistenceConfig {
    private static final String JOURNAL_PLUGIN = "akka.persistence.journal.plugin";
    private static final String SNAPSHOT_PLUGIN = "akka.persistence.snapshot-store.plugin";
    private static final String IN_MEMORY = "akka.persistence.journal.inmem";
    private static final String IN_MEMORY_CLASS = "akka.persistence.journal.inmem.InmemJournal";
    private static final String LOCAL_CLASS = "akka.persistence.snapshot.local.LocalSnapshotStore";
    private static final String LMDB_CLASS = "akka.cluster.ddata.LmdbDurableStore";
    private static final String PACKAGE = PersistenceConfig.class.getPackageName() + ".persistence";
    private static final String JOURNAL_CLASS = PACKAGE + ".VirtualJournal";
    private static final String SNAPSHOT_CLASS = PACKAGE + ".VirtualSnapshotStore";
    private static final Config PLUGINS = plugins();

    private PersistenceConfig() {}

    private static Config plugins() {
        var settings = new LinkedHashMap<String, Object>();
        define(SimulatedJournal.JOURNAL, JOURNAL_CLASS, settings);
        define(SimulatedJournal.SNAPSHOT_STORE, SNAPSHOT_CLASS, settings);
        settings.put(SimulatedJournal.READ_JOURNAL + ".class", PACKAGE + ".VirtualReadJournal");
        settings.put(SimulatedJournal.READ_JOURNAL + ".write-plugin", "");
        return ConfigFactory.parseMap(settings);
    }

    /** Adds the plugins to a complete configuration, and selects them in the overrides if no others are selected. */
    static Config withPlugins(Config whole, Map<String, Object> overrides) {
        if (!whole.hasPath(IN_MEMORY + ".class")) {
            return whole;
        }
        var journal = whole.getString(JOURNAL_PLUGIN);
        if (journal.isEmpty()) {
            overrides.put(JOURNAL_PLUGIN, IN_MEMORY);
        }
        boolean isLenient = journal.isEmpty() || journal.equals(IN_MEMORY);
        if (whole.getString(SNAPSHOT_PLUGIN).isEmpty() && (isLenient || journal.equals(SimulatedJournal.JOURNAL))) {
            overrides.put(SNAPSHOT_PLUGIN, SimulatedJournal.SNAPSHOT_STORE);
            if (isLenient) {
                overrides.put(SimulatedJournal.SNAPSHOT_STORE + ".test-serialization", false);
            }
        }
        return whole.withFallback(PLUGINS);
    }

    /** Replaces a plugin whose data would not survive a crash, or would leak into the next seed through real files. */
    static void replace(String plugin, Object className, Map<String, Object> overrides) {
        if (IN_MEMORY_CLASS.equals(className)) {
            define(plugin, JOURNAL_CLASS, overrides);
        } else if (LOCAL_CLASS.equals(className)) {
            define(plugin, SNAPSHOT_CLASS, overrides);
        } else if (LMDB_CLASS.equals(className)) {
            overrides.put(plugin + ".store-actor-class", PACKAGE + ".VirtualDurableStore");
        }
    }

    private static void define(String plugin, String className, Map<String, Object> settings) {
        settings.put(plugin + ".class", className);
        settings.put(plugin + ".plugin-dispatcher", "akka.actor.default-dispatcher");
        settings.put(plugin + ".circuit-breaker.call-timeout", "0s"); // none: a random delay must not fail a write
    }
}
