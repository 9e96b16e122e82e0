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
 * Formats the content of messages. A type without a format of its own is printed as the list of its components, so a
 * new message needs an entry here only if that is hard to read.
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
     * @param focus the key that no abbreviation may hide
     */
    WireMessageText(Instant runStart, Abbreviations abbreviations, Optional<Key> focus) {
        this(runStart, abbreviations, focus, EnumSet.noneOf(Context.class));
    }

    WireMessageText(Instant runStart, Abbreviations abbreviations, Optional<Key> focus, Set<Context> context) {
        this.context = context;
        this.abbreviations = abbreviations;
        this.data = new DataText(runStart, abbreviations);
        registerValues();
        registerStorage(focus);
        registerPaxos();
        registerStreaming();
        registerMembership();
    }

    /**
     * Formats a message, without its type.
     *
     * @param message the message, or its decoded form
     * @param request the request, if the message is a response
     */
    String of(Object message, Optional<WireMessage> request) {
        String body = format(message).orElseGet(() -> message instanceof Record composite ? components(composite) : "");
        if (!(message instanceof StreamMessage stream)) {
            return join(": ", request.map(this::subject).orElse(""), body);
        }
        if (request.orElse(null) instanceof StreamMessage.File file) {
            body = stream instanceof StreamMessage.File
                    ? "resent " + body
                    : body + ", SSTable " + file.header().sstable();
        }
        return context.contains(Context.ONE_SESSION) ? body : join(": ", session(stream), body);
    }

    /** Returns what a request is about, which its response does not repeat. */
    private String subject(WireMessage request) {
        if (request instanceof StorageMessage.Mutate mutate) {
            return places(mutate.mutation());
        } else if (request instanceof StorageMessage.Hint hint) {
            return places(hint.write());
        } else if (request instanceof StorageMessage.CounterMutation count) {
            return places(count.steps());
        } else if (request instanceof StorageMessage.StoreBatch batch) {
            return abbreviations.list(batch.writes(), ", ", WireMessageText::places);
        } else if (request instanceof StorageMessage.Read read) {
            return DataText.place(read.query().table(), read.query().key());
        } else if (request instanceof StorageMessage.ReadRange read) {
            return read.query().table() + " range " + read.query().range();
        } else if (request instanceof StorageMessage.PaxosRequest paxos) {
            return DataText.place(paxos.table(), paxos.key());
        }
        return "";
    }

    private static String places(Mutation mutation) {
        return mutation.updates().stream()
                .map(update -> DataText.place(update.table(), mutation.key()))
                .collect(Collectors.joining(", "));
    }

    private void registerValues() {
        Stream.of(NodeId.class, Token.class, TokenRange.class, TableId.class, Transfer.class)
                .forEach(type -> register(type, Object::toString));
        register(Key.class, DataLocation::name);
        register(Bytes.class, data::value);
        register(Mutation.class, data::mutation);
        register(Partition.class, data::partition);
        register(PartitionQuery.class, data::query);
        register(RangeQuery.class, data::query);
        register(
                KeyspaceRanges.class,
                keyspaceRanges -> keyspaceRanges.keyspace() + " " + countAndList(keyspaceRanges.ranges(), "range"));
        register(ClusterMetadata.class, Object::toString);
        register(WriteOutcome.Written.class, written -> "applied by " + value(written.replicas()));
        register(WriteOutcome.class, Object::toString);
    }

    private void registerStorage(Optional<Key> focus) {
        register(StorageMessage.Mutate.class, mutate -> value(mutate.mutation()));
        register(StorageMessage.Mutated.class, any -> "applied");
        register(StorageMessage.HintStored.class, stored -> "for " + stored.replica());
        register(StorageMessage.Hint.class, hint -> "for " + hint.replica() + ", " + value(hint.write()));
        register(StorageMessage.Read.class, read -> value(read.query()));
        register(StorageMessage.Rows.class, rows -> value(rows.partition()));
        register(StorageMessage.ReadRange.class, read -> value(read.query()));
        register(StorageMessage.Page.class, page -> data.page(page.page(), focus));
        register(StorageMessage.Refused.class, refused -> "refused: " + refused.reason());
        register(StorageMessage.StoreBatch.class, batch -> abbreviations.list(batch.writes(), " | ", this::value));
        register(StorageMessage.BatchStored.class, any -> "batch stored");
        register(StorageMessage.RemoveBatch.class, any -> "batch complete");
        register(
                StorageMessage.CounterMutation.class,
                count -> "at " + count.level() + ", add to " + value(count.steps()));
        register(StorageMessage.CounterResponse.class, response -> value(response.outcome()));
        register(
                StorageMessage.Stamped.class, stamped -> value(stamped.message()) + " (epoch " + stamped.epoch() + ")");
        register(StorageMessage.Traced.class, traced -> value(traced.message()) + " (traced)");
    }

    private void registerPaxos() {
        register(Ballot.class, ballot -> data.timestamp(ballot.micros()) + "/" + ballot.coordinator());
        register(Proposal.class, this::proposal);
        register(StorageMessage.Prepare.class, prepare -> subject(prepare) + ": ballot " + value(prepare.ballot()));
        register(StorageMessage.Propose.class, propose -> subject(propose) + ": " + value(propose.proposal()));
        register(StorageMessage.Commit.class, commit -> subject(commit) + ": " + value(commit.proposal()));
        register(StorageMessage.Promised.class, this::promise);
        register(
                StorageMessage.Accepted.class,
                accepted -> accepted.granted()
                        ? "accepted ballot " + value(accepted.ballot())
                        : rejection(accepted.ballot(), accepted.promised()));
        register(StorageMessage.Committed.class, committed -> "committed ballot " + value(committed.ballot()));
    }

    private String proposal(Proposal<?> proposal) {
        String content = proposal.value().orElse(null) instanceof Mutation write
                ? write.updates().stream()
                        .map(update -> value(update.partition()))
                        .collect(Collectors.joining(" | "))
                : value(proposal.value());
        return "ballot " + value(proposal.ballot()) + " with " + (content.isEmpty() ? "no update" : content);
    }

    private String promise(StorageMessage.Promised promise) {
        PaxosState<Mutation> state = promise.state();
        return join(
                " | ",
                promise.granted()
                        ? "promised ballot " + value(promise.ballot())
                        : rejection(promise.ballot(), state.promised()),
                labelled("last accepted", value(state.accepted())),
                labelled("last committed", value(state.committed())));
    }

    private String rejection(Ballot ballot, Optional<Ballot> promised) {
        return join(", ", "rejected ballot " + value(ballot), labelled("has promised", value(promised)));
    }

    private void registerStreaming() {
        register(
                StreamMessage.Summary.class,
                summary -> summary.table() + " " + Amounts.count(summary.files(), "file") + " of "
                        + Amounts.bytes(summary.bytes()) + " in total");
        register(StreamMessage.StreamInit.class, init -> init.operation() + ", " + connection(init));
        register(StreamMessage.Prepare.class, prepare -> offer(prepare.requests(), prepare.summaries()));
        register(StreamMessage.PrepareSyn.class, prepare -> offer(prepare.requests(), prepare.summaries()));
        register(StreamMessage.PrepareSynAck.class, prepare -> offer(List.of(), prepare.summaries()));
        register(
                StreamMessage.StreamRequest.class,
                request -> request.operation() + ", " + offer(request.requests(), request.summaries()));
        register(
                StreamMessage.StreamInitiate.class,
                offer -> offer.operation() + ", " + offer(List.of(), offer.summaries()));
        register(
                StreamMessage.File.class,
                file -> file(file.table(), file.sequence(), file.offset()) + ", SSTable "
                        + file.header().sstable() + ", "
                        + Amounts.bytes(file.header().bytes()) + " in "
                        + countAndList(file.header().sections(), "range"));
        register(
                StreamMessage.Chunk.class,
                chunk -> file(chunk.table(), chunk.sequence(), chunk.offset()) + ", " + Amounts.bytes(chunk.length())
                        + (chunk.corrupt() ? ", corrupt" : ""));
        register(StreamMessage.Received.class, received -> file(received.table(), received.sequence(), 0));
        register(StreamMessage.Retry.class, retry -> file(retry.table(), retry.sequence(), retry.offset()));
        register(
                StreamMessage.StreamFinished.class,
                end -> (end.again() ? "resend " : "received ") + file(end.table(), end.sequence(), end.offset()));
        register(StreamMessage.Credit.class, credit -> Amounts.bytes(credit.bytes()));
        register(StreamMessage.SessionFailed.class, StreamMessage.SessionFailed::reason);
    }

    private String connection(StreamMessage.StreamInit init) {
        if (context.contains(Context.SHARED_CONNECTION)) {
            return "one connection for both directions";
        }
        return (init.forOutgoing() ? "incoming" : "outgoing") + " connection of "
                + init.session().initiator();
    }

    private static String session(StreamMessage message) {
        var session = message.session();
        return session.plan() + " of " + session.initiator()
                + (session.index() == 0 ? "" : ", connection " + session.index());
    }

    private String offer(List<KeyspaceRanges> requests, List<StreamMessage.Summary> summaries) {
        return join(
                "; ",
                labelled("requests", value(requests)),
                summaries.isEmpty() ? "sends no files" : "will send " + value(summaries));
    }

    private static String file(TableId table, int sequence, long offset) {
        return table + " file " + sequence + (offset == 0 ? "" : " from byte " + Amounts.count(offset));
    }

    private void registerMembership() {
        register(Endpoint.class, endpoint -> endpoint(endpoint, endpoint.version(), List.of()));
        register(
                AnnouncedState.class,
                state -> endpoint(
                        state.endpoint(),
                        state.version(),
                        state.unreachable().stream()
                                .map(AnnouncedState.UnreachablePeer::peer)
                                .toList()));
        register(MembershipDigest.class, digest -> "of " + Amounts.bytes(digest.bytes()));
        register(DecodedGossip.class, this::gossip);
    }

    private String gossip(DecodedGossip gossip) {
        var parts = new String[] {
            gossipPart("digest", gossip.digests(), WireMessageText::digest),
            gossipPart("request", gossip.requests(), WireMessageText::digest),
            gossipPart("state", gossip.states(), this::state)
        };
        String text = join(context.contains(Context.ONE_ROUND) ? "\n" : "; ", parts);
        return text.isEmpty() ? "no digests or states" : text;
    }

    private <T> String gossipPart(String noun, List<T> items, Function<T, String> text) {
        return context.contains(Context.ONE_ROUND)
                ? abbreviations.list(items, "\n", item -> noun + " " + text.apply(item))
                : labelled(noun + "s", abbreviations.list(items, ", ", text));
    }

    private static String digest(DecodedGossip.Digest digest) {
        return digest.endpoint()
                + (digest.generation() == 0 && digest.version() == 0
                        ? " (unknown so far)"
                        : " (generation " + digest.generation() + ", version " + digest.version() + ")");
    }

    private String state(DecodedGossip.State state) {
        String separator = context.contains(Context.ONE_ROUND) ? "\n  " : " ";
        return state.endpoint() + " (generation " + state.generation() + ", heartbeat " + state.heartbeat() + ")"
                + state.applicationStates().stream()
                        .map(value -> separator + value.key() + ":" + value.version() + ":" + value.value())
                        .collect(Collectors.joining());
    }

    private String endpoint(Endpoint endpoint, int version, List<NodeId> unreachable) {
        return endpoint.node() + " " + endpoint.status() + " ("
                + join(
                        ", ",
                        "generation " + endpoint.generation(),
                        "version " + version,
                        Amounts.count(endpoint.tokens().size(), "token"),
                        "load " + Amounts.bytes(endpoint.load()),
                        labelled("moving to", value(endpoint.movingTo())),
                        labelled("replaces", value(endpoint.replaces())),
                        labelled("removed by", value(endpoint.remover())),
                        labelled("cannot reach", value(unreachable)))
                + ")";
    }

    private String value(Object value) {
        return format(value).orElseGet(() -> defaultText(value));
    }

    private String defaultText(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(this::value).orElse("");
        } else if (value instanceof Collection<?> items) {
            return abbreviations.list(items, ", ", this::value);
        } else if (value instanceof Map<?, ?> map) {
            return abbreviations.list(
                    map.entrySet(), ", ", entry -> value(entry.getKey()) + "=" + value(entry.getValue()));
        }
        return value instanceof Record composite ? "(" + components(composite) + ")" : value.toString();
    }

    /** Lists the components as {@code name value}. A flag is its name if it is set, and an empty value is left out. */
    private String components(Record composite) {
        var parts = new ArrayList<String>();
        Components.of(composite).forEach((name, value) -> {
            String words =
                    name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT).replaceFirst("^is ", "");
            if (value instanceof Boolean isSet) {
                parts.add(isSet ? words : "");
            } else if (value instanceof TableId || value instanceof KeyspaceRanges) {
                parts.add(value(value));
            } else if (!(composite instanceof WireMessage && HIDDEN_COMPONENTS.contains(name))) {
                parts.add(labelled(words, value(value)));
            }
        });
        return join("; ", parts.toArray(String[]::new));
    }

    private String countAndList(List<?> items, String noun) {
        return join(" ", Amounts.count(items.size(), noun), value(items));
    }

    private Optional<String> format(Object value) {
        return formats.entrySet().stream()
                .filter(format -> format.getKey().isInstance(value))
                .findFirst()
                .map(format -> format.getValue().apply(value));
    }

    private <T> void register(Class<T> type, Function<T, String> format) {
        formats.put(type, value -> format.apply(type.cast(value)));
    }

    private static String labelled(String label, String text) {
        return text.isEmpty() ? "" : label + " " + text;
    }

    private static String join(String separator, String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }
}
