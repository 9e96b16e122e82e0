package io.ringsim.server;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.host.RingHost;
import io.ringsim.host.config.HostConfig;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * A host that runs in a separate process and takes commands on standard input:
 * <ul>
 *   <li>{@code write}: writes continuously through its nodes at QUORUM, and records acknowledged writes in a file.
 *   <li>{@code pause}: pauses the writes.
 *   <li>{@code load FILE}: writes a row for each key in the file at ALL, and repeats the writes that fail.
 *   <li>{@code verify FILE}: reads every write in the file at QUORUM, and prints how many were found out of how many.
 *   <li>{@code read SECONDS}: reads at QUORUM for that time, without retries, and prints the outcomes of failed reads.
 *   <li>{@code actors}: lists the actors of its nodes.
 *   <li>{@code stop}: stops the host.
 * </ul>
 *
 * <p>On exit it prints {@code stopped} or {@code downed}. Its exit code is that of {@code ringsim node}.
 */
final class HostUnderLoad {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int CLIENTS = 16;
    private static final int LEVEL = 4;
    /** The pause between two writes, which keeps their number small enough to read all of them at the end. */
    private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();

    private static final TableId ORDERS = new TableId("shop", "orders");

    private final HostProcess process;
    private final HostConfig config;
    private volatile boolean paused;
    private long written;

    private HostUnderLoad(HostProcess process, HostConfig config) {
        this.process = process;
        this.config = config;
    }

    /** Takes three arguments: the configuration file, the file for acknowledged writes, and the key prefix. */
    public static void main(String[] arguments) throws Exception {
        var config = HostConfig.read(Path.of(arguments[0]));
        var process = HostProcess.start(config, () -> {});
        var host = new HostUnderLoad(process, config);
        var writer = new Thread(() -> host.write(Path.of(arguments[1]), arguments[2]), "writer");
        var listener = new Thread(() -> host.listen(writer), "listener");
        writer.setDaemon(true);
        listener.setDaemon(true);
        listener.start();
        boolean isDowned = process.awaitTermination() != HostProcess.TerminationReason.STOPPED;
        System.out.println(isDowned ? "downed" : "stopped");
        System.exit(isDowned ? 3 : 0);
    }

    private void listen(Thread writer) {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (var line = input.readLine(); line != null && !line.equals("stop"); line = input.readLine()) {
                System.out.println(answer(line, writer));
            }
            paused = true;
            process.stop();
        } catch (Exception failed) {
            failed.printStackTrace();
            System.exit(70);
        }
    }

    private String answer(String line, Thread writer) throws Exception {
        if (line.equals("write")) {
            writer.start();
            return "writing";
        } else if (line.equals("pause")) {
            paused = true;
            writer.join();
            return "paused " + written;
        } else if (line.equals("actors")) {
            return actors();
        } else if (line.startsWith("load ")) {
            return load(Path.of(line.substring("load ".length())));
        } else if (line.startsWith("read ")) {
            return read(Duration.ofSeconds(Long.parseLong(line.substring("read ".length()))));
        }
        return verify(Path.of(line.substring("verify ".length())));
    }

    /**
     * Returns the paths of the host's descendant actors, parsed from Akka's tree output: one line per actor, indented
     * by four per level.
     */
    private String actors() {
        var classic = (ExtendedActorSystem) Adapter.toClassic(process.system());
        var path = new ArrayList<String>();
        var found = new ArrayList<String>();
        for (var line : classic.printTree().lines().toList()) {
            int arrow = line.indexOf("-> ");
            int level = arrow / LEVEL;
            path.subList(Math.min(level, path.size()), path.size()).clear();
            path.add(line.substring(arrow + "-> ".length()).split(" ", 2)[0]);
            if (level > 1 && path.get(1).equals("user")) {
                found.add(String.join("/", path.subList(2, path.size())));
            }
        }
        return String.join(" ", found);
    }

    private void write(Path acknowledged, String keyPrefix) {
        for (int i = 0; !paused; i++) {
            LockSupport.parkNanos(PAUSE_NANOS);
            var name = keyPrefix + "-" + i;
            var node = node(i);
            if (node.isPresent() && written(node.get(), name, ConsistencyLevel.QUORUM)) {
                try {
                    Files.writeString(acknowledged, name + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                } catch (IOException failed) {
                    throw new IllegalStateException(failed);
                }
                written++;
            }
        }
    }

    private String load(Path keys) throws IOException {
        var names = Files.readAllLines(keys);
        var node = node(0).orElseThrow();
        try (var writers = Executors.newFixedThreadPool(CLIENTS)) {
            names.stream()
                    .map(name -> CompletableFuture.runAsync(
                            () -> Wait.until("a write succeeds", () -> written(node, name, ConsistencyLevel.ALL)),
                            writers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return "loaded " + names.size();
    }

    private Optional<ActorRef<Node.Command>> node(int number) {
        var names = List.copyOf(config.settings().nodes().keySet());
        for (int i = 0; i < names.size(); i++) {
            var found = find(names.get((number + i) % names.size()));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<ActorRef<Node.Command>> find(NodeId node) {
        try {
            return AskPattern.<RingHost.Command, RingHost.Found>ask(
                            process.host().ref(),
                            replyTo -> new RingHost.FindNode(node, replyTo),
                            TIMEOUT,
                            process.system().scheduler())
                    .toCompletableFuture()
                    .join()
                    .node();
        } catch (CompletionException stopping) {
            return Optional.empty();
        }
    }

    private boolean written(ActorRef<Node.Command> node, String name, ConsistencyLevel level) {
        var row = Row.of(Bytes.utf8("r"), Cell.live(Bytes.utf8("v"), 1, Bytes.utf8("value of " + name)));
        var mutation = Mutation.of(ORDERS, Partition.of(key(name), row));
        try {
            return AskPattern.<Node.Command, WriteOutcome>ask(
                                    node,
                                    replyTo -> new ClientCommand.Write(mutation, level, replyTo),
                                    TIMEOUT,
                                    process.system().scheduler())
                            .toCompletableFuture()
                            .join()
                    instanceof WriteOutcome.Written;
        } catch (CompletionException unanswered) {
            return false;
        }
    }

    private String verify(Path acknowledged) throws Exception {
        var names = Files.readAllLines(acknowledged);
        var checks = new ArrayList<Callable<Boolean>>();
        for (int i = 0; i < names.size(); i++) {
            int number = i;
            checks.add(() -> isThere(names.get(number), number));
        }
        var readers = Executors.newFixedThreadPool(CLIENTS);
        var missing = new ArrayList<String>();
        var found = readers.invokeAll(checks);
        for (int i = 0; i < names.size(); i++) {
            if (!found.get(i).get()) {
                missing.add(names.get(i));
            }
        }
        readers.shutdown();
        return "verified " + (names.size() - missing.size()) + " of " + names.size()
                + (missing.isEmpty() ? "" : ", missing " + missing);
    }

    /** Repeats the read until it has a result, because a read that fails proves nothing. */
    private boolean isThere(String name, int number) {
        var isThere = new AtomicBoolean();
        Wait.until("a read of " + name + " succeeds", () -> {
            var outcome = read(name, number).join();
            if (outcome instanceof ReadOutcome.Found rows) {
                isThere.set(rows.partition().rowCount() == 1
                        && rows.partition().row(0).cell(0).value().toUtf8().equals("value of " + name));
                return true;
            }
            System.err.println(name + ": " + outcome);
            return false;
        });
        return isThere.get();
    }

    private String read(Duration time) {
        var reads = new ArrayList<CompletableFuture<ReadOutcome>>();
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; ) {
            reads.add(read("key-" + reads.size(), reads.size()));
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return "failed "
                + reads.stream()
                        .map(CompletableFuture::join)
                        .filter(outcome -> !(outcome instanceof ReadOutcome.Found))
                        .toList();
    }

    private CompletableFuture<ReadOutcome> read(String name, int number) {
        return AskPattern.<Node.Command, ReadOutcome>ask(
                        node(number).orElseThrow(),
                        replyTo -> new ClientCommand.Read(
                                PartitionQuery.all(ORDERS, key(name)), ConsistencyLevel.QUORUM, replyTo),
                        TIMEOUT,
                        process.system().scheduler())
                .toCompletableFuture();
    }

    private static Key key(String name) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8(name));
    }
}
