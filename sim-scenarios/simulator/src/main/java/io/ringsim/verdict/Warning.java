package io.ringsim.verdict;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.immutables.value.Value;

/**
 * A sign of trouble that does not fail a run. Code must not base decisions on its message. Immutable.
 *
 * @param subject distinguishes warnings of one kind that must not be merged, such as those of two keyspaces
 * @param nodes the affected nodes, those of the most severe case first; may be empty
 * @param severity orders the warnings of one kind; higher is worse
 * @param remedy what to do about it; may be empty
 */
@Value.Builder
@CopyStyle
public record Warning(
        WarningKind kind, String subject, List<NodeId> nodes, double severity, String message, String remedy)
        implements WithWarning {
    /** Orders by kind, and within a kind the most severe first. */
    public static final Comparator<Warning> BY_RANK =
            Comparator.comparing(Warning::kind).thenComparingDouble(warning -> -warning.severity);

    private static final int MAX_NAMED_NODES = 6;

    /** The identity of the warnings that are merged. */
    public record Group(WarningKind kind, String subject) {}

    public Warning {
        nodes = List.copyOf(nodes);
    }

    public static Warning of(WarningKind kind, String message, String remedy, NodeId... nodes) {
        return new Warning(kind, /* subject= */ "", List.of(nodes), /* severity= */ 0, message, remedy);
    }

    public Group group() {
        return new Group(kind, subject);
    }

    /** Returns a short note for the first line of a passed run's report, or empty if the warning is not that serious. */
    public Optional<String> consequence() {
        return Optional.ofNullable(
                switch (kind) {
                    case MISSING_DATA, EMPTY_SOURCES -> "replicas lack data";
                    case MISSED_WRITES ->
                        nodes.size() == 1 ? nodes.get(0) + " needs a repair" : nodes.size() + " nodes need a repair";
                    case CORRUPT_TABLE -> nodes.get(0) + " has a corrupt table";
                    case NO_SPACE, FULL_DISK -> "a disk is nearly full";
                    case UNCERTAIN_PEAK -> "a disk could exceed " + subject;
                    case OVERLOAD -> nodes.get(0) + " was overloaded";
                    case LOW_AVAILABILITY -> "some ranges lack a quorum";
                    default -> null;
                });
    }

    /** Returns a note that the first line of a report has after any verdict; empty for most warnings. */
    public Optional<String> caveat() {
        return Optional.ofNullable(
                switch (kind) {
                    case HIGH_UTILIZATION -> "above 70% utilization, real requests may time out sooner";
                    case INCOMPLETE_READS -> message;
                    case UNCHECKED_ERRORS -> "the errors of declared traffic were not checked";
                    default -> null;
                });
    }

    public Warning withPrefix(String prefix) {
        return withMessage(prefix + message);
    }

    /** Returns the most severe warning of each group, with the nodes of the others, in the order of {@link #BY_RANK}. */
    public static List<Warning> mergeAndRank(List<Warning> warnings) {
        var groups = warnings.stream()
                .sorted(BY_RANK)
                .collect(Collectors.groupingBy(Warning::group, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream().map(Warning::merge).toList();
    }

    private static Warning merge(List<Warning> group) {
        var worst = group.get(0);
        var nodes = group.stream()
                .flatMap(warning -> warning.nodes.stream())
                .distinct()
                .toList();
        var otherNodeNames = nodes.stream()
                .filter(node -> !worst.nodes.contains(node))
                .sorted()
                .map(NodeId::value)
                .toList();
        var names = otherNodeNames.size() > MAX_NAMED_NODES
                ? otherNodeNames.size() + " other nodes"
                : String.join(", ", otherNodeNames);
        return otherNodeNames.isEmpty()
                ? worst
                : worst.withNodes(nodes).withMessage(worst.message + " (likewise " + names + ")");
    }

    @Override
    public String toString() {
        return remedy.isEmpty() ? message : message + "; " + remedy;
    }
}
