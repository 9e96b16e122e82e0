package io.ringsim.process;

import io.ringsim.node.Subsystems;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.HostLayout;
import io.ringsim.setup.Shortcut;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * The options of a {@link RunningRing} that are fixed before its first node starts.
 *
 * @param layout the hosts, if the membership has whole hosts
 * @param subsystems decorates the subsystems of all nodes
 * @param shortcuts the shortcuts that may speed up the simulation
 * @param nonVoters the members that do not vote on the first entries of the metadata log, unless no other member is left
 * @param onMembersStarted receives the number of initial members that have been started so far, and may throw {@link
 *     CancellationException} to abandon the ring
 */
public record StartOptions(
        HostLayout layout,
        UnaryOperator<Subsystems> subsystems,
        Set<Shortcut> shortcuts,
        Set<NodeId> nonVoters,
        IntConsumer onMembersStarted) {
    /** Returns options with which all members vote, and {@link Shortcut#LARGE_STEPS} is the only shortcut. */
    public static StartOptions of(HostLayout layout) {
        return new StartOptions(
                layout,
                UnaryOperator.identity(),
                EnumSet.of(Shortcut.LARGE_STEPS),
                Collections.emptySet(),
                count -> {});
    }
}
