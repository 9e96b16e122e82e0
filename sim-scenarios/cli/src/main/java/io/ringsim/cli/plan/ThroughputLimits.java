package io.ringsim.cli.plan;

import static io.ringsim.host.setting.SettingTable.ENTIRE_INTER_DC_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.ENTIRE_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.INTER_DC_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.STREAM_THROUGHPUT;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Units;
import java.util.Optional;

/**
 * The limits on streaming throughput that the options of {@code plan} set. Each option is a short form of a
 * {@code --set}. The values are as the user wrote them, and empty for an absent option.
 */
record ThroughputLimits(
        String throughput, String interDcThroughput, String entireThroughput, String entireInterDcThroughput) {
    /** Returns whether {@code stream_throughput_outbound} is set, by its option or by {@code --set}. */
    boolean setsStreamThroughput(ModelOverrides modelOverrides) {
        return !throughput.isEmpty() || modelOverrides.setsKey(STREAM_THROUGHPUT.name());
    }

    /** Returns the tuning with these limits. Rejects a limit that {@code modelOverrides} overrides too. */
    Tuning applyTo(Tuning base, ModelOverrides modelOverrides) {
        Tuning tuning = modelOverrides.withSetting(base, STREAM_THROUGHPUT, "--throughput", throughput);
        tuning = modelOverrides.withSetting(tuning, INTER_DC_THROUGHPUT, "--inter-dc-throughput", interDcThroughput);
        tuning = withEntireSSTableLimit(
                tuning, ENTIRE_THROUGHPUT, "--entire-sstable-throughput", entireThroughput, modelOverrides);
        return withEntireSSTableLimit(
                tuning,
                ENTIRE_INTER_DC_THROUGHPUT,
                "--entire-sstable-inter-dc-throughput",
                entireInterDcThroughput,
                modelOverrides);
    }

    private static Tuning withEntireSSTableLimit(
            Tuning tuning, Setting<Optional<Long>> limit, String option, String text, ModelOverrides modelOverrides) {
        if (text.isEmpty()) {
            return tuning;
        }
        if (limit.get(tuning).isEmpty()) {
            throw BadInputException.in(
                    option,
                    "entire SSTables have no limit of their own in this profile",
                    "use --throughput, or --profile 4.1 or 5.0");
        }
        modelOverrides.requireNoOverride(option, limit.name());
        return limit.with(tuning, Optional.of(Arguments.read(option, text, Units::rate)));
    }
}
