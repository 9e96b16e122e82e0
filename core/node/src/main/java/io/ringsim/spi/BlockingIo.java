package io.ringsim.spi;

import akka.actor.typed.DispatcherSelector;

/** RingSim's dispatcher for blocking I/O, which keeps its disk operations off the dispatchers of an application. */
public final class BlockingIo {
    public static final DispatcherSelector DISPATCHER = DispatcherSelector.fromConfig("ringsim.blocking-io-dispatcher");

    /** Runs single-partition reads. By default, this is the same dispatcher as {@link #DISPATCHER}. */
    public static final DispatcherSelector POINT_READS = DispatcherSelector.fromConfig("ringsim.point-read-dispatcher");

    private BlockingIo() {}
}
