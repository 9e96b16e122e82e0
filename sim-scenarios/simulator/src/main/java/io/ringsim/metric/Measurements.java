package io.ringsim.metric;

import io.ringsim.ring.NodeId;
import io.ringsim.workload.MeasuredRequest;
import java.time.Duration;
import java.util.List;

/**
 * A view of what a run has recorded so far, from which every metric is computed. It is valid until the run continues.
 *
 * @param table the metrics of the run
 * @param requests the requests of each workload, and those of the timeline's statements, in the order of their ends
 * @param steps the steps that have started; a running step ends now
 */
public record Measurements(
        MetricTable table,
        Duration now,
        List<List<MeasuredRequest>> requests,
        List<? extends StepTimes> steps,
        List<Operation> operations,
        List<Session> sessions,
        List<CreditWait> creditWaits,
        Gauges gauges) {

    /** An operation. A running one ends now. */
    public record Operation(String name, Period period, boolean isCompleted) {}

    /** One end's report of a stream session. An open one ends now. */
    public record Session(
            NodeId node, boolean isBetweenDatacenters, Period period, long bytesReceived, long bytesSent, int retries) {
        long bytesFromOtherDatacenter() {
            return isBetweenDatacenters ? bytesReceived : 0;
        }
    }

    /** The seconds of a period in which the sender of one stream waited for credit. */
    public record CreditWait(NodeId sender, Period period, double seconds) {}

    /** Returns the whole run so far, as the one period of a list. */
    public List<Period> whole() {
        return Period.fromStart(now);
    }
}
