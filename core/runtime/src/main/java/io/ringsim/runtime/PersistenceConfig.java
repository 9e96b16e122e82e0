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

    /** Returns a complete configuration with the settings of the simulated plugins, if Akka Persistence is present. */
    static Config withPlugins(Config config) {
        return hasPersistence(config) ? config.withFallback(PLUGINS) : config;
    }

    private static boolean hasPersistence(Config config) {
        return config.hasPath(IN_MEMORY + ".class");
    }

    /**
     * Adds overrides that select a journal and a snapshot store, unless the complete configuration selects its own. The
     * default journal is Akka's in-memory plugin, whose class {@link #maybeReplacePlugin} replaces.
     */
    static void selectDefaultPlugins(Config config, Map<String, Object> overrides) {
        if (!hasPersistence(config)) {
            return;
        }
        var journal = config.getString(JOURNAL_PLUGIN);
        if (journal.isEmpty()) {
            overrides.put(JOURNAL_PLUGIN, IN_MEMORY);
        }
        boolean usesInMemoryJournal = journal.isEmpty() || journal.equals(IN_MEMORY);
        boolean usesSimulatedJournal = usesInMemoryJournal || journal.equals(SimulatedJournal.JOURNAL);
        if (config.getString(SNAPSHOT_PLUGIN).isEmpty() && usesSimulatedJournal) {
            overrides.put(SNAPSHOT_PLUGIN, SimulatedJournal.SNAPSHOT_STORE);
            if (usesInMemoryJournal) { // that journal needs no serializers, so the snapshot store must not need any
                overrides.put(SimulatedJournal.SNAPSHOT_STORE + ".test-serialization", false);
            }
        }
    }

    /**
     * Adds overrides that replace the plugin with a simulated one, if its class is one whose data would not survive a
     * crash, or would leak into the next seed through real files.
     */
    static void maybeReplacePlugin(String plugin, Object className, Map<String, Object> overrides) {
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
