package io.ringsim.report;

import io.ringsim.trace.StepTrace;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of a running ring, as displayed by the live page.
 *
 * @param run everything recorded so far
 * @param control the state of the simulation controls; empty if the page is read-only
 */
public record LiveSnapshot(StoredRun run, Optional<Control> control) {

    /**
     * The state of an interactive simulation. It is {@code READY} until the user starts it, and {@code ENDING} once the
     * user has asked for the verdict.
     */
    public enum State {
        READY,
        RUNNING,
        PAUSED,
        ENDING,
        ENDED
    }

    /**
     * The speed and state of an interactive simulation.
     *
     * @param speed virtual seconds per second of wall-clock time
     * @param idle whether the scenario has finished and the simulation continues only for its viewers
     */
    public record Control(double speed, State state, boolean idle, Playground playground) {}

    /**
     * The data for the forms and diagrams of the playground.
     *
     * @param next the name for the next node that the user adds
     * @param racks the datacenter and name of each rack
     * @param steps the steps of the timeline, as a file has them
     * @param waiting the steps that are not in the timeline yet, because no step brings their node or state
     * @param undo the action that can be undone, such as {@code the restart}; empty if there is none
     * @param redo the action that can be redone; empty if there is none
     */
    public record Playground(
            String next,
            List<List<String>> racks,
            List<StepTrace.Traced> requests,
            List<String> steps,
            List<String> waiting,
            String undo,
            String redo) {}

    /** Returns the HTML page that displays this snapshot and subscribes to later ones. */
    public String page() {
        return HtmlReport.renderLive(run, json());
    }

    /** Returns this snapshot as one line of JSON. */
    public String json() {
        return PlayJson.ofLiveRun(run, control);
    }
}
