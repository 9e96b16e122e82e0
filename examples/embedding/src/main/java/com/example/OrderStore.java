package com.example;

import static io.ringsim.client.ConsistencyLevel.QUORUM;

import akka.Done;
import akka.actor.typed.ActorSystem;
import io.ringsim.host.Codec;
import io.ringsim.host.HostSettings;
import io.ringsim.host.Ring;
import io.ringsim.host.RingHost;
import io.ringsim.host.Table;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All of the shop's code that uses the ring. */
final class OrderStore {
    private static final Logger LOG = LoggerFactory.getLogger(OrderStore.class);
    private final ActorSystem<?> system;
    private final Ring ring;
    private final RingHost host;
    private final Table<String, Order> orders;

    OrderStore(ActorSystem<?> system) {
        this.system = system;
        ring = Ring.get(system);
        host = ring.init(HostSettings.create(system));
        orders = ring.table("shop.orders", Codec.utf8(), Codec.serialized(Order.class));
    }

    CompletionStage<Done> ready() {
        return ring.ready();
    }

    CompletionStage<Done> save(String id, Order order) {
        return orders.put(id, order, QUORUM);
    }

    CompletionStage<Optional<Order>> find(String id) {
        return orders.get(id, QUORUM);
    }

    /** Adds a node to this member, and then decommissions another one. */
    CompletionStage<?> swapNodes(String added, String retired) {
        var joining = host.addNode(added);
        joining.progress().runForeach(now -> LOG.info("{}: {} %", now.step(), now.percent()), system);
        return joining.result()
                .thenCompose(joined -> host.node(retired).decommission().result());
    }
}
