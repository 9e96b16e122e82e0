package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Listening;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Transfers size-only tables as chunks, and all other tables over data channels. */
final class MixedContent implements SessionContent {
    private final SessionContent channels;
    private final SessionContent chunks;
    private final Predicate<TableId> isSizeOnly;

    /** The tables that are still on the data channels, once for each direction. */
    private final List<TableId> onChannels = new ArrayList<>();

    private MixedContent(SessionContent channels, SessionContent chunks, Predicate<TableId> isSizeOnly) {
        this.channels = channels;
        this.chunks = chunks;
        this.isSizeOnly = isSizeOnly;
    }

    static Factory of(Factory channels, Factory chunks, Predicate<TableId> isSizeOnly) {
        return (context, id, wire, selection) -> new MixedContent(
                channels.open(context, id, wire, selection), chunks.open(context, id, wire, selection), isSizeOnly);
    }

    @Override
    public void begin(List<TableId> sent, List<TableId> received) {
        channels.begin(only(sent, isSizeOnly.negate()), only(received, isSizeOnly.negate()));
        chunks.begin(only(sent, isSizeOnly), only(received, isSizeOnly));
        onChannels.addAll(sent);
        onChannels.addAll(received);
        onChannels.removeIf(isSizeOnly);
    }

    private static List<TableId> only(List<TableId> tables, Predicate<TableId> filter) {
        return tables.stream().filter(filter).toList();
    }

    @Override
    public void send(TableId table, int sequence, long offset, StreamableFile file) {
        (isSizeOnly.test(table) ? chunks : channels).send(table, sequence, offset, file);
    }

    @Override
    public void onMessage(StreamMessage message) {
        (message instanceof Listening ? channels : chunks).onMessage(message);
    }

    @Override
    public void onTableDone(TableId table) {
        onChannels.remove(table);
    }

    @Override
    public void close() {
        channels.close();
        chunks.close();
    }

    @Override
    public boolean awaitsPermit() {
        return chunks.awaitsPermit();
    }

    @Override
    public boolean usesDataChannel() {
        return !onChannels.isEmpty();
    }
}
