package io.ringsim.report;

import io.ringsim.file.MessageTrial;
import io.ringsim.file.Variant;
import io.ringsim.report.Play.Milestone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The moment at which a trial of {@code every_message} has met its message. */
final class TrialMilestone {
    private TrialMilestone() {}

    /** Returns empty if the run is no trial, or its fault has met no message. */
    static Optional<Milestone> of(StoredRun stored) {
        var trial = MessageTrial.of(stored.variant())
                .filter(fault -> !fault.hasMissed(stored.result().warnings()));
        var message = stored.variant().getOrDefault(Variant.MESSAGE, "");
        return trial.flatMap(fault -> stored.result().steps().stream()
                .filter(step -> step.label().equals(MessageTrial.STEP))
                .findFirst()
                .map(step -> fault.timeOfMessage(step.started(), step.ended()))
                .filter(at -> !at.isNegative())
                .map(at -> new Milestone(
                        at.toMillis(),
                        "Trial: " + fault + " at " + message,
                        "",
                        Milestone.Tone.FAULT,
                        sessionOf(stored, message, at))));
    }

    /** Returns the index of the last session of the message's two nodes that had started by then, or else of their first. */
    private static int sessionOf(StoredRun stored, String message, Duration at) {
        var words = List.of(message.split(" ", -1));
        var sessions = stored.recording().sessions();
        int found = Milestones.NO_SESSION;
        for (int i = 0; i < sessions.size(); i++) {
            var start = sessions.get(i).start();
            boolean isOfEnds =
                    words.containsAll(List.of(start.node().value(), start.peer().value()));
            if (isOfEnds && (found == Milestones.NO_SESSION || start.at().compareTo(at) <= 0)) {
                found = i;
            }
        }
        return found;
    }
}
