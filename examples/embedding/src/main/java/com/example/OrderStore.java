package com.example;

import akka.Done;
import akka.actor.typed.ActorSystem;
import io.ringsim.host.Codec;
import io.ringsim.host.Ring;
import io.ringsim.host.Table;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** All of the shop's code that uses the ring. */
final class OrderStore {
    private final Ring ring;
    private final Table<String, Order> orders;

    OrderStore(ActorSystem<?> system) {
        ring = Ring.get(system);
        ring.init();
        orders = ring.table("shop.orders", Codec.utf8(), Codec.serialized(Order.class));
    }

    CompletionStage<Done> ready() {
        return ring.ready();
    }

    CompletionStage<Done> save(String id, Order order) {
        return orders.put(id, order);
    }

    CompletionStage<Optional<Order>> find(String id) {
        return orders.get(id);
    }
}
