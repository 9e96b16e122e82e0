package io.ringsim.streaming;

import io.ringsim.storage.StreamableFile;
import java.util.List;

/** The throttles that all sessions of a node share. */
final class Throttles {
    private final Throttle outbound = new Throttle();
    private final Throttle interDc = new Throttle();
    private final Throttle entireOutbound = new Throttle();
    private final Throttle entireInterDc = new Throttle();
    private volatile Throughput limits = Throughput.UNLIMITED;

    Throttles(Throughput throughput) {
        setLimits(throughput);
    }

    Throughput limits() {
        return limits;
    }

    void setLimits(Throughput throughput) {
        outbound.setRate(throughput.outbound());
        interDc.setRate(throughput.interDc());
        throughput.entire().ifPresent(entire -> {
            entireOutbound.setRate(entire.outbound());
            entireInterDc.setRate(entire.interDc());
        });
        limits = throughput;
    }

    /** Returns the throttles that apply to a file, depending on its type and destination. */
    List<Throttle> forFile(StreamableFile file, boolean toOtherDatacenter) {
        if (file.isEntire() && limits.entire().isPresent()) {
            return toOtherDatacenter ? List.of(entireOutbound, entireInterDc) : List.of(entireOutbound);
        }
        return toOtherDatacenter ? List.of(outbound, interDc) : List.of(outbound);
    }
}
