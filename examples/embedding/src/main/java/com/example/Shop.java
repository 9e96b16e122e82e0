package com.example;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.pattern.StatusReply;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A member of the shop. Each customer is a sharded entity, which acknowledges an order when the ring has stored it. */
public final class Shop {
    private static final EntityTypeKey<Place> CUSTOMER = EntityTypeKey.create(Place.class, "customer");

    public record Place(
            @JsonProperty("id") String id,
            @JsonProperty("order") Order order,
            @JsonProperty("replyTo") ActorRef<StatusReply<Done>> replyTo)
            implements CborSerializable {}

    private Shop() {}

    /** Returns the guardian, which is the same on all members. */
    static Behavior<Void> create() {
        return Behaviors.setup(context -> {
            var store = new OrderStore(context.getSystem());
            ClusterSharding.get(context.getSystem()).init(Entity.of(CUSTOMER, entity -> customer(store)));
            return Behaviors.empty();
        });
    }

    private static Behavior<Place> customer(OrderStore store) {
        return Behaviors.receiveMessage(place -> {
            store.save(place.id(), place.order())
                    .whenComplete((done, failure) -> place.replyTo()
                            .tell(failure == null ? StatusReply.ack() : StatusReply.error(failure.getMessage())));
            return Behaviors.same();
        });
    }

    static CompletionStage<Done> place(ActorSystem<?> member, String customer, String id, Order order) {
        return ClusterSharding.get(member)
                .entityRefFor(CUSTOMER, customer)
                .askWithStatus(replyTo -> new Place(id, order, replyTo), Duration.ofSeconds(30));
    }
}
