package io.ringsim.metadata;

import io.ringsim.network.wire.FormatVersion;
import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * The {@linkplain FormatVersion format} of a stored entry of the metadata log. Immutable.
 *
 * @param upgraded empty, except in an entry that was stored during an upgrade from format 1 to 2
 */
public record RingFormat(int agreed, List<Upgraded> upgraded) {
    static final RingFormat CURRENT = new RingFormat(FormatVersion.current(), List.of());

    /** A member, and the format of its release. */
    public record Upgraded(NodeId node, int format) {}
}
