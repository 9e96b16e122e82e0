package io.ringsim.host;

import com.typesafe.config.Config;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.commitlog.ReplayPolicy;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;

/** Reads the keys of {@code ringsim.host} that tune the subsystems of a node, on top of the defaults of a profile. */
final class TuningKeys {
    private final HostKeys keys;

    TuningKeys(HostKeys keys) {
        this.keys = keys;
    }

    /** Returns the settings that apply if no key is configured. The profile affects only the streaming protocol. */
    static Tuning defaults(Profile profile) {
        var defaults = Tuning.defaults();
        return defaults.with(
                profile.streaming().withThroughput(defaults.streaming().throughput()));
    }

    Tuning read() {
        var profile = profile();
        var tuning = defaults(profile)
                .with(profile.withImprovements(engine())
                        .withSalvagesCorruptTables(true)
                        .withMarksSyncedPosition(true)
                        .withRejectsOversizedStreams(true));
        for (var setting : SettingTable.ofRealNodes()) {
            tuning = readSetting(setting, tuning, profile);
            if (setting.equals(SettingTable.STREAM_THROUGHPUT)) {
                // The inter-datacenter limit, which is read next, defaults to the general limit. Its built-in default
                // would otherwise cap a stream for which the user has raised the general limit.
                tuning = SettingTable.INTER_DC_THROUGHPUT.with(tuning, SettingTable.STREAM_THROUGHPUT.get(tuning));
            }
        }
        return tuning;
    }

    private Tuning readSetting(Setting<?> setting, Tuning tuning, Profile profile) {
        return keys.read(
                setting.hostKey(),
                tuning,
                config -> setting.read(config, tuning, profile),
                "use a value such as " + setting.text(tuning));
    }

    private Profile profile() {
        var name = keys.text("profile");
        var profile = Profile.of(name);
        if (profile.isEmpty()) {
            keys.reportInvalid("profile", "'" + name + "' is not a known profile", "use one of " + Profile.names());
        }
        return profile.orElse(Profile.RINGSIM);
    }

    /**
     * Reads the storage engine's settings that are not in the {@link SettingTable}, because scenario files either lack
     * them or write them differently.
     */
    private EngineSettings engine() {
        var engine = EngineSettings.defaults();
        return engine.withSync(
                        keys.read("commitlog-sync", engine.sync(), this::parseSyncMode, "use batch, group or periodic"))
                .withCommitLog(
                        keys.read("commitlog-damage", engine.commitLog(), this::parseCommitLog, "use stop or skip"))
                .withMemory(keys.read(
                        "memtable-space",
                        engine.memory(),
                        config -> config.getBytes("memtable-space"),
                        "use a size such as 64MiB"));
    }

    private CommitLogSettings parseCommitLog(Config config) {
        var damage = config.getString("commitlog-damage");
        var settings = EngineSettings.defaults().commitLog();
        return switch (damage) {
            case "stop" -> settings.withOnCorruption(ReplayPolicy.STOP);
            case "skip" -> settings.withOnCorruption(ReplayPolicy.SKIP);
            default -> throw new IllegalArgumentException("'" + damage + "' is not a valid policy");
        };
    }

    private SyncMode parseSyncMode(Config config) {
        var mode = config.getString("commitlog-sync");
        return switch (mode) {
            case "periodic" -> new SyncMode.Periodic(config.getDuration("commitlog-sync-period"));
            case "batch" -> SyncMode.batch();
            case "group" -> new SyncMode.Group(config.getDuration("commitlog-sync-group-window"));
            default -> throw new IllegalArgumentException("'" + mode + "' is not a valid sync mode");
        };
    }
}
