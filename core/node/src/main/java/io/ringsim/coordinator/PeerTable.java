package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.LocalStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A local system table with one partition per peer and one row per stored value. Holds hints or batchlog entries.
 *
 * @param kind the type of the stored values
 */
record PeerTable<T>(TableMetadata table, Class<T> kind, ActorRef<LocalStore.Command> store, Partitioner partitioner) {
    private static final WireCodec CODEC = new WireCodec(256 << 20);
    private static final Bytes COLUMN = Bytes.utf8("write");

    /** Creates the table in the local store. */
    void create(ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        store.tell(new LocalStore.DefineTables(List.of(), List.of(table), replyTo));
    }

    /** Requests up to {@code limit} stored rows. The store rejects the read if the table was never created. */
    void load(int limit, ActorRef<? super LocalStore.ReadOutcome> replyTo) {
        store.tell(new LocalStore.ReadRange(RangeQuery.all(table.id(), partitioner, limit), replyTo));
    }

    void put(NodeId peer, long number, long timestamp, T value, ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        write(peer, number, Cell.live(COLUMN, timestamp, Bytes.wrap(CODEC.write(value))), replyTo);
    }

    void delete(
            NodeId peer,
            long number,
            long timestamp,
            long nowSeconds,
            ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        write(peer, number, Cell.tombstone(COLUMN, timestamp, nowSeconds), replyTo);
    }

    private void write(NodeId peer, long number, Cell cell, ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        var key = Key.of(partitioner, Bytes.utf8(peer.value()));
        var row = Row.of(Bytes.ofLong(number), cell);
        store.tell(new LocalStore.Apply(Mutation.of(table.id(), Partition.of(key, row)), replyTo));
    }

    /** Deserializes the live rows of a page, grouped by peer and keyed by sequence number. Deletes unreadable rows. */
    SortedMap<NodeId, SortedMap<Long, T>> read(
            RangePage page, long nowSeconds, DiscardLog discards, ActorRef<? super LocalStore.ApplyOutcome> replyTo) {
        var all = new TreeMap<NodeId, SortedMap<Long, T>>();
        for (var partition : page.partitions()) {
            var peer = new NodeId(new String(partition.key().bytes().toArray(), StandardCharsets.UTF_8));
            for (var row : partition.rows()) {
                var cell = row.cell(COLUMN).filter(stored -> !stored.isTombstone());
                if (cell.isEmpty()) {
                    continue;
                }
                long number = row.clustering().longAt(0);
                try {
                    var value = CODEC.read(kind, cell.get().value().toArray());
                    all.computeIfAbsent(peer, any -> new TreeMap<>()).put(number, value);
                } catch (UnreadableException e) {
                    var subject = "a row of " + table.id() + ": " + e.getMessage();
                    discards.add(RequestListener.Discard.UNREADABLE, 1, subject);
                    delete(peer, number, cell.get().timestamp(), nowSeconds, replyTo);
                }
            }
        }
        return all;
    }
}
