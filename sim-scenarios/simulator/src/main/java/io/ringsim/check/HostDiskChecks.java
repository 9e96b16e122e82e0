package io.ringsim.check;

import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.WrongDirectories;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;

/** Checks how hosts use their disks: a full disk must still store metadata, and a wrong directory must be refused. */
record HostDiskChecks(RingInspector ring, InvariantChecks invariants) {

    /**
     * Checks that a write of metadata to a full disk has succeeded. Otherwise the operator could not free any space: a DROP or
     * TRUNCATE fails if a node cannot store its vote, the chosen entry, or its tables.
     */
    void checkMetadataWrite(NodeId id, MetadataStep step, SavedMetadata state) {
        var node = ring.node(id);
        boolean isWrite = step == MetadataStep.SAVED || step == MetadataStep.FAILED;
        if (!isWrite || !isRunningOnFullDisk(node)) {
            return;
        }
        var tally = new CheckTally().addExamined(1);
        if (step == MetadataStep.FAILED) {
            var message = id + " could not store the metadata of epoch " + state.epoch() + " on its full disk";
            tally.addViolation(
                    Violation.of(ViolationKind.METADATA_NOT_STORED, message, id).withEpochs(state.epoch()));
        }
        invariants.report(Check.FULL_DISKS_STORE_METADATA, tally.result());
    }

    private static boolean isRunningOnFullDisk(NodeInspector node) {
        return node.isRunning()
                && node.host().filter(host -> host.hasFullDisk(node.id())).isPresent();
    }

    /** Checks that each host has refused every start with a wrong directory. */
    void checkDirectories() {
        var hosts = ring.nodes().stream()
                .flatMap(node -> node.host().stream())
                .distinct()
                .toList();
        for (var host : hosts) {
            host.wrongDirectoryStarts().forEach(this::checkRefusal);
        }
    }

    private void checkRefusal(WrongDirectories.Start start) {
        var tally = new CheckTally().addExamined(1);
        if (!start.isRefused()) {
            var message = "the host of " + start.node() + " starts with " + start.directory() + " in place of the "
                    + (start.isOfNode() ? "node's" : "host's") + " directory";
            tally.addViolation(Violation.of(ViolationKind.WRONG_DIRECTORY, message, start.node()));
        }
        invariants.reportAlways(Check.DIRECTORIES_ARE_CHECKED, tally.result());
    }
}
