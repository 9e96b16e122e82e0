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
    private static final List<String> PLUMBING = List.of("id", "session", "wireBytes");

    private final Map<Class<?>, Function<Object, String>> formats = new LinkedHashMap<>();
    private final Abbreviations abbreviations;
    private final DataText data;

    /** The aspects of a trace that change the format of its messages. */
    enum Context {
        /** The trace shows one session, so its messages do not repeat the session's name. */
        ONE_SESSION,
        /** The trace shows one gossip round, with a line for each digest and state. */
        ONE_ROUND,
        /** A stream session has one connection for both directions, as in Cassandra 4.0 and later. */
        SHARED_CONNECTION
    }

    private final Set<Context> context;

    /**
     * Creates a formatter.
     *
     * @param began the wall-clock time at the start of the run
     * @param focus the key that no abbreviation may hide
     */
    WireMessageText(Instant began, Abbreviations abbreviations, Optional<Key> focus) {
        this(began, abbreviations, focus, EnumSet.noneOf(Context.class));
    }

    WireMessageText(Instant began, Abbreviations abbreviations, Optional<Key> focus, Set<Context> context) {
        this.context = context;
        this.abbreviations = abbreviations;
        this.data = new DataText(began, abbreviations);
        addValues();
        addStorage(focus);
        addPaxos();
        addStreaming();
        addMembership();
    }

    /**
     * Formats a message, without its type.
     *
     * @param message the message, or its decoded form
     * @param request the request, if the message is a response
     */
    String of(Object message, Optional<WireMessage> request) {
        String body = format(message).orElseGet(() -> message instanceof Record whole ? components(whole) : "");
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

    private void addValues() {
        Stream.of(NodeId.class, Token.class, TokenRange.class, TableId.class, Transfer.class)
                .forEach(type -> add(type, Object::toString));
        add(Key.class, DataLocation::name);
        add(Bytes.class, data::value);
        add(Mutation.class, data::mutation);
        add(Partition.class, data::partition);
        add(PartitionQuery.class, data::query);
        add(RangeQuery.class, data::query);
        add(KeyspaceRanges.class, owned -> owned.keyspace() + " " + counted(owned.ranges(), "range"));
        add(ClusterMetadata.class, Object::toString);
        add(WriteOutcome.Written.class, written -> "applied by " + value(written.replicas()));
        add(WriteOutcome.class, Object::toString);
    }

    private void addStorage(Optional<Key> focus) {
        add(StorageMessage.Mutate.class, mutate -> value(mutate.mutation()));
        add(StorageMessage.Mutated.class, any -> "applied");
        add(StorageMessage.HintStored.class, stored -> "for " + stored.replica());
        add(StorageMessage.Hint.class, hint -> "for " + hint.replica() + ", " + value(hint.write()));
        add(StorageMessage.Read.class, read -> value(read.query()));
        add(StorageMessage.Rows.class, rows -> value(rows.partition()));
        add(StorageMessage.ReadRange.class, read -> value(read.query()));
        add(StorageMessage.Page.class, page -> data.page(page.page(), focus));
        add(StorageMessage.Refused.class, refused -> "refused: " + refused.reason());
        add(StorageMessage.StoreBatch.class, batch -> abbreviations.list(batch.writes(), " | ", this::value));
        add(StorageMessage.BatchStored.class, any -> "batch stored");
        add(StorageMessage.RemoveBatch.class, any -> "batch complete");
        add(StorageMessage.CounterMutation.class, count -> "at " + count.level() + ", add to " + value(count.steps()));
        add(StorageMessage.CounterResponse.class, response -> value(response.outcome()));
        add(StorageMessage.Stamped.class, stamped -> value(stamped.message()) + " (epoch " + stamped.epoch() + ")");
        add(StorageMessage.Traced.class, traced -> value(traced.message()) + " (traced)");
    }

    private void addPaxos() {
        add(Ballot.class, ballot -> data.timestamp(ballot.micros()) + "/" + ballot.coordinator());
        add(Proposal.class, this::proposal);
        add(StorageMessage.Prepare.class, prepare -> subject(prepare) + ": ballot " + value(prepare.ballot()));
        add(StorageMessage.Propose.class, propose -> subject(propose) + ": " + value(propose.proposal()));
        add(StorageMessage.Commit.class, commit -> subject(commit) + ": " + value(commit.proposal()));
        add(StorageMessage.Promised.class, this::promise);
        add(
                StorageMessage.Accepted.class,
                accepted -> accepted.granted()
                        ? "accepted ballot " + value(accepted.ballot())
                        : rejection(accepted.ballot(), accepted.promised()));
        add(StorageMessage.Committed.class, committed -> "committed ballot " + value(committed.ballot()));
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

    private void addStreaming() {
        add(
                StreamMessage.Summary.class,
                summary -> summary.table() + " " + Amounts.count(summary.files(), "file") + " of "
                        + Amounts.bytes(summary.bytes()) + " in total");
        add(StreamMessage.StreamInit.class, init -> init.operation() + ", " + connection(init));
        add(StreamMessage.Prepare.class, prepare -> offer(prepare.requests(), prepare.summaries()));
        add(StreamMessage.PrepareSyn.class, prepare -> offer(prepare.requests(), prepare.summaries()));
        add(StreamMessage.PrepareSynAck.class, prepare -> offer(List.of(), prepare.summaries()));
        add(StreamMessage.StreamRequest.class, ask -> ask.operation() + ", " + offer(ask.requests(), ask.summaries()));
        add(
                StreamMessage.StreamInitiate.class,
                offer -> offer.operation() + ", " + offer(List.of(), offer.summaries()));
        add(
                StreamMessage.File.class,
                file -> file(file.table(), file.sequence(), file.offset()) + ", SSTable "
                        + file.header().sstable() + ", "
                        + Amounts.bytes(file.header().bytes()) + " in "
                        + counted(file.header().sections(), "range"));
        add(
                StreamMessage.Chunk.class,
                chunk -> file(chunk.table(), chunk.sequence(), chunk.offset()) + ", " + Amounts.bytes(chunk.length())
                        + (chunk.corrupt() ? ", corrupt" : ""));
        add(StreamMessage.Received.class, received -> file(received.table(), received.sequence(), 0));
        add(StreamMessage.Retry.class, retry -> file(retry.table(), retry.sequence(), retry.offset()));
        add(
                StreamMessage.StreamFinished.class,
                end -> (end.again() ? "resend " : "received ") + file(end.table(), end.sequence(), end.offset()));
        add(StreamMessage.Credit.class, credit -> Amounts.bytes(credit.bytes()));
        add(StreamMessage.SessionFailed.class, StreamMessage.SessionFailed::reason);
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

    private void addMembership() {
        add(Endpoint.class, endpoint -> endpoint(endpoint, endpoint.version(), List.of()));
        add(
                AnnouncedState.class,
                state -> endpoint(
                        state.endpoint(),
                        state.version(),
                        state.unreachable().stream()
                                .map(AnnouncedState.UnreachablePeer::peer)
                                .toList()));
        add(MembershipDigest.class, digest -> "of " + Amounts.bytes(digest.bytes()));
        add(DecodedGossip.class, this::gossip);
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
        return format(value).orElseGet(() -> {
            if (value instanceof Optional<?> optional) {
                return optional.map(this::value).orElse("");
            } else if (value instanceof Collection<?> items) {
                return abbreviations.list(items, ", ", this::value);
            } else if (value instanceof Map<?, ?> map) {
                return abbreviations.list(
                        map.entrySet(), ", ", entry -> value(entry.getKey()) + "=" + value(entry.getValue()));
            }
            return value instanceof Record whole ? "(" + components(whole) + ")" : value.toString();
        });
    }

    /** Lists the components as {@code name value}. A flag is its name if it is set, and an empty value is left out. */
    private String components(Record whole) {
        var parts = new ArrayList<String>();
        Components.of(whole).forEach((name, value) -> {
            String words =
                    name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT).replaceFirst("^is ", "");
            if (value instanceof Boolean isSet) {
                parts.add(isSet ? words : "");
            } else if (value instanceof TableId || value instanceof KeyspaceRanges) {
                parts.add(value(value));
            } else if (!(whole instanceof WireMessage && PLUMBING.contains(name))) {
                parts.add(labelled(words, value(value)));
            }
        });
        return join("; ", parts.toArray(String[]::new));
    }

    private String counted(List<?> items, String noun) {
        return join(" ", Amounts.count(items.size(), noun), value(items));
    }

    private Optional<String> format(Object value) {
        return formats.entrySet().stream()
                .filter(format -> format.getKey().isInstance(value))
                .findFirst()
                .map(format -> format.getValue().apply(value));
    }

    private <T> void add(Class<T> type, Function<T, String> format) {
        formats.put(type, value -> format.apply(type.cast(value)));
    }

    private static String labelled(String label, String text) {
        return text.isEmpty() ? "" : label + " " + text;
    }

    private static String join(String separator, String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }
}
