package io.ringsim.operation.step;

import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.movement.Transfer;
import java.util.List;

/**
 * The transfers that a logged topology change has completed for a ring. They are kept in memory, because a restart
 * aborts the change.
 */
public record ChangeProgress(RingKnowledge planned, List<Transfer> done) {}
