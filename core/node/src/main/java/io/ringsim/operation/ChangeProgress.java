package io.ringsim.operation;

import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The transfers that a logged topology change has completed for a ring. They are kept in memory, because a restart
 * aborts the change.
 *
 * @param incomplete the ranges that the node has recorded as incomplete, because their sources lack data
 */
@API(status = API.Status.INTERNAL)
public record ChangeProgress(RingKnowledge planned, List<Transfer> done, List<MissingData> incomplete) {}
