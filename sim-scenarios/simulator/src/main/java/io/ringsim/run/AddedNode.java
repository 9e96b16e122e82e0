package io.ringsim.run;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.List;

/**
 * A node that a test has added, but whose process has not started yet. As in a scenario file, the process starts with
 * the step that makes the node join.
 *
 * @param isRackFixed whether the test has named the rack; otherwise the request to join may choose another
 */
record AddedNode(NodeId id, Location location, List<Token> tokens, boolean isRackFixed) {}
