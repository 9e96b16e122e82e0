package io.ringsim.check;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.Token;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what the running members believe about the ring with each other and with the real state of the nodes: their
 * ring views, the tokens that they announce, and the peers that they mark UP.
 */
final class ViewComparison {
    private ViewComparison() {}

    /** Implements {@link RingInvariants#viewsAgree}. */
    static CheckResult viewsAgree(RingInspector ring) {
        var states = RingInvariants.members(ring);
        if (states.isEmpty()) {
            return RingInvariants.noRunningMember();
        }
        var violations = new ArrayList<>(findTokenCollisions(ring));
        var first = states.get(0);
        // A violation's message lists all members and can be long, so the nodes with the same view share one violation.
        var statesByView = states.stream()
                .collect(Collectors.groupingBy(
                        state -> state.knowledge().view(), LinkedHashMap::new, Collectors.toList()));
        statesByView.values().stream().skip(1).forEach(group -> violations.add(differentView(group, first)));
        return CheckResult.of(states.size(), violations);
    }

    private static Violation differentView(List<Node.State> group, Node.State reference) {
        var example = group.get(0);
        var message = example.node() + (group.size() == 1 ? "" : ", like " + (group.size() - 1) + " more,") + " sees "
                + describeView(example) + ", " + reference.node() + " sees " + describeView(reference);
        return Violation.of(
                ViolationKind.VIEWS_DIFFER,
                message,
                group.stream().map(Node.State::node).toList());
    }

    private static String describeView(Node.State state) {
        var view = state.knowledge().view();
        return view.ring().nodes() + " joining " + view.joining().keySet() + " leaving " + view.leaving() + " moving "
                + view.moving().keySet();
    }

    /** Implements {@link RingInvariants#findTokenCollisions}. */
    static List<Violation> findTokenCollisions(RingInspector ring) {
        var owners = new HashMap<Token, NodeId>();
        var violations = new ArrayList<Violation>();
        if (ring.settings().operations().rules().has(Improvement.DISTINCT_TOKENS)) {
            return violations;
        }
        for (var node : ring.nodes()) {
            if (!announcesOwnTokens(node)) {
                continue;
            }
            var other = owners.putIfAbsent(node.tokens().get(0), node.id());
            if (other != null) {
                var message = other + " and " + node.id() + " both announce token "
                        + node.tokens().get(0)
                        + ", and each peer ignores one of them (CASSANDRA-16364); start one node at a time, or give them tokens";
                violations.add(Violation.of(ViolationKind.TOKEN_COLLISION, message, node.id(), other));
            }
        }
        return violations;
    }

    private static boolean announcesOwnTokens(NodeInspector node) {
        boolean isLive = node.isRunning() && node.isPresent();
        boolean isAnnouncing = isLive && (node.mode() == Mode.JOINING || node.mode() == Mode.NORMAL);
        return isAnnouncing
                && !(node.resumeRequest() instanceof Replace)
                && !node.tokens().isEmpty();
    }

    /** Implements {@link RingInvariants#livenessIsKnown}. */
    static CheckResult livenessIsKnown(RingInspector ring) {
        var violations = new ArrayList<Violation>();
        long examinedPairCount = 0;
        var stopped = ring.nodes().stream()
                .filter(node -> !node.isRunning())
                .map(NodeInspector::id)
                .toList();
        for (var state : RingInvariants.members(ring)) {
            var members = state.knowledge().view().ring();
            var up = NodeSet.of(state.knowledge().up());
            examinedPairCount += members.nodes().size() - (members.isMember(state.node()) ? 1 : 0);

            var wronglyUp = stopped.stream().filter(members::isMember).filter(up::contains);
            var wronglyDown = up.absentMembers(members)
                    .filter(member ->
                            ring.node(member).isRunning() && ring.node(member).mode() == Mode.NORMAL);
            Stream.concat(wronglyUp, wronglyDown)
                    .filter(member -> !member.equals(state.node()))
                    .sorted()
                    .forEach(member -> violations.add(wrongLiveness(state.node(), member, up.contains(member))));
        }
        return CheckResult.of(examinedPairCount, violations);
    }

    private static Violation wrongLiveness(NodeId observer, NodeId member, boolean isMarkedUp) {
        var kind = isMarkedUp ? ViolationKind.DEAD_NODE_MARKED_UP : ViolationKind.LIVE_NODE_MARKED_DOWN;
        var problem = isMarkedUp ? " UP, but that node is not running" : " DOWN, but that node is running";
        return Violation.of(kind, observer + " marks " + member + problem, observer, member);
    }
}
