package io.ringsim.streaming.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.util.ByteString;
import io.ringsim.data.TableId;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** The store from which a member's sending sessions read: serves {@link StreamStore} from the offered sets. */
final class OfferedSets extends AbstractBehavior<LocalStore.Command> {
    private static final TableId TABLE = new TableId("files", "set");

    private record Listed(StreamStore.Select select, Content content) implements LocalStore.Extension {}

    private record NotListed(StreamStore.Select select, String reason) implements LocalStore.Extension {}

    private record ReadEnded(StreamStore.Read read, StreamStore.ReadOutcome outcome) implements LocalStore.Extension {}

    private interface Reader {
        CompletionStage<ByteString> read(FileSet.Entry file, long offset, int length);
    }

    /** The files that one session sends. The session uses the index of a file in {@code tails} as its SSTable name. */
    private record Content(List<FileTail> tails, Reader reader) {}

    private final Map<String, FileSet> offers;
    private final FileSetCalls calls;
    private final TreeSet<String> pendingSelectionIds = new TreeSet<>();
    private final Map<String, Content> contentBySelectionId = new TreeMap<>();

    /** Creates the store over a thread-safe map, which may change at any time. */
    static Behavior<LocalStore.Command> create(Map<String, FileSet> offers, FileSetCalls calls) {
        return Behaviors.setup(context -> new OfferedSets(context, offers, calls));
    }

    private OfferedSets(ActorContext<LocalStore.Command> context, Map<String, FileSet> offers, FileSetCalls calls) {
        super(context);
        this.offers = offers;
        this.calls = calls;
    }

    @Override
    public Receive<LocalStore.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(StreamStore.Select.class, this::onSelect)
                .onMessage(Listed.class, this::onListed)
                .onMessage(NotListed.class, this::onNotListed)
                .onMessage(StreamStore.Read.class, this::onRead)
                .onMessage(ReadEnded.class, this::onReadEnded)
                .onMessage(StreamStore.ReleaseAll.class, this::onReleaseAll)
                .onMessage(StreamStore.Release.class, nothingHeld -> this)
                .onMessage(StreamStore.Abort.class, nothingReceived -> this)
                .build();
    }

    private Behavior<LocalStore.Command> onSelect(StreamStore.Select select) {
        var ranges = select.requests().get(0);
        var request = FileSetRequest.parse(ranges.keyspace());
        var set = offers.get(request.set());
        if (set == null) {
            var detail = "the member does not offer this set; it offers " + offers.keySet();
            select.replyTo().tell(new StreamStore.IoFailed(FailureCause.NOT_OFFERED, detail));
            return this;
        }
        pendingSelectionIds.add(select.selection());
        var content = calls.run(() ->
                set.list().thenApply(files -> selectContent(set, new FileListing(files), request, ranges.ranges())));
        getContext()
                .pipeToSelf(
                        content,
                        (selected, failure) -> failure == null
                                ? toListingResult(select, selected)
                                : new NotListed(select, "cannot list the source: " + FileSetCalls.describe(failure)));
        return this;
    }

    private static LocalStore.Command toListingResult(StreamStore.Select select, Optional<Content> content) {
        return content.isPresent()
                ? new Listed(select, content.get())
                : new NotListed(select, "the source changed during the transfer: fetch the set again");
    }

    /** Returns the requested content, or empty if the set has changed since the peer fetched its listing. */
    private static Optional<Content> selectContent(
            FileSet set, FileListing listing, FileSetRequest request, List<TokenRange> ranges) {
        if (request.digest().isEmpty()) {
            var encoded = listing.encode();
            var whole =
                    new FileTail(new FileSet.Entry(FileListing.NAME, encoded.size(), /* version= */ ""), /* from= */ 0);
            return Optional.of(new Content(
                    List.of(whole),
                    (file, offset, length) -> completedFuture(encoded.slice((int) offset, (int) offset + length))));
        }
        return request.digest().equals(listing.digest())
                ? Optional.of(new Content(listing.tails(ranges), set::read))
                : Optional.empty();
    }

    private Behavior<LocalStore.Command> onListed(Listed listed) {
        if (pendingSelectionIds.remove(listed.select().selection())) {
            contentBySelectionId.put(listed.select().selection(), listed.content());
            var files = new ArrayList<StreamableFile>();
            for (var tail : listed.content().tails()) {
                long bytes = tail.file().size() - tail.from();
                files.add(new StreamableFile(
                        TABLE,
                        String.valueOf(files.size()),
                        Coverage.NONE,
                        FileTail.wireBytes(bytes),
                        bytes,
                        /* components= */ 1));
            }
            listed.select().replyTo().tell(new StreamStore.Selected(files));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onNotListed(NotListed notListed) {
        if (pendingSelectionIds.remove(notListed.select().selection())) {
            notListed.select().replyTo().tell(sourceFailed(notListed.reason()));
        }
        return this;
    }

    private Behavior<LocalStore.Command> onRead(StreamStore.Read read) {
        var content = contentBySelectionId.get(read.selection());
        if (content == null) {
            return this; // the session has ended
        }
        var tail = content.tails().get(Integer.parseInt(read.sstable()));
        var file = tail.file();
        long offset = tail.fileOffset(read.offset());
        int length = (int) Math.min(FileTail.CONTENT_BYTES, file.size() - offset);
        var chunk = calls.run(() -> content.reader()
                .read(file, offset, length)
                .thenApply(bytes -> encodeChunk(file, offset, length, bytes)));
        getContext()
                .pipeToSelf(
                        chunk,
                        (outcome, failure) ->
                                new ReadEnded(read, failure == null ? outcome : readFailed(file, failure)));
        return this;
    }

    private static StreamStore.IoFailed readFailed(FileSet.Entry file, Throwable failure) {
        return sourceFailed("cannot read '" + file.name() + "': " + FileSetCalls.describe(failure));
    }

    private static StreamStore.ReadOutcome encodeChunk(
            FileSet.Entry file, long offset, int length, ByteString content) {
        return content.size() == length
                ? new StreamStore.ChunkRead(/* corrupt= */ false, FileTail.encode(file.name(), offset, content))
                : sourceFailed("reading '" + file.name() + "' at offset " + offset + " returned " + content.size()
                        + " bytes instead of " + length + ": the file changed, or its listed size is wrong");
    }

    private Behavior<LocalStore.Command> onReadEnded(ReadEnded ended) {
        if (contentBySelectionId.containsKey(ended.read().selection())) {
            ended.read().replyTo().tell(ended.outcome());
        }
        return this;
    }

    private Behavior<LocalStore.Command> onReleaseAll(StreamStore.ReleaseAll release) {
        pendingSelectionIds.remove(release.selection());
        contentBySelectionId.remove(release.selection());
        return this;
    }

    private static StreamStore.IoFailed sourceFailed(String detail) {
        return new StreamStore.IoFailed(FailureCause.SOURCE_FAILED, detail);
    }
}
