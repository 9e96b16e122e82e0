package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.history.OperationFacts;
import io.ringsim.plugin.PluginException;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.process.RingInspector;
import io.ringsim.storage.StoreNotOpenedException;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the errors that the nodes run into: exceptions, unreadable files and disks that fill up. */
public final class ErrorChecks {
    private ErrorChecks() {}

    /**
     * Checks the actors that no parent watches, such as those of client requests, for exceptions. Two causes are
     * ignored: a store that cannot be opened, which is a modelled fault, and a failed assertion, which
     * {@link AssertionCheck} reports.
     */
    public static CheckResult checkActorFailures(RingInspector ring) {
        var violations = ring.actorFailures().stream()
                .filter(failure -> !isHandledElsewhere(failure.cause()))
                .map(failure -> exceptionViolation(failure.cause()))
                .distinct()
                .toList();
        return CheckResult.of(ring.trace().events(), violations);
    }

    private static boolean isHandledElsewhere(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(
                        cause -> cause instanceof StoreNotOpenedException || cause instanceof AssertionFailedException);
    }

    /** Returns the violation of an exception. The message of a plug-in's exception also names the plug-in. */
    public static Violation exceptionViolation(Throwable failure) {
        return PluginException.findInCauses(failure)
                .map(ErrorChecks::pluginViolation)
                .orElseGet(() -> Violation.ofException(failure));
    }

    /** Returns the violation of a plug-in whose call has not returned. */
    public static Violation ofHang(PluginException hang) {
        var message = String.valueOf(hang.getMessage());
        return Violation.of(ViolationKind.PLUGIN_HUNG, message).withCause(Violation.shapeOf(message));
    }

    private static Violation pluginViolation(PluginException failure) {
        var message = String.valueOf(failure.getMessage());
        var violation = failure.getCause() == null
                ? Violation.of(ViolationKind.PLUGIN_BROKE_RULE, message)
                : Violation.ofException(failure).withMessage(message);
        return violation.withCause(Violation.shapeOf(message));
    }

    public static Violation unreadableDiskViolation(UnreadableDiskException failure) {
        return Violation.of(ViolationKind.FILE_UNREADABLE, String.valueOf(failure.getMessage()));
    }

    /** Returns the violation of the first disk that background writes have filled, if there is one. */
    public static Optional<Violation> findFullDisk(RingInspector ring) {
        return ring.traffic()
                .failure()
                .map(full -> Violation.of(
                        ViolationKind.DISK_FILLED,
                        full.node() + " had no space left for the writes to " + full.table() + " at "
                                + Amounts.timestamp(full.at()) + "; raise model.disk.capacity or lower writes",
                        full.node()));
    }

    /** Returns a violation if a disk has had enough space only because of the SSTable sizes that this seed happened to generate. */
    public static Optional<Violation> findDiskShortage(OperationFacts.Disk required) {
        return required.describeShortage()
                .map(message -> Violation.of(ViolationKind.DISK_MAY_FILL, message, required.node()));
    }
}
