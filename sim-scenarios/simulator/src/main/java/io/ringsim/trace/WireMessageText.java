package io.ringsim.trace;

import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.MembershipDigest;
import io.ringsim.gossip.cassandra.DecodedGossip;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.network.WireMessage;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.verdict.DataLocation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the content of messages. A type without a registered format is printed as the list of its record components,
 * so a new message needs a format here only if that list is hard to read.
 */
final class WireMessageText {
    /** The components that only route a message or model its size. */
    private static final List<String> HIDDEN_COMPONENTS = List.of("id", "session", "wireBytes");

    /** The formats by type. The first one that fits a value applies, so a subtype is registered before its supertype. */
    private final Map<Class<?>, Function<Object, String>> formats = new LinkedHashMap<>();

    private final Abbreviations abbreviations;
    private final DataText data;
    private final Set<Context> context;

    /** The aspects of a trace that change the format of its messages. */
    enum Context {
        /** The trace shows one session, so its messages do not repeat the session's name. */
        ONE_SESSION,
        /** The trace shows one gossip round, with a line for each digest and state. */
        ONE_ROUND,
        /** A stream session has one connection for both directions, as in Cassandra 4.0 and later. */
        SHARED_CONNECTION
    }

    /**
     * Creates a formatter.
     *
     * @param runStart the wall-clock time at the start of the run
     * @param focusKey the key that the user is tracing; a page lists it first, so that no abbreviation hides it
     */
    WireMessageText(Instant runStart, Abbreviations abbreviations, Optional<Key> focusKey) {
        this(runStart, abbreviations, focusKey, EnumSet.noneOf(Context.class));
    }

    WireMessageText(Instant runStart, Abbreviations abbreviations, Optional<Key> focusKey, Set<Context> context) {
        this.context = context;
        this.abbreviations = abbreviations;
        this.data = new DataText(runStart, abbreviations);
        registerValues();
        registerStorage(focusKey);
        registerPaxos();
        registerStreaming();
        registerMembership();
    }

    /**
     * Formats a message, without its type.
     *
     * @param message the message, or its decoded form
     * @param request the earlier message that this message refers to: the request of a response, or the header of a file
     */
    String formatMessage(Object message, Optional<WireMessage> request) {
        String body = tryRegisteredFormat(message)
                .orElseGet(() -> message instanceof Record composite ? formatComponents(composite) : "");
        if (!(message instanceof StreamMessage stream)) {
            return join(": ", request.map(this::formatSubject).orElse(""), body);
        }
        if (request.orElse(null) instanceof StreamMessage.File file) {
            body = stream instanceof StreamMessage.File
                    ? "resent " + body
                    : body + ", SSTable " + file.header().sstable();
        }
        return context.contains(Context.ONE_SESSION) ? body : join(": ", formatSession(stream), body);
    }

    /** Returns what a request is about, which its response does not repeat. */
    private String formatSubject(WireMessage request) {
        return switch (request) {
            case StorageMessage.Mutate mutate -> formatPlaces(mutate.mutation());
            case StorageMessage.Hint hint -> formatPlaces(hint.write());
            case StorageMessage.CounterMutation counterUpdate -> formatPlaces(counterUpdate.steps());
            case StorageMessage.StoreBatch batch ->
                abbreviations.formatList(batch.writes(), ", ", WireMessageText::formatPlaces);
            case StorageMessage.Read read ->
                DataText.formatPlace(read.query().table(), read.query().key());
            case StorageMessage.ReadRange read ->
                read.query().table() + " range " + read.query().range();
            case StorageMessage.PaxosRequest paxos -> DataText.formatPlace(paxos.table(), paxos.key());
            default -> "";
        };
    }

    private static String formatPlaces(Mutation mutation) {
        return mutation.updates().stream()
                .map(update -> DataText.formatPlace(update.table(), mutation.key()))
                .collect(Collectors.joining(", "));
    }

    private void registerValues() {
        Stream.of(NodeId.class, Token.class, TokenRange.class, TableId.class, Transfer.class)
                .forEach(type -> register(type, Object::toString));
        register(Key.class, DataLocation::nameOf);
        register(Bytes.class, data::formatValue);
        register(Mutation.class, data::formatMutation);
        register(Partition.class, data::formatPartition);
        register(PartitionQuery.class, data::formatQuery);
        register(RangeQuery.class, data::formatQuery);
        register(
                KeyspaceRanges.class,
                keyspaceRanges -> keyspaceRanges.keyspace() + " " + countAndList(keyspaceRanges.ranges(), "range"));
        register(ClusterMetadata.class, Object::toString);
        register(WriteOutcome.Written.class, written -> "applied by " + formatValue(written.replicas()));
        register(WriteOutcome.class, Object::toString);
    }

    private void registerStorage(Optional<Key> focusKey) {
        register(StorageMessage.Mutate.class, mutate -> formatValue(mutate.mutation()));
        register(StorageMessage.Mutated.class, any -> "applied");
        register(StorageMessage.HintStored.class, stored -> "for " + stored.replica());
        register(StorageMessage.Hint.class, hint -> "for " + hint.replica() + ", " + formatValue(hint.write()));
        register(StorageMessage.Read.class, read -> formatValue(read.query()));
        register(StorageMessage.Rows.class, rows -> formatValue(rows.partition()));
        register(StorageMessage.ReadRange.class, read -> formatValue(read.query()));
        register(StorageMessage.Page.class, page -> data.formatPage(page.page(), focusKey));
        register(StorageMessage.Refused.class, refused -> "refused: " + refused.reason());
        register(
                StorageMessage.StoreBatch.class,
                batch -> abbreviations.formatList(batch.writes(), " | ", this::formatValue));
        register(StorageMessage.BatchStored.class, any -> "batch stored");
        register(StorageMessage.RemoveBatch.class, any -> "batch complete");
        register(
                StorageMessage.CounterMutation.class,
                counterUpdate -> "at " + counterUpdate.level() + ", add to " + formatValue(counterUpdate.steps()));
        register(StorageMessage.CounterResponse.class, response -> formatValue(response.outcome()));
        register(
                StorageMessage.Stamped.class,
                stamped -> formatValue(stamped.message()) + " (epoch " + stamped.epoch() + ")");
        register(StorageMessage.Traced.class, traced -> formatValue(traced.message()) + " (traced)");
    }

    private void registerPaxos() {
        register(Ballot.class, ballot -> data.formatTimestamp(ballot.micros()) + "/" + ballot.coordinator());
        register(Proposal.class, this::formatProposal);
        register(
                StorageMessage.Prepare.class,
                prepare -> formatSubject(prepare) + ": ballot " + formatValue(prepare.ballot()));
        register(
                StorageMessage.Propose.class,
                propose -> formatSubject(propose) + ": " + formatValue(propose.proposal()));
        register(StorageMessage.Commit.class, commit -> formatSubject(commit) + ": " + formatValue(commit.proposal()));
        register(StorageMessage.Promised.class, this::formatPromise);
        register(
                StorageMessage.Accepted.class,
                accepted -> accepted.granted()
                        ? "accepted ballot " + formatValue(accepted.ballot())
                        : formatRejection(accepted.ballot(), accepted.promised()));
        register(StorageMessage.Committed.class, committed -> "committed ballot " + formatValue(committed.ballot()));
    }

    private String formatProposal(Proposal<?> proposal) {
        String content = proposal.value().orElse(null) instanceof Mutation write
                ? write.updates().stream()
                        .map(update -> formatValue(update.partition()))
                        .collect(Collectors.joining(" | "))
                : formatValue(proposal.value());
        return "ballot " + formatValue(proposal.ballot()) + " with " + (content.isEmpty() ? "no update" : content);
    }

    private String formatPromise(StorageMessage.Promised promise) {
        PaxosState<Mutation> state = promise.state();
        return join(
                " | ",
                promise.granted()
                        ? "promised ballot " + formatValue(promise.ballot())
                        : formatRejection(promise.ballot(), state.promised()),
                withLabel("last accepted", formatValue(state.accepted())),
                withLabel("last committed", formatValue(state.committed())));
    }

    private String formatRejection(Ballot ballot, Optional<Ballot> promised) {
        return join(", ", "rejected ballot " + formatValue(ballot), withLabel("has promised", formatValue(promised)));
    }

    private void registerStreaming() {
        register(
                StreamMessage.Summary.class,
                summary -> summary.table() + " " + Amounts.count(summary.files(), "file") + " of "
                        + Amounts.bytes(summary.bytes()) + " in total" + formatReuse(summary));
        register(StreamMessage.Kept.class, kept -> formatHoldings(kept.holdings()));
        register(StreamMessage.StreamInit.class, init -> init.operation() + ", " + formatConnection(init));
        register(
                StreamMessage.Prepare.class,
                prepare -> join(
                        "; ",
                        formatOffer(prepare.requests(), prepare.summaries()),
                        prepare.holdings().isEmpty() ? "" : formatHoldings(prepare.holdings())));
        register(StreamMessage.PrepareSyn.class, prepare -> formatOffer(prepare.requests(), prepare.summaries()));
        register(StreamMessage.PrepareSynAck.class, prepare -> formatOffer(List.of(), prepare.summaries()));
        register(
                StreamMessage.StreamRequest.class,
                request -> request.operation() + ", " + formatOffer(request.requests(), request.summaries()));
        register(
                StreamMessage.StreamInitiate.class,
                offer -> offer.operation() + ", " + formatOffer(List.of(), offer.summaries()));
        register(
                StreamMessage.File.class,
                file -> formatFile(file.table(), file.sequence(), file.offset()) + ", SSTable "
                        + file.header().sstable() + ", "
                        + Amounts.bytes(file.header().bytes()) + " in "
                        + countAndList(file.header().sections(), "range"));
        register(
                StreamMessage.Chunk.class,
                chunk -> formatFile(chunk.table(), chunk.sequence(), chunk.offset()) + ", "
                        + Amounts.bytes(chunk.length()) + (chunk.corrupt() ? ", corrupt" : ""));
        register(
                StreamMessage.Received.class,
                received -> formatFile(received.table(), received.sequence(), /* offset= */ 0));
        register(StreamMessage.Retry.class, retry -> formatFile(retry.table(), retry.sequence(), retry.offset()));
        register(
                StreamMessage.StreamFinished.class,
                end -> (end.again() ? "resend " : "received ") + formatFile(end.table(), end.sequence(), end.offset()));
        register(StreamMessage.Credit.class, credit -> Amounts.bytes(credit.bytes()));
        register(StreamMessage.SessionFailed.class, StreamMessage.SessionFailed::reason);
    }

    private String formatConnection(StreamMessage.StreamInit init) {
        if (context.contains(Context.SHARED_CONNECTION)) {
            return "one connection for both directions";
        }
        return (init.forOutgoing() ? "incoming" : "outgoing") + " connection of "
                + init.session().initiator();
    }

    private static String formatSession(StreamMessage message) {
        var session = message.session();
        return session.plan() + " of " + session.initiator()
                + (session.index() == 0 ? "" : ", connection " + session.index())
                + (session.attempt() == 0 ? "" : ", attempt " + (session.attempt() + 1));
    }

    private String formatOffer(List<KeyspaceRanges> requests, List<StreamMessage.Summary> summaries) {
        return join(
                "; ",
                withLabel("requests", formatValue(requests)),
                summaries.isEmpty() ? "sends no files" : "will send " + formatValue(summaries));
    }

    private static String formatReuse(StreamMessage.Summary summary) {
        if (summary.isCommitted()) {
            return ", skipped";
        }
        return summary.reused().isEmpty() ? "" : ", " + summary.reused().size() + " kept in whole or in part";
    }

    private static String formatHoldings(StreamMessage.Holdings holdings) {
        long bytes =
                holdings.files().stream().mapToLong(StreamMessage.Held::bytes).sum();
        var files = holdings.files().isEmpty()
                ? "no files"
                : Amounts.bytes(bytes) + " of " + Amounts.count(holdings.files().size(), "file");
        return "has kept " + files + (holdings.committed().isEmpty() ? "" : "; has committed " + holdings.committed());
    }

    private static String formatFile(TableId table, int sequence, long offset) {
        return table + " file " + sequence + (offset == 0 ? "" : " from byte " + Amounts.count(offset));
    }

    private void registerMembership() {
        register(Endpoint.class, endpoint -> formatEndpoint(endpoint, endpoint.version(), List.of()));
        register(
                AnnouncedState.class,
                state -> formatEndpoint(
                        state.endpoint(),
                        state.version(),
                        state.unreachable().stream()
                                .map(AnnouncedState.UnreachablePeer::peer)
                                .toList()));
        register(MembershipDigest.class, digest -> "of " + Amounts.bytes(digest.bytes()));
        register(DecodedGossip.class, this::formatGossip);
    }

    private String formatGossip(DecodedGossip gossip) {
        var parts = new String[] {
            formatGossipPart("digest", gossip.digests(), WireMessageText::formatDigest),
            formatGossipPart("request", gossip.requests(), WireMessageText::formatDigest),
            formatGossipPart("state", gossip.states(), this::formatState)
        };
        String text = join(context.contains(Context.ONE_ROUND) ? "\n" : "; ", parts);
        return text.isEmpty() ? "no digests or states" : text;
    }

    private <T> String formatGossipPart(String noun, List<T> items, Function<T, String> text) {
        return context.contains(Context.ONE_ROUND)
                ? abbreviations.formatList(items, "\n", item -> noun + " " + text.apply(item))
                : withLabel(noun + "s", abbreviations.formatList(items, ", ", text));
    }

    private static String formatDigest(DecodedGossip.Digest digest) {
        return digest.endpoint()
                + (digest.generation() == 0 && digest.version() == 0
                        ? " (unknown so far)"
                        : " (generation " + digest.generation() + ", version " + digest.version() + ")");
    }

    private String formatState(DecodedGossip.State state) {
        String separator = context.contains(Context.ONE_ROUND) ? "\n  " : " ";
        return state.endpoint() + " (generation " + state.generation() + ", heartbeat " + state.heartbeat() + ")"
                + state.applicationStates().stream()
                        .map(value -> separator + value.key() + ":" + value.version() + ":" + value.value())
                        .collect(Collectors.joining());
    }

    private String formatEndpoint(Endpoint endpoint, int version, List<NodeId> unreachable) {
        return endpoint.node() + " " + endpoint.status() + " ("
                + join(
                        ", ",
                        "generation " + endpoint.generation(),
                        "version " + version,
                        Amounts.count(endpoint.tokens().size(), "token"),
                        "load " + Amounts.bytes(endpoint.load()),
                        withLabel("moving to", formatValue(endpoint.movingTo())),
                        withLabel("replaces", formatValue(endpoint.replaces())),
                        withLabel("removed by", formatValue(endpoint.remover())),
                        withLabel("cannot reach", formatValue(unreachable)))
                + ")";
    }

    private String formatValue(Object value) {
        return tryRegisteredFormat(value).orElseGet(() -> formatByDefault(value));
    }

    private String formatByDefault(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.map(this::formatValue).orElse("");
            case Collection<?> items -> abbreviations.formatList(items, ", ", this::formatValue);
            case Map<?, ?> map ->
                abbreviations.formatList(
                        map.entrySet(),
                        ", ",
                        entry -> formatValue(entry.getKey()) + "=" + formatValue(entry.getValue()));
            case Record composite -> "(" + formatComponents(composite) + ")";
            default -> value.toString();
        };
    }

    /**
     * Lists the components of a record as {@code name value}. A boolean is shown as its name if it is true. False and
     * empty values are left out.
     */
    private String formatComponents(Record composite) {
        var parts = new ArrayList<String>();
        for (var component : Components.of(composite).entrySet()) {
            var name = component.getKey();
            var value = component.getValue();
            String words =
                    name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT).replaceFirst("^is ", "");
            if (value instanceof Boolean isSet) {
                parts.add(isSet ? words : "");
            } else if (value instanceof TableId || value instanceof KeyspaceRanges) {
                parts.add(formatValue(value));
            } else if (!(composite instanceof WireMessage && HIDDEN_COMPONENTS.contains(name))) {
                parts.add(withLabel(words, formatValue(value)));
            }
        }
        return join("; ", parts.toArray(String[]::new));
    }

    private String countAndList(List<?> items, String noun) {
        return join(" ", Amounts.count(items.size(), noun), formatValue(items));
    }

    private Optional<String> tryRegisteredFormat(Object value) {
        return formats.entrySet().stream()
                .filter(format -> format.getKey().isInstance(value))
                .findFirst()
                .map(format -> format.getValue().apply(value));
    }

    private <T> void register(Class<T> type, Function<T, String> format) {
        formats.put(type, value -> format.apply(type.cast(value)));
    }

    private static String withLabel(String label, String text) {
        return text.isEmpty() ? "" : label + " " + text;
    }

    private static String join(String separator, String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }
}
