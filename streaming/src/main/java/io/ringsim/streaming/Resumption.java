package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.SessionRecord;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.KeptFile;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Held;
import io.ringsim.streaming.StreamMessage.Holdings;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamMessage.Terms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What one end of a session takes over from earlier sessions. Only the session's actor may call it. */
final class Resumption {
    private final ActorContext<StreamSession.Command> context;
    private final StreamSession.Setup setup;
    private final Map<FileIdentity, KeptFile> listed = new HashMap<>();
    private StreamStore.Kept own = StreamStore.Kept.NOTHING;
    private Holdings ofPeer = Holdings.NONE;

    /** Empty unless the session keeps and reuses files. */
    private Optional<Terms> terms = Optional.empty();

    private int inheritedRetries;

    Resumption(ActorContext<StreamSession.Command> context, StreamSession.Setup setup) {
        this.context = context;
        this.setup = setup;
    }

    /**
     * Makes the session keep and reuse files.
     *
     * @param retries the retries that this end has asked for in the predecessors
     */
    void accept(Terms agreed, int retries) {
        terms = Optional.of(agreed);
        inheritedRetries = retries;
        setup.wire().recorder().markKeepingFiles();
    }

    Optional<Terms> terms() {
        return terms;
    }

    /** Returns whether this is a successor, and this node knows a newer ring than the plan's. Its source may lack the ranges. */
    boolean isOutdated() {
        return setup.id().attempt() > 0
                && terms.isPresent()
                && setup.ringVersion().getAsInt() > terms.get().ringVersion();
    }

    /** Asks the store for the kept files. The reply arrives as {@link StreamSession.KeptListed}. */
    void listKept(List<KeyspaceRanges> ranges, List<TableId> tables) {
        var origin = new KeptFile.Origin(
                setup.id().initiator(), setup.isRepair(), setup.ringVersion().getAsInt());
        var replyTo = context.messageAdapter(StreamStore.Kept.class, StreamSession.KeptListed::new);
        setup.store().tell(new StreamStore.ListKept(setup.receiving(), origin, ranges, tables, replyTo));
    }

    /** Records the store's list, and returns it for the peer. */
    Holdings onListed(StreamStore.Kept kept) {
        own = kept;
        kept.files().forEach(file -> listed.put(file.file().identity(), file));
        return new Holdings(
                kept.files().stream()
                        .map(file -> new Held(file.file().identity(), file.validBytes()))
                        .toList(),
                List.copyOf(kept.committed().keySet()));
    }

    void onPeerHoldings(Holdings holdings) {
        ofPeer = holdings;
    }

    SendPlan planOf(List<StreamableFile> selection) {
        return SendPlan.of(selection, ofPeer);
    }

    /** Returns whether the peer leaves out only what this end has listed. */
    boolean holdsAllReused(List<Summary> incoming) {
        return incoming.stream()
                .allMatch(summary -> summary.reused().stream().allMatch(listed::containsKey)
                        && (!summary.isCommitted() || own.committed().containsKey(summary.table())));
    }

    /** Lets the store delete the listed files that the peer has not selected again. */
    void deleteUnselected(List<Summary> incoming) {
        if (!listed.isEmpty()) {
            var selected = incoming.stream()
                    .flatMap(summary -> summary.reused().stream())
                    .toList();
            setup.store().tell(new StreamStore.Retain(setup.receiving(), selected));
        }
    }

    /** Returns the kept files of an incoming table, in the order of their sequence numbers. */
    List<KeptFile> reusedOf(Summary summary) {
        return summary.reused().stream()
                .map(identity -> requireNonNull(listed.get(identity)))
                .toList();
    }

    /** Returns the incomplete ranges of each table that the predecessors have committed. */
    SortedMap<TableId, List<TokenRange>> committed() {
        return own.committed();
    }

    /** Returns the record for the decision about a damaged file, which counts the retries of the predecessors too. */
    SessionRecord withInheritedRetries(SessionRecord session) {
        var received = Sides.plus(session.received(), /* bytes= */ 0, inheritedRetries);
        return new SessionRecord(
                session.id(),
                session.state(),
                session.isSelectingFiles(),
                session.sent(),
                received,
                session.failure(),
                session.keepsFiles());
    }
}
