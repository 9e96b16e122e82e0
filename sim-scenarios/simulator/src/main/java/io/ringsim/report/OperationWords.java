package io.ringsim.report;

import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.operation.OperationKind;

/**
 * The captions of a kind of operation. In each of them, {@code %s} stands for the node.
 *
 * @param noun what a failure calls the operation
 * @param effect a sentence that explains the start; may be empty
 */
record OperationWords(String start, String end, String noun, String effect) {
    private OperationWords(String start, String end, String noun) {
        this(start, end, noun, /* effect= */ "");
    }

    static OperationWords of(OperationRun operation) {
        var name = operation.operation().replace("%", "%%");
        var joined = "%s has joined";
        return switch (OperationKind.findByName(operation.operation()).orElse(null)) {
            case BOOTSTRAP ->
                new OperationWords(
                        "%s starts to bootstrap", joined, name, "Its ranges become pending before streaming starts");
            case RESUME ->
                new OperationWords(
                        "%s resumes its operation",
                        "%s has finished its operation",
                        "resumed operation",
                        "The node streams only the missing ranges");
            case REPLACE ->
                new OperationWords(
                        operation
                                .dead()
                                .map(dead -> "%s starts to replace dead node "
                                        + dead.value().replace("%", "%%"))
                                .orElse("%s rejoins with an empty disk"),
                        joined,
                        "replacement");
            case REMOVE ->
                new OperationWords(
                        "Removal of dead node %s starts",
                        "%s has been removed", "removal", "The remaining replicas stream its ranges to the new owners");
            case ASSASSINATE ->
                new OperationWords("Assassination of %s starts", "%s has been assassinated", "assassination");
            case DECOMMISSION -> new OperationWords("%s starts to decommission", "%s has left", name);
            case MOVE -> new OperationWords("%s starts to move to new tokens", "%s has moved", name);
            case DRAIN -> new OperationWords("%s starts to drain", "%s is drained", name);
            case RESTART -> new OperationWords("%s shuts down for a restart", "%s has restarted", name);
            case START -> new OperationWords("%s is started", "%s has started", name);
            case CLEANUP, REPAIR, REBUILD, FLUSH ->
                new OperationWords("%s starts a " + name, "%s has finished its " + name, name);
            case null, default -> new OperationWords(name + " %s starts", name + " %s has completed", name);
        };
    }
}
