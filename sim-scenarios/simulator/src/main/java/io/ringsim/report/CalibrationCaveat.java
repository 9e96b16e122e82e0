package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.host.setting.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sentence that tells the user which parts of a result were not calibrated against a real cluster. */
public final class CalibrationCaveat {
    private CalibrationCaveat() {}

    /** Returns the caveat for one run, or empty if the run needs none. */
    public static Optional<String> of(RunResult run) {
        return of(
                run.profile().stream().toList(),
                /* hasLatencies= */ run.clients()
                        .flatMap(clients -> clients.total().max())
                        .isPresent());
    }

    /**
     * Returns the caveat for a set of results, or empty if the results need none.
     *
     * @param profiles the names of the profiles under which the results were produced
     * @param hasLatencies whether the results include the latencies of client requests
     */
    public static Optional<String> of(List<String> profiles, boolean hasLatencies) {
        var parts = new ArrayList<String>();
        var unrecordedProfiles = profiles.stream()
                .distinct()
                .filter(name ->
                        Profile.of(name).filter(Profile::lacksRecordings).isPresent())
                .toList();
        if (!unrecordedProfiles.isEmpty()) {
            parts.add("profile " + String.join(", ", unrecordedProfiles) + " (only 5.0 was recorded)");
        }
        if (hasLatencies) {
            parts.add("the latency model");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("Not calibrated against a real cluster: " + String.join(", and ", parts) + ".");
    }
}
