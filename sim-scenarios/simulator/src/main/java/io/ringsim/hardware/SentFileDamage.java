package io.ringsim.hardware;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore.Command;
import io.ringsim.storage.DiskFaults;
import io.ringsim.storage.OutgoingContent;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.sstable.ContentSink;
import io.ringsim.storage.sstable.ContentSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Damages files between a node's store and its stream sessions, so that neither contains code for this fault. A file with
 * content gets a flipped bit, which the receiver's checksum must detect. A size-only store marks its chunk as corrupt.
 */
final class SentFileDamage {
    /** The first byte after the length of a stream's first frame. The checksum of that frame covers it. */
    private static final int DAMAGED_OFFSET = Integer.BYTES;

    private record SentFile(String selection, TableId table, String sstable) {}

    private final DiskFaults sizedFaults;

    /** One listener for each file that is still to be damaged. */
    private final Deque<BooleanSupplier> pending = new ArrayDeque<>();

    /** The files that have been damaged, and whose retries therefore stay intact. */
    private final Set<SentFile> damaged = new HashSet<>();

    SentFileDamage(DiskFaults sizedFaults) {
        this.sizedFaults = sizedFaults;
    }

    void add(int files, BooleanSupplier onDamage) {
        pending.addAll(Collections.nCopies(files, onDamage));
    }

    /** Returns the store, with its replies to chunk reads and to data channels intercepted. */
    Behavior<Command> intercept(Behavior<Command> store, Predicate<TableId> hasRows) {
        return Behaviors.intercept(() -> new Interceptor(hasRows), store);
    }

    /** Returns whether a read is to be damaged, and counts the file if so. */
    private boolean take(SentFile file, long offset) {
        while (offset == 0 && !pending.isEmpty() && !damaged.contains(file)) {
            if (pending.remove().getAsBoolean()) {
                damaged.add(file);
                return true;
            }
        }
        return false;
    }

    private static byte[] flipBit(Bytes content) {
        byte[] bytes = content.toArray();
        bytes[DAMAGED_OFFSET] ^= 1;
        return bytes;
    }

    private static Object damageChunk(Object reply) {
        return reply instanceof StreamStore.ChunkRead chunk
                ? new StreamStore.ChunkRead(/* corrupt= */ false, Bytes.wrap(flipBit(chunk.content())))
                : reply;
    }

    private Object damageContent(String selection, Object reply) {
        if (!(reply instanceof StreamStore.Opened opened)) {
            return reply;
        }
        OutgoingContent content = (table, sstable) -> new DamagedSource(
                new SentFile(selection, table, sstable), opened.content().file(table, sstable));
        return new StreamStore.Opened(content);
    }

    private final class DamagedSource implements ContentSource {
        private final SentFile file;
        private final ContentSource intact;

        DamagedSource(SentFile file, ContentSource intact) {
            this.file = file;
            this.intact = intact;
        }

        @Override
        public long length() {
            return intact.length();
        }

        @Override
        public void transfer(long offset, long count, ContentSink to) throws IOException {
            if (take(file, offset)) {
                to.write(ByteBuffer.wrap(flipBit(intact.read(offset, Math.toIntExact(count)))));
            } else {
                intact.transfer(offset, count, to);
            }
        }
    }

    private final class Interceptor extends BehaviorInterceptor<Command, Command> {
        private final Predicate<TableId> hasRows;

        Interceptor(Predicate<TableId> hasRows) {
            super(Command.class);
            this.hasRows = hasRows;
        }

        @Override
        public Behavior<Command> aroundReceive(
                TypedActorContext<Command> context, Command command, ReceiveTarget<Command> store) {
            var passed = command;
            if (command instanceof StreamStore.Read read
                    && take(new SentFile(read.selection(), read.table(), read.sstable()), read.offset())) {
                if (!hasRows.test(read.table())) {
                    sizedFaults.corruptNextReads(1);
                    return store.apply(context, read);
                }
                passed = new StreamStore.Read(
                        read.selection(),
                        read.table(),
                        read.sstable(),
                        read.offset(),
                        read.length(),
                        read.isPaced(),
                        spawnRelay(context, read.replyTo(), SentFileDamage::damageChunk));
            } else if (command instanceof StreamStore.Open open) {
                passed = new StreamStore.Open(
                        open.selection(),
                        spawnRelay(context, open.replyTo(), reply -> damageContent(open.selection(), reply)));
            }
            return store.apply(context, passed);
        }
    }

    /** Returns an actor that changes one reply, and passes it on. */
    private static ActorRef<Object> spawnRelay(
            TypedActorContext<Command> context, ActorRef<?> requester, UnaryOperator<Object> change) {
        return context.asJava().spawnAnonymous(Behaviors.receiveMessage(reply -> {
            requester.unsafeUpcast().tell(change.apply(reply));
            return Behaviors.stopped();
        }));
    }
}
