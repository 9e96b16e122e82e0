package io.ringsim.metadata;

import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * The format of messages and stored records on which the members of a ring have agreed. A release understands all formats
 * up to {@link #supported()}. The agreed format rises once every member has recorded a higher one, and never falls.
 * Immutable.
 *
 * <p>Until then, a node must not send or store a message type or an enum constant of the higher format. Fields that the
 * higher format adds may be dropped by any peer that relays or stores them.
 *
 * <p>A release that is too old is stopped at three points:
 *
 * <ul>
 *   <li>Its host does not start if a {@code node-record} on disk has a higher format.
 *   <li>Its host does not join another host that announces a higher format in its greeting.
 *   <li>A node that learns an entry of a higher format goes out of service, as if its log had forked. This happens if the
 *       node starts just as the last upgrade completes.
 * </ul>
 *
 * @param agreed the format that every member understands
 * @param upgraded the members that understand a higher format, sorted by name; empty except during an upgrade
 */
public record RingFormat(int agreed, List<Upgraded> upgraded) {
    /** The format that every release understands. */
    public static final int FIRST = 1;

    /** A member, and the newest format that it understands. */
    public record Upgraded(NodeId node, int format) {}

    public RingFormat {
        upgraded = List.copyOf(upgraded);
    }

    /** Returns the newest format that this release understands. Raise it with each change of a format. */
    public static int supported() {
        return 2;
    }

    /** Returns why a release cannot take part in a ring, with the remedy. */
    public static String refusalMessage(int agreed, int supported) {
        return "the ring uses format " + agreed + ", but the release supports only formats up to " + supported
                + "; run a newer release of RingSim";
    }

    /** Returns whether the given format is the agreed one, and no upgrade is in progress. */
    public boolean isSettledAt(int format) {
        return agreed == format && upgraded.isEmpty();
    }

    /**
     * Returns the state after a node has recorded the newest format that it understands.
     *
     * @param format at least the agreed format; lower than the node's last record if its upgrade was rolled back
     * @param members all members, including those that are down or joining
     */
    public RingFormat withMemberFormat(NodeId node, int format, Collection<NodeId> members) {
        var formats = new TreeMap<NodeId, Integer>();
        members.forEach(member -> formats.put(member, agreed));
        upgraded.forEach(member -> formats.replace(member.node(), member.format()));
        formats.put(node, format);
        int common = Collections.min(formats.values());
        var membersAhead = formats.entrySet().stream()
                .filter(member -> member.getValue() > common)
                .map(member -> new Upgraded(member.getKey(), member.getValue()))
                .toList();
        return new RingFormat(common, membersAhead);
    }

    @Override
    public String toString() {
        var names = upgraded.stream().map(Upgraded::node).toList();
        return "format " + agreed + (names.isEmpty() ? "" : ", and " + names + " support a newer one");
    }
}
