package io.ringsim.junit;

import com.datastax.oss.driver.api.core.CqlSession;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A ring of CQL nodes in the test's JVM, into which a test can inject faults. The nodes run in an isolated class loader, keep their
 * data in memory, and listen on loopback addresses. They are named n1, n2 and so on.
 *
 * <pre>{@code
 * try (var ring = TestRing.ofNodes(3).start()) {
 *     ring.execute("CREATE TABLE carts (id int PRIMARY KEY, item text)");
 *     ring.node("n2").stop();
 *     ring.session().execute("INSERT INTO carts (id, item) VALUES (1, 'tea')");
 * }
 * }</pre>
 *
 * <p>With JUnit Jupiter, annotate a field with {@code @RegisterExtension}. The ring starts before the first test, injects
 * {@code CqlSession} parameters, and is {@linkplain #reset reset} after each test. Test classes can share a ring; their tests then
 * take turns, even under parallel execution. With any other framework, call {@link #start}, {@link #reset} and {@link #close}.
 *
 * <p>Configuration methods return a new ring, and throw {@link IllegalStateException} if this one is running. The other methods start
 * the ring if it has never run, and throw {@link IllegalStateException} after {@link #close}. This class is thread-safe.
 */
public sealed class TestRing implements AutoCloseable permits JupiterRing {
    private final RingDefinition definition;
    private @Nullable StartedTestRing startedRing;
    private boolean isClosed;

    TestRing(RingDefinition definition) {
        this.definition = definition;
    }

    static boolean isOnClassPath(String className) {
        try {
            Class.forName(className, /* initialize= */ false, TestRing.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /**
     * {@return a ring of the nodes n1, n2, ... in the datacenter {@code datacenter1}} The ring is not started yet.
     *
     * @throws IllegalArgumentException if {@code nodes} is less than 1
     */
    public static TestRing ofNodes(int nodes) {
        return ofDatacenter("datacenter1", nodes);
    }

    /**
     * {@return a ring with one named datacenter} The ring is not started yet.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code nodes} is less than 1
     */
    public static TestRing ofDatacenter(String name, int nodes) {
        return new TestRing(new RingDefinition()).datacenter(name, nodes);
    }

    private TestRing copyWith(Consumer<RingDefinition> change) {
        if (isRunning()) {
            throw new IllegalStateException("the ring is already running; configure it before its first use");
        }
        var newDefinition = definition.copy();
        change.accept(newDefinition);
        return isOnClassPath("org.junit.jupiter.api.extension.InvocationInterceptor")
                ? JupiterRing.create(newDefinition)
                : new TestRing(newDefinition);
    }

    private static int requirePositive(String name, int count) {
        if (count < 1) {
            throw new IllegalArgumentException(name + " (" + count + ") must be at least 1");
        }
        return count;
    }

    /**
     * {@return a copy with one more datacenter} The names of its nodes continue the numbering.
     *
     * @throws IllegalArgumentException if the name is blank or taken, or {@code nodes} is less than 1
     */
    public TestRing datacenter(String name, int nodes) {
        if (name.isBlank() || definition.datacenters.contains(name)) {
            throw new IllegalArgumentException("datacenters need distinct, non-blank names, not '" + name + "'");
        }
        var newNodes = Collections.nCopies(requirePositive("nodes", nodes), name);
        return copyWith(copy -> copy.datacenters =
                Stream.concat(copy.datacenters.stream(), newNodes.stream()).toList());
    }

    /**
     * {@return a copy with the racks {@code rack1}, {@code rack2} and so on} The nodes of each datacenter are assigned
     * to them round-robin.
     *
     * @param count the number of racks in each datacenter; 1 by default
     * @throws IllegalArgumentException if the count is less than 1
     */
    public TestRing racks(int count) {
        return copyWith(copy -> copy.racks = requirePositive("racks", count));
    }

    /**
     * {@return a copy with another number of tokens per node} The tokens are the same in every run.
     *
     * @param count Cassandra's {@code num_tokens}; 1 by default
     * @throws IllegalArgumentException if the count is less than 1
     */
    public TestRing numTokens(int count) {
        return copyWith(copy -> copy.vnodes = requirePositive("numTokens", count));
    }

    /**
     * {@return a copy with another default keyspace for scripts and sessions} The ring creates the keyspace, unless a script does.
     *
     * @param name the case-sensitive name; {@code test} by default
     */
    public TestRing keyspace(String name) {
        return copyWith(copy -> copy.keyspace = name);
    }

    /**
     * {@return a copy with another replication factor for the default keyspace} By default, all nodes are replicas.
     *
     * @param factor the number of replicas in each datacenter
     * @throws IllegalArgumentException if the factor is less than 1
     */
    public TestRing replicationFactor(int factor) {
        return copyWith(copy -> copy.replicas = OptionalInt.of(requirePositive("the replication factor", factor)));
    }

    /**
     * {@return a copy that also runs these scripts when it starts, as {@code cqlsh -f} does} Each script begins in the default
     * keyspace. {@code USE}, {@code CONSISTENCY} and {@code SOURCE} work; the first error fails the start.
     *
     * @param scripts class path resources or, failing that, paths of files, in UTF-8
     */
    public TestRing schema(String... scripts) {
        return copyWith(copy -> copy.scripts.addAll(List.of(scripts)));
    }

    /** {@return a copy that requires authentication, with one more superuser} Sessions log in as the first user. */
    public TestRing login(String user, String password) {
        return copyWith(copy -> copy.users.put(user, password));
    }

    /**
     * Starts the nodes and runs the scripts, unless the ring is running. Blocks until all nodes serve clients. The ring
     * then runs until {@link #close} or until the JVM exits; it does not keep the JVM alive. After {@code close}, this
     * method starts an empty ring on a new port.
     *
     * @throws IllegalArgumentException if a script is missing or fails; the message has its name and line
     * @throws java.io.UncheckedIOException if a node cannot listen
     */
    public TestRing start() {
        synchronized (this) {
            isClosed = false;
            startedRing();
        }
        return this;
    }

    /** Returns the running ring, and starts it on first use. */
    synchronized StartedTestRing startedRing() {
        if (isClosed) {
            throw new IllegalStateException(
                    "the ring is closed; call start() to run it again, or to keep it running after its test class");
        }
        if (startedRing == null) {
            startedRing = StartedTestRing.start(definition);
        }
        return startedRing;
    }

    /** Returns true if the ring has started and is not closed. Does not start the ring. */
    synchronized boolean isRunning() {
        return startedRing != null;
    }

    /**
     * Clears all injected faults: removes the {@linkplain TestStatements rules} and the recorded statements, heals the
     * partition, and resumes and restarts all nodes. Sets the clock back to the real time. Blocks until the nodes serve
     * clients. The data and the membership of the ring are unchanged. Does nothing unless the ring is running.
     *
     * @throws AssertionError if a rule never fired; the faults are cleared anyway
     */
    public void reset() {
        if (isRunning()) {
            startedRing().reset();
        }
    }

    /**
     * Closes the sessions, stops the nodes and discards their data. Blocks until the ports are free. May be called more than once.
     *
     * @throws AssertionError if a rule never fired; the ring is closed anyway
     */
    @Override
    public synchronized void close() {
        var ringToClose = startedRing;
        startedRing = null;
        isClosed = true;
        if (ringToClose != null) {
            ringToClose.close();
        }
    }

    /** {@return the CQL addresses of all nodes, running or not, in the order of their numbers} The list is unmodifiable. */
    public List<InetSocketAddress> contactPoints() {
        return startedRing().nodes.contactPoints();
    }

    /**
     * {@return the CQL addresses of a datacenter's nodes, in the order of their numbers} The list is unmodifiable.
     *
     * @throws IllegalArgumentException if the ring has no such datacenter
     */
    public List<InetSocketAddress> contactPoints(String datacenter) {
        return startedRing().nodes.contactPoints(datacenter);
    }

    /** {@return the CQL address of the first node as text, such as {@code 127.0.0.1:34567}} */
    public String contactPoint() {
        var first = contactPoints().get(0);
        return first.getAddress().getHostAddress() + ":" + first.getPort();
    }

    /** {@return the name of the first datacenter} Does not start the ring. */
    public String localDatacenter() {
        return definition.datacenters.get(0);
    }

    /** {@return the session for the first datacenter, which is also injected into tests} See {@link #session(String)}. */
    public CqlSession session() {
        return session(localDatacenter());
    }

    /**
     * Returns a session of the application's Java driver on the default keyspace. The first call connects, and blocks.
     *
     * @param datacenter the local datacenter of the session
     * @return the same thread-safe session on every call, unless the caller has closed it
     * @throws IllegalArgumentException if the ring has no such datacenter
     * @throws IllegalStateException if the class path lacks Java driver 4.6 or newer
     */
    public CqlSession session(String datacenter) {
        return startedRing().sessions().get(datacenter);
    }

    /**
     * Executes statements like a {@linkplain #schema script}, without a driver. Rules do not apply. Blocks until all have completed.
     *
     * @param cql statements, separated by semicolons
     * @throws IllegalArgumentException if a statement fails
     */
    public void execute(String cql) {
        startedRing().nodes.execute(cql, definition.keyspace);
    }

    /**
     * Removes all rows from the tables of all user keyspaces, including the rows of scripts. Blocks until all running nodes have done so.
     *
     * @param except the tables that keep their rows, such as {@code flyway_schema_history}, {@code shop.countries} or {@code shop.*}
     * @throws IllegalArgumentException if an element of {@code except} matches no table
     * @throws IllegalStateException if a node is paused, delayed or partitioned, or no majority is running
     */
    public void truncateAll(String... except) {
        startedRing().nodes.truncateAll(except);
    }

    /**
     * {@return a node of the ring}
     *
     * @param name the name of the node: {@code n1}, {@code n2} and so on
     * @throws IllegalArgumentException if the ring has no such node; the message lists the names
     */
    public TestNode node(String name) {
        return new TestNode(this, startedRing().nodes.nodeNumber(name));
    }

    /** {@return all nodes, running or not, in the order of their numbers} The list is unmodifiable. */
    public List<TestNode> nodes() {
        return nodesAt(contactPoints());
    }

    /**
     * {@return the nodes of a datacenter, in the order of their numbers} The list is unmodifiable.
     *
     * @throws IllegalArgumentException if the ring has no such datacenter
     */
    public List<TestNode> nodes(String datacenter) {
        return nodesAt(contactPoints(datacenter));
    }

    private List<TestNode> nodesAt(List<InetSocketAddress> addresses) {
        return startedRing().nodeNumbers(addresses).stream()
                .map(number -> new TestNode(this, number))
                .toList();
    }

    /**
     * Bootstraps another node. The first added node joins the datacenter of n1, the second that of n2, and so on. Blocks until
     * it has streamed its data and serves clients.
     *
     * @throws IllegalStateException if the bootstrap is rejected or fails, for example because a replica is down
     */
    public TestNode bootstrap() {
        return new TestNode(this, startedRing().addNode());
    }

    /**
     * Partitions the network between these nodes and all others, replacing any earlier partition. Blocks until each side has marked
     * the other DOWN. Clients reach both sides.
     *
     * @param side the names of nodes or of whole datacenters, such as {@code n1} or {@code dc2}
     * @throws IllegalArgumentException if a name is unknown, or either side would be empty
     */
    public void isolate(String... side) {
        var numbers = new TreeSet<Integer>();
        for (var name : side) {
            var nodes = definition.datacenters.contains(name) ? nodes(name) : List.of(node(name));
            nodes.forEach(node -> numbers.add(node.number));
        }
        if (numbers.isEmpty()) {
            throw new IllegalArgumentException("a partition needs nodes on both sides; name the nodes of one side");
        }
        startedRing().nodes.partition(numbers);
    }

    /** Ends the partition, if there is one. Blocks until all running nodes have marked each other UP. */
    public void heal() {
        startedRing().nodes.heal();
    }

    /**
     * Selects statements by their operation, keyspace and table, to inject errors into them or to inspect them. The way a client spells
     * or prepares a statement does not matter. A table without a keyspace matches in all user keyspaces.
     *
     * @param selector an operation, a table or both, such as {@code INSERT INTO orders}, {@code SELECT FROM shop.orders},
     *     {@code UPDATE}, {@code BATCH}, {@code orders}, {@code shop.*} or {@code *}
     * @throws IllegalArgumentException if the selector contains anything else, such as a WHERE clause
     */
    public TestStatements statements(String selector) {
        Engine.bridge().checkSelector(selector);
        return new TestStatements(this, selector, /* node= */ OptionalInt.empty(), /* times= */ OptionalInt.empty());
    }

    /** Discards the recorded statements, so that {@link TestStatements#asked} omits those that set up the test. */
    public void clearAsked() {
        Engine.bridge().clearRecorded(startedRing().handle);
    }

    /**
     * Moves the clock of all nodes forward, for TTLs, {@code gc_grace_seconds} and {@code now()}. Timeouts and the application's clock
     * are not affected. The clock keeps running. {@link #reset} sets it back, and so does the end of a test.
     *
     * @throws IllegalArgumentException if the time is negative, or the clock would reach the year 2038
     */
    public void advanceClock(Duration time) {
        startedRing().nodes.advanceClock(time);
    }

    /** {@return the time on the nodes' clock} */
    public Instant now() {
        return startedRing().nodes.now();
    }

    /** Flushes the memtables of all running nodes, so that their writes survive a crash. Blocks until the flushes complete. */
    public void flush() {
        startedRing().nodes.flush();
    }

    /**
     * Repairs the ring, and then flushes and compacts all running nodes, which purges tombstones older than
     * {@code gc_grace_seconds}. Blocks until done. While a node is down, partitioned, paused or slow, the repair may not
     * run, and tombstones are then kept.
     */
    public void compact() {
        startedRing().nodes.compact();
    }
}
