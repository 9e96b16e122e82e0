package io.ringsim.ring;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The state of one node as disseminated by the membership protocol, like Cassandra's {@code EndpointState}. Immutable.
 *
 * @param generation a number that increases each time the node starts
 * @param version a number that increases with each change within a generation
 * @param tokens the tokens of the node; for a {@link Status#MOVING} node, its current tokens
 * @param movingTo the target token of a {@link Status#MOVING} node; otherwise empty
 * @param replaces the dead member that a {@link Status#BOOT_REPLACE} node replaces; otherwise empty
 * @param remover the node that is removing a {@link Status#REMOVING} node; otherwise empty
 * @param schema the schema version of the node, followed by {@code @epoch/hash} unless its metadata epoch is 0
 * @param load the size of the live data that the node reports, in bytes
 */
@API(status = API.Status.INTERNAL)
public record Endpoint(
        NodeId node,
        Location location,
        int generation,
        int version,
        Status status,
        List<Token> tokens,
        List<Token> movingTo,
        List<NodeId> replaces,
        List<NodeId> remover,
        String schema,
        long load) {
    /**
     * The lowest version of a state that another node announces, so that it supersedes the node's own versions in the
     * same generation.
     */
    private static final int MIN_REMOVAL_VERSION = 1 << 30;

    private static final char EPOCH_MARK = '@';
    private static final char HASH_MARK = '/';

    /**
     * Validates the state and copies the lists.
     *
     * @throws IllegalArgumentException if {@code replaces} or {@code remover} does not match the status, or the node
     *     replaces itself
     */
    public Endpoint {
        tokens = List.copyOf(tokens);
        movingTo = List.copyOf(movingTo);
        replaces = List.copyOf(replaces);
        remover = List.copyOf(remover);
        if (remover.size() != (status == Status.REMOVING ? 1 : 0)) {
            throw new IllegalArgumentException(node + " has status " + status + " and remover " + remover
                    + "; REMOVING requires exactly one remover, and other statuses allow none");
        }
        if (replaces.size() != (status == Status.BOOT_REPLACE ? 1 : 0)) {
            throw new IllegalArgumentException(node + " has status " + status + " and replaces " + replaces
                    + "; BOOT_REPLACE requires exactly one replaced node, and other statuses allow none");
        }
        if (replaces.contains(node)) {
            throw new IllegalArgumentException(
                    node + " cannot replace itself; the replacement must have a different name");
        }
    }

    /**
     * Creates the state of a node that is not being removed.
     *
     * @param generation a number that increases each time the node starts
     * @param version a number that increases with each change within a generation
     * @param tokens the tokens of the node; for a {@link Status#MOVING} node, its current tokens
     * @param movingTo the target token of a {@link Status#MOVING} node; otherwise empty
     * @param replaces the dead member that a {@link Status#BOOT_REPLACE} node replaces; otherwise empty
     * @param schema the schema version of the node, followed by {@code @epoch/hash} unless its metadata epoch is 0
     * @param load the size of the live data that the node reports, in bytes
     */
    public Endpoint(
            NodeId node,
            Location location,
            int generation,
            int version,
            Status status,
            List<Token> tokens,
            List<Token> movingTo,
            List<NodeId> replaces,
            String schema,
            long load) {
        this(node, location, generation, version, status, tokens, movingTo, replaces, List.of(), schema, load);
    }

    /**
     * Creates the state of a node that is neither being removed nor replacing another node.
     *
     * @param generation a number that increases each time the node starts
     * @param version a number that increases with each change within a generation
     * @param tokens the tokens of the node; for a {@link Status#MOVING} node, its current tokens
     * @param movingTo the target token of a {@link Status#MOVING} node; otherwise empty
     * @param schema the schema version of the node, followed by {@code @epoch/hash} unless its metadata epoch is 0
     * @param load the size of the live data that the node reports, in bytes
     */
    public Endpoint(
            NodeId node,
            Location location,
            int generation,
            int version,
            Status status,
            List<Token> tokens,
            List<Token> movingTo,
            String schema,
            long load) {
        this(node, location, generation, version, status, tokens, movingTo, List.of(), schema, load);
    }

    /**
     * {@return a copy with a new status and tokens, and with no replaced node or remover}
     *
     * @param laterVersion the version of the new state
     * @param newStatus the new status; not BOOT_REPLACE or REMOVING
     * @param newMovingTo the target token if the status is MOVING; otherwise empty
     */
    public Endpoint withStatus(int laterVersion, Status newStatus, List<Token> newTokens, List<Token> newMovingTo) {
        return new Endpoint(node, location, generation, laterVersion, newStatus, newTokens, newMovingTo, schema, load);
    }

    /**
     * {@return a copy with status {@link Status#BOOT_REPLACE}}
     *
     * @param laterVersion the version of the new state
     */
    public Endpoint asReplacementOf(int laterVersion, NodeId replaced, List<Token> replacedTokens) {
        return new Endpoint(
                node,
                location,
                generation,
                laterVersion,
                Status.BOOT_REPLACE,
                replacedTokens,
                List.of(),
                List.of(replaced),
                schema,
                load);
    }

    /**
     * {@return a copy with a new load}
     *
     * @param laterVersion the version of the new state
     * @param newLoad the size of the node's live data, in bytes
     */
    public Endpoint withLoad(int laterVersion, long newLoad) {
        return new Endpoint(
                node, location, generation, laterVersion, status, tokens, movingTo, replaces, remover, schema, newLoad);
    }

    /**
     * {@return a copy with a new schema version}
     *
     * @param laterVersion the version of the new state
     */
    public Endpoint withSchema(int laterVersion, String newSchema) {
        return new Endpoint(
                node, location, generation, laterVersion, status, tokens, movingTo, replaces, remover, newSchema, load);
    }

    /** {@return a copy in a higher generation} */
    public Endpoint withGeneration(int newGeneration) {
        return new Endpoint(
                node, location, newGeneration, version, status, tokens, movingTo, replaces, remover, schema, load);
    }

    /**
     * {@return the state that a peer announces when it removes this dead node}
     *
     * @param newGeneration a generation that the node itself has not used yet
     * @param removalStatus REMOVING or REMOVED
     */
    public Endpoint removedBy(int newGeneration, Status removalStatus, NodeId removingNode) {
        // Concurrent removers must announce different versions.
        int removalVersion = MIN_REMOVAL_VERSION | (removingNode.value().hashCode() & (MIN_REMOVAL_VERSION - 1));
        return new Endpoint(
                node,
                location,
                newGeneration,
                removalVersion,
                removalStatus,
                tokens,
                List.of(),
                List.of(),
                removalStatus == Status.REMOVING ? List.of(removingNode) : List.of(),
                schema,
                load);
    }

    /**
     * {@return whether this state has a higher generation, or the same generation and a higher version}
     *
     * @param other another state of the same node
     */
    public boolean isNewerThan(Endpoint other) {
        return generation != other.generation ? generation > other.generation : version > other.version;
    }

    /**
     * {@return the value of {@link #schema()} that a node announces}
     *
     * @param metadataEpoch the newest entry of the metadata log that the node serves
     * @param metadataHash the hash of that entry
     */
    public static String encodeSchema(String schemaVersion, long metadataEpoch, long metadataHash) {
        return metadataEpoch > 0
                ? schemaVersion + EPOCH_MARK + metadataEpoch + HASH_MARK + Long.toHexString(metadataHash)
                : schemaVersion;
    }

    /** {@return the version of the node's schema} */
    public String schemaVersion() {
        int mark = schema.indexOf(EPOCH_MARK);
        return mark < 0 ? schema : schema.substring(0, mark);
    }

    /** {@return the newest entry of the metadata log that the node serves; 0 until the first change} */
    public long metadataEpoch() {
        int mark = schema.indexOf(EPOCH_MARK);
        return mark < 0 ? 0 : Long.parseLong(schema, mark + 1, schema.lastIndexOf(HASH_MARK), 10);
    }

    /** {@return the hash of the entry at {@link #metadataEpoch()}; 0 until the first change} */
    public long metadataHash() {
        return schema.indexOf(EPOCH_MARK) < 0
                ? 0
                : Long.parseUnsignedLong(schema, schema.lastIndexOf(HASH_MARK) + 1, schema.length(), 16);
    }
}
