package io.ringsim.verdict;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A failure that a check, an expectation or a test found. Code must base its decisions on the kind and the other
 * fields, never on the message, which is only printed. Start with {@link #of}, and add the fields that apply. Immutable.
 *
 * @param subject the name that completes the {@link #headline}, such as an operation or the class of an exception; empty
 *     if the kind needs none. It must not depend on the seed, because a sweep groups failures by it.
 * @param cause a further detail that distinguishes failures of one kind, such as the source line of an exception; may be
 *     empty. It must not depend on the seed either.
 * @param nodes the nodes that the violation is about, the one at fault first
 * @param requests the client requests involved. The request that went wrong, if any, comes first, and the request whose
 *     result is contradicted comes last.
 * @param keys the names of the keys that the violation is about
 * @param epochs the metadata entries that the violation is about
 * @param location the place of the data in the ring, if {@code ringsim explain} can show its history
 * @param message the details for reports, which end with the location
 * @param operation the operation that did not complete, if the violation is about one
 */
public record Violation(
        ViolationKind kind,
        String subject,
        String cause,
        List<NodeId> nodes,
        List<RequestRef> requests,
        List<String> keys,
        List<Long> epochs,
        Optional<DataLocation> location,
        String message,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<FailedOperation> operation) {
    public Violation {
        nodes = List.copyOf(nodes);
        requests = List.copyOf(requests);
        keys = List.copyOf(keys);
        epochs = List.copyOf(epochs);
    }

    public static Violation of(ViolationKind kind, String message, NodeId... nodes) {
        return of(kind, message, List.of(nodes));
    }

    public static Violation of(ViolationKind kind, String message, List<NodeId> nodes) {
        return new Violation(
                kind,
                /* subject= */ "",
                /* cause= */ "",
                nodes,
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                message,
                Optional.empty());
    }

    /** Returns the violation for the root cause of an exception. Its cause is the topmost RingSim stack frame. */
    public static Violation ofException(Throwable failure) {
        var root = failure;
        for (var nextCause = failure.getCause(); nextCause != null; nextCause = nextCause.getCause()) {
            root = nextCause;
        }
        var place = Stream.of(root.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.ringsim."))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return of(ViolationKind.EXCEPTION, root + (place.isEmpty() ? "" : " at " + place))
                .withSubject(root.getClass().getSimpleName())
                .withCause(place);
    }

    /** Returns a reason without the numbers that differ between seeds, such as those of nodes. Keeps source lines. */
    public static String shapeOf(String reason) {
        return reason.replaceAll("(?<!\\.java:|\\d)-?\\d+(\\.\\d+)?", "N");
    }

    public Violation withKind(ViolationKind newKind) {
        return new Violation(newKind, subject, cause, nodes, requests, keys, epochs, location, message, operation);
    }

    public Violation withSubject(String name) {
        return new Violation(kind, name, cause, nodes, requests, keys, epochs, location, message, operation);
    }

    public Violation withCause(String name) {
        return new Violation(kind, subject, name, nodes, requests, keys, epochs, location, message, operation);
    }

    public Violation withRequests(List<RequestRef> newRequests) {
        return new Violation(kind, subject, cause, nodes, newRequests, keys, epochs, location, message, operation);
    }

    public Violation withKeys(List<String> newKeys) {
        return new Violation(kind, subject, cause, nodes, requests, newKeys, epochs, location, message, operation);
    }

    public Violation withEpochs(Long... newEpochs) {
        return new Violation(
                kind, subject, cause, nodes, requests, keys, List.of(newEpochs), location, message, operation);
    }

    public Violation withMessage(String text) {
        return new Violation(kind, subject, cause, nodes, requests, keys, epochs, location, text, operation);
    }

    public Violation withOperation(FailedOperation failed) {
        return new Violation(
                kind, subject, cause, nodes, requests, keys, epochs, location, message, Optional.of(failed));
    }

    /** Returns a copy whose message starts with the given text. */
    public Violation withPrefix(String context) {
        return withMessage(context + message);
    }

    /** Returns a copy that is about the data at a location, and whose message ends with that location. */
    public Violation withLocation(DataLocation data) {
        var key = data.key().stream().toList();
        return new Violation(
                kind, subject, cause, nodes, requests, key, epochs, Optional.of(data), message + " " + data, operation);
    }

    /** Returns whether a protocol assertion has failed. The subject is then its name. */
    @JsonIgnore
    public boolean isOfAssertion() {
        return kind == ViolationKind.ASSERTION_FAILED;
    }

    /** Returns what happened, in the user's terms: {@code a deleted value returned}. */
    public String headline() {
        return kind.headline(subject);
    }

    /** Returns the headline, the message, and the name of the check that found the violation, if a check did. */
    public String describe(Optional<String> check) {
        // An undelivered write has a cause only if hints have expired, so that they can no longer deliver it.
        boolean needsRepair = kind == ViolationKind.WRITE_NOT_DELIVERED && !cause.isEmpty();
        // The message of an operation's outcome already starts with the headline, for example, "bootstrap n5 failed: ".
        boolean messageHasHeadline = kind == ViolationKind.OPERATION_OUTCOME;
        return (messageHasHeadline ? "" : headline() + ": ")
                + (needsRepair ? cause + ", so " + nodes.get(0) + " needs a repair" : message)
                + check.map(name -> " (check: " + name + ")").orElse("");
    }

    @Override
    public String toString() {
        return message;
    }
}
