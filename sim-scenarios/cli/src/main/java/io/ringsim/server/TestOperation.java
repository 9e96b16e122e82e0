package io.ringsim.server;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The admin operations with which a test controls the ring of {@code ringsim up}. They use the words of scenario files. */
public enum TestOperation {
    STOP("node"),
    CRASH("node"),
    START("node"),
    PAUSE("node"),
    DELAY("node", "latency"),
    RESUME("node"),
    PARTITION("node"),
    HEAL("node"),
    RECOVER,
    BOOTSTRAP,
    DECOMMISSION("node", "force"),
    ADD_RULE("statements", "effect", "node", "times", "latency"),
    RULES,
    CLEAR_RULES,
    REQUESTS("statements", "node"),
    CLEAR_REQUESTS,
    TRUNCATE_ALL,
    FLUSH("node"),
    COMPACT("node"),
    CLOCK("advance");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> parameters;

    TestOperation(String... parameters) {
        this.parameters = List.of(parameters);
    }

    /** Returns the operation with a name such as {@code add-rule}. */
    public static Optional<TestOperation> fromName(String name) {
        return Arrays.stream(values())
                .filter(operation -> operation.toString().equals(name))
                .findFirst();
    }

    /** Returns the names of the query parameters that the operation accepts. */
    List<String> parameters() {
        return parameters;
    }

    /** Returns why a deployed host rejects this operation, or empty if it has an operation of the same name and scope. */
    Optional<String> rejectionByHost(boolean hasNode) {
        return switch (this) {
            case STOP ->
                hasNode ? Optional.of("stop applies to the whole of a deployed host; omit the node") : Optional.empty();
            case BOOTSTRAP -> Optional.of("a deployed host bootstraps its nodes when it starts; start another host");
            case FLUSH, COMPACT -> Optional.empty();
            case RESUME, DECOMMISSION ->
                hasNode ? Optional.empty() : Optional.of("no node was given; specify the node to " + this);
            default -> Optional.of(this + " is for tests, and this is a deployed host; use it on a ring of ringsim up");
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
