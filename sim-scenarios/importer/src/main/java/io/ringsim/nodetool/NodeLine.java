package io.ringsim.nodetool;

import io.ringsim.input.SourceSpan;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * One row of {@code nodetool ring} or {@code nodetool status}.
 *
 * <p>The components follow nodetool's columns, of which each command and version prints a subset.
 *
 * @param place the source location of the address
 * @param datacenter the datacenter, or an empty string if the output omits it
 * @param token the unparsed token, or an empty string if the output omits it
 * @param tokenPlace the source location of the token, if there is one
 * @param tokens the node's number of tokens, or 0 if the output omits it
 * @param hostId the host ID, or an empty string if the output omits it
 */
record NodeLine(
        SourceSpan place,
        String address,
        String datacenter,
        String rack,
        UpOrDown liveness,
        NodetoolState state,
        OptionalLong load,
        OptionalDouble owns,
        String token,
        SourceSpan tokenPlace,
        int tokens,
        String hostId) {
    NodeLine withDatacenter(String newDatacenter) {
        return new NodeLine(
                place, address, newDatacenter, rack, liveness, state, load, owns, token, tokenPlace, tokens, hostId);
    }
}
