package io.ringsim.runtime.persistence;

import akka.actor.AbstractActor;
import akka.cluster.ddata.DurableStore;
import akka.cluster.ddata.DurableStore.DurableDataEnvelope;
import com.typesafe.config.Config;
import java.util.LinkedHashMap;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The durable store of Distributed Data, where Cluster Sharding remembers entities by default. It replaces LMDB, whose
 * real files all hosts and seeds would share. The entries survive a restart at the same address.
 */
final class VirtualDurableStore extends AbstractActor {
    private final JournalClient client;
    private final String storeName;

    VirtualDurableStore(Config settings) {
        this.client = JournalClient.of(context().system(), settings);
        this.storeName = client.process().name() + self().path().toStringWithoutAddress();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .matchEquals(DurableStore.LoadAll$.MODULE$, load -> onLoad())
                .match(DurableStore.Store.class, this::onStore)
                .match(scala.Product.class, message -> message.productPrefix().equals("Expire"), this::onExpire)
                .build();
    }

    private void onLoad() {
        var data = new LinkedHashMap<String, DurableDataEnvelope>();
        client.database()
                .durableData(storeName)
                .forEach((key, value) -> data.put(key, (DurableDataEnvelope) client.deserialize(value)));
        if (!data.isEmpty()) {
            var entries = scala.collection.immutable.Map.from(CollectionConverters.asScala(data));
            sender().tell(new DurableStore.LoadData(entries), self());
        }
        sender().tell(DurableStore.LoadAllCompleted$.MODULE$, self());
    }

    private void onStore(DurableStore.Store store) {
        client.database().putDurable(storeName, store.key(), client.serialize(store.data()));
        if (store.reply().isDefined()) {
            var reply = store.reply().get();
            reply.replyTo().tell(reply.successMsg(), self());
        }
    }

    /** Handles {@code DurableStore.Expire(keys)}, which older versions of Akka do not have. */
    private void onExpire(scala.Product expire) {
        CollectionConverters.asJava((scala.collection.Iterable<?>) expire.productElement(0))
                .forEach(key -> client.database().removeDurable(storeName, (String) key));
    }
}
