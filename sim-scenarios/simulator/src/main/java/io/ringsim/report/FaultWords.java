package io.ringsim.report;

import io.ringsim.history.RunResult.FaultRun;
import java.util.List;

/**
 * The words for a kind of fault.
 *
 * @param start the caption of its start
 * @param effect a sentence on what it does
 * @param end the caption of its end
 * @param label its name in charts
 */
record FaultWords(String start, String effect, String end, String label) {
    /**
     * Returns the words for a fault. An unknown kind is described by its name and its detail.
     *
     * @param nodes the names of the nodes, or of the first side of the links
     * @param others the names of the other side; empty if there is none
     */
    static FaultWords of(FaultRun fault, List<String> nodes, List<String> others) {
        var kind = fault.fault();
        var detail = fault.detail();
        var who = Prose.list(nodes);
        var whom = Prose.list(others);
        boolean isOne = nodes.size() < 2;
        var is = isOne ? " is " : " are ";
        var disk = (isOne ? who + "\u2019s disk" : "The disks of " + who) + is;
        var name = kind.replace('-', ' ');
        var label = name + " " + who;
        return switch (kind) {
            case "down" -> new FaultWords(who + is + "down", "", who + is + "up again", who + " down");
            case "crash" -> ofShutdown(who, isOne, isOne ? " crashes" : " crash", "");
            case "kill" -> ofShutdown(who, isOne, is + "killed", "The process ends without a shutdown");
            case "stop" -> ofShutdown(who, isOne, is + "stopped", "The process shuts down in an orderly way");
            case "lose-disk" -> ofShutdown(who, isOne, is + "killed and wiped", "All data on the disk is lost");
            case "wrong-directory" ->
                ofShutdown(who, isOne, is + "killed", "The host must refuse to start on a wrong directory");
            case "partition", "hold" ->
                fault.target().oneWay()
                        ? ofOneWayCut(kind.equals("hold"), who, whom)
                        : ofCut(kind.equals("hold"), who, whom, isOne, others.size() < 2);
            case "pause" ->
                new FaultWords(
                        who + is + "paused",
                        "No messages are processed or sent",
                        who + is + "resumed",
                        who + " paused");
            case "slow-disk" -> new FaultWords(disk + "slow", detail, disk + "back to normal speed", label);
            case "stuck-disk" -> new FaultWords(disk + "stuck", "", disk + "working again", label);
            case "stuck-disk-crash" ->
                new FaultWords(disk + "hanging", "All further writes are lost", who + is + "reset", label);
            case "disk-full" -> new FaultWords(disk + "full", "", disk + "no longer full", label);
            case "wrong-clock" ->
                new FaultWords(
                        "The clock of " + who + " is skewed",
                        detail,
                        "The clock of " + who + " is correct again",
                        label);
            case "corrupt-file" ->
                new FaultWords(
                        "Files from " + who + " will be corrupted in transit",
                        detail + ". The stored files stay intact",
                        "",
                        name + " from " + who);
            case "bit-rot" ->
                new FaultWords(
                        "A file on " + who + " is corrupted", "The corruption has not been detected yet", "", label);
            case "reset" -> new FaultWords("Connections are reset", detail, "", name + " " + detail);
            case "bandwidth" ->
                new FaultWords("The bandwidth is limited", detail, "The bandwidth limit ends", name + " " + detail);
            case "loss" -> ofMessages("dropped", "Message loss", name, detail);
            case "delay" -> ofMessages("delayed", "The message delay", name, detail);
            case "reorder" -> ofMessages("reordered", "Message reordering", name, detail);
            case "duplicate" -> ofMessages("duplicated", "Message duplication", name, detail);
            case "corrupt-message" -> ofMessages("corrupted", "Message corruption", name, detail);
            default ->
                new FaultWords(
                        name + ": " + detail, "", "The " + name + " fault ends (" + detail + ")", name + " " + detail);
        };
    }

    private static FaultWords ofShutdown(String who, boolean isOne, String predicate, String effect) {
        return new FaultWords(who + predicate, effect, who + (isOne ? " restarts" : " restart"), who + " down");
    }

    private static FaultWords ofCut(boolean isHeld, String who, String whom, boolean isOne, boolean isOtherOne) {
        var is = isOne ? " is " : " are ";
        boolean isPair = isOne && isOtherOne;
        return new FaultWords(
                isPair
                        ? who + " and " + whom + " are partitioned from each other"
                        : who + is + "partitioned from " + whom,
                isHeld ? "Messages are held, and delivered at the end" : "All packets are dropped, and TCP retransmits",
                isPair ? who + " and " + whom + " are reconnected" : who + is + "reconnected to " + whom,
                who + " | " + whom + (isHeld ? " messages held" : " partitioned"));
    }

    private static FaultWords ofOneWayCut(boolean isHeld, String who, String whom) {
        var messages = "Messages from " + who + " to " + whom;
        return new FaultWords(
                messages + (isHeld ? " are held" : " are blocked"),
                "The other direction stays open",
                messages + " pass again",
                who + " \u2192 " + whom + (isHeld ? " messages held" : " blocked"));
    }

    private static FaultWords ofMessages(String participle, String noun, String name, String detail) {
        return new FaultWords("Messages will be " + participle, detail, noun + " ends", name + " " + detail);
    }
}
