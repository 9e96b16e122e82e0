package io.ringsim.streaming.files;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import io.ringsim.streaming.files.FileTransfer.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers between two simulated actor systems, over Artery with its default settings. */
@Tag("agent")
class FileStreamingTest {
    private static final int MIB = 1 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Config CONFIG = ConfigFactory.parseString("""
            akka.actor.provider = remote
            akka.loglevel = ERROR
            ringsim.file-streaming { throughput = 1 MiB, window = 1 MiB }
            """).withFallback(ConfigFactory.load());

    private final Simulation simulation = Simulation.seeded(1);
    private final ActorSystem<Void> sender = simulation.start("app", Behaviors.empty(), CONFIG);
    private final ActorSystem<Void> receiver = simulation.start("app", Behaviors.empty(), CONFIG);
    private final MemoryFileSet source = new MemoryFileSet()
            .with("a/b/large", 3 * MIB + 1)
            .with("a/empty", 0)
            .with("dir/", 0)
            .with("one byte", 1)
            .with("whole chunks", MIB);
    private final MemoryFileSet target = new MemoryFileSet().with("old", 1);

    @BeforeEach
    void offer() {
        FileStreaming.get(sender).offer("models", source);
    }

    @AfterEach
    void close() {
        try (simulation) {
            assertThat(simulation.failures()).isEmpty();
        }
    }

    @Test
    void copiesASetAtTheThrottledRateAndReportsProgress() {
        var transfer = fetch();

        var states = simulation.await(transfer.progress().runWith(Sink.seq(), receiver), LIMIT);

        var last = assertCopied(transfer);
        assertThat(last).isEqualTo(new FileTransfer.Progress(Step.COMPLETED, 5, 5, 4 * MIB + 2, 4 * MIB + 2, 0, 0));
        assertThat(states)
                .extracting(FileTransfer.Progress::percent)
                .isSorted()
                .hasSizeGreaterThan(20)
                .endsWith(100);
        assertThat(simulation.now()).isBetween(Duration.ofMillis(3800), Duration.ofSeconds(7));
        assertThat(simulation.await(transfer.progress().runWith(Sink.seq(), receiver), LIMIT))
                .containsExactly(last);
    }

    @Test
    void copiesThroughADirectoryAndFromItself(@TempDir Path root) {
        var directory = FileSet.directory(root.resolve("models"));
        var files = FileStreaming.get(receiver);
        simulation.await(files.fetch("models", sender.address(), directory).result(), LIMIT);

        files.offer("my: copy", directory);

        assertCopied(files.fetch("my: copy", receiver.address(), target));
    }

    @Test
    void anEmptySetEmptiesTheTarget() {
        source.files.clear();

        assertThat(assertCopied(fetch()).percent()).isEqualTo(100);
    }

    @Test
    void aSlowTargetStopsTheSourceWithinTheWindow() {
        var transfer = fetchPartly();
        long written = transfer.latestProgress().bytes();
        target.writes = new CompletableFuture<>();

        simulation.runFor(Duration.ofSeconds(20));

        assertThat(source.bytesRead - written).isLessThan(MIB + MIB / 2);
        assertThat(target.files.keySet()).containsExactly("old");
        target.writes.complete(Done.done());
        assertCopied(transfer);
    }

    @Test
    void retriesAChunkThatIsCorruptedInTransit() {
        corruptAfter(2 * MIB + 50_000);

        assertThat(assertCopied(fetch()).retries()).isOne();
        assertThat(source.bytesRead).isBetween(5L * MIB, 6L * MIB);
    }

    @Test
    void retriesACorruptListingOfSeveralChunks() {
        for (int i = 0; i < 100; i++) {
            source.with("n".repeat(3000) + i, i);
        }
        corruptAfter(200_000);

        assertThat(assertCopied(fetch()).retries()).isOne();
    }

    @Test
    void failsWhenTheRetriesAreUsedUp() {
        FileStreaming.get(receiver).init(ConfigFactory.parseString("max-retries = 0"));
        corruptAfter(50_000);

        assertFails(fetch(), Reason.CORRUPT, "'a/b/large' arrived corrupt");
    }

    @Test
    void resumesAfterAPartitionAndRetriesWithinTheResumedFile() {
        var transfer = fetchPartly();

        simulation.network().partition(simulation.host(sender), simulation.host(receiver));
        simulation.runFor(Duration.ofSeconds(25));
        assertThat(transfer.latestProgress().step()).isEqualTo(Step.RESUMING);
        simulation.network().heal();
        assertThat(simulation.runUntil(() -> transfer.latestProgress().resumptions() == 1, LIMIT))
                .isTrue();
        corruptAfter(300_000);

        assertThat(assertCopied(transfer).retries()).isOne();
    }

    @Test
    void resumesFromARestartedMemberWithOnlyTheMissingBytes() {
        var transfer = fetchPartly();

        simulation.crash(sender);
        var restarted = FileStreaming.get(simulation.restart(sender));
        simulation.runFor(Duration.ofSeconds(30));
        var before = transfer.latestProgress();
        source.bytesRead = 0;
        restarted.offer("models", source);

        assertThat(assertCopied(transfer).resumptions()).isOne();
        assertThat(source.bytesRead).isEqualTo(before.totalBytes() - before.bytes());
    }

    @Test
    void doesNotResumeASetThatHasChanged() {
        var transfer = fetchPartly();

        simulation.await(FileStreaming.get(sender).stop(), LIMIT);
        FileStreaming.get(sender).offer("models", source.with("another", 1));

        assertFails(transfer, Reason.SOURCE_FAILED, "the source changed");
    }

    @Test
    void failsIfAFileShrinksWhileItIsRead() {
        var transfer = fetchPartly();

        source.with("a/b/large", 10);

        assertFails(transfer, Reason.SOURCE_FAILED, "reading 'a/b/large'");
    }

    @Test
    void rejectsAHostileName() {
        source.with("../escape", 1);

        assertFails(fetch(), Reason.SOURCE_FAILED, "invalid file name '../escape'");
    }

    @Test
    void distinguishesAnUnknownSetAStoppedExtensionAndAnUnreachableMember() {
        FileStreaming.get(sender).offer("other", source);
        assertThat(FileStreaming.get(sender).withdraw("models")).isTrue();
        assertFails(fetch(), Reason.UNKNOWN_SET, "it offers [other]");

        simulation.await(FileStreaming.get(sender).stop(), LIMIT);
        assertFails(fetch(), Reason.UNAVAILABLE, "FileStreaming.get");

        offer();
        var transfer = fetchPartly();
        simulation.crash(sender);
        assertFails(transfer, Reason.UNREACHABLE, sender.address().toString());
        assertFails(fetch(), Reason.UNREACHABLE, "check its address");
    }

    @Test
    void abortsATargetThatIsFullHangsOrCannotCommit() {
        var transfer = fetchPartly();
        target.writes = failedFuture(new IOException("No space left on device"));
        assertFails(transfer, Reason.TARGET_FAILED, "cannot write 'a/b/large' to the target: IOException: No space");

        target.writes = new CompletableFuture<>();
        assertFails(fetch(), Reason.TARGET_FAILED, "idle-timeout");

        target.writes.complete(Done.done());
        target.commits = failedFuture(new IOException("Read-only file system"));
        assertFails(fetch(), Reason.TARGET_FAILED, "cannot commit");
    }

    @Test
    void cancellationEndsBothSessionsUnlessTheCommitHasBegun() {
        var cancelled = fetchPartly();
        cancelled.cancel();
        assertFails(cancelled, Reason.CANCELLED, "cancelled");
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(sender.printTree() + receiver.printTree()).contains("sender").doesNotContain("session-", "fetch-");

        target.commits = new CompletableFuture<>();
        var committing = fetch();
        simulation.runFor(Duration.ofSeconds(10));
        committing.cancel();
        simulation.runFor(Duration.ofMinutes(2));
        target.commits.complete(Done.done());
        assertCopied(committing);
    }

    @Test
    void aRunningTransferKeepsItsTargetAndItsSettings() {
        var first = fetchPartly();

        assertThatThrownBy(fetch().result().toCompletableFuture()::join).hasMessageContaining("another transfer");
        assertThatThrownBy(() -> FileStreaming.get(receiver).init(ConfigFactory.parseString("throughput = 0")))
                .hasMessageContaining("in use");
        assertThatThrownBy(() -> FileStreaming.get(receiver).init(ConfigFactory.parseString("dispatcher {}")))
                .hasMessageContaining("cannot be overridden");
        FileStreaming.get(receiver).init(ConfigFactory.empty());

        assertCopied(first);
    }

    @Test
    void canBeStoppedAndStartedRepeatedlyAndLeavesNoActor() {
        for (int i = 0; i < 10; i++) {
            var transfer = fetchPartly();
            var stopped = FileStreaming.get(sender)
                    .stop()
                    .thenCombine(FileStreaming.get(receiver).stop(), (a, b) -> a);
            offer();
            simulation.await(stopped, LIMIT);
            assertFails(transfer, Reason.CANCELLED, "stopped");
        }
        assertCopied(fetch());

        for (var system : List.of(sender, receiver)) {
            assertThat(system.printTree()).contains("ringsim-");
            simulation.await(FileStreaming.get(system).stop(), LIMIT);
            simulation.runFor(Duration.ofSeconds(1));
            assertThat(system.printTree()).doesNotContain("ringsim-");
        }
    }

    @Test
    void coordinatedShutdownAbortsTheTarget() {
        var transfer = fetchPartly();

        receiver.terminate();
        simulation.runFor(Duration.ofSeconds(30));

        assertFails(transfer, Reason.CANCELLED, "stopped");
        assertThatThrownBy(this::fetch).hasMessageContaining("shutting down");
    }

    private FileTransfer fetch() {
        return FileStreaming.get(receiver).fetch("models", sender.address(), target);
    }

    private FileTransfer fetchPartly() {
        var transfer = fetch();
        assertThat(simulation.runUntil(() -> transfer.latestProgress().percent() >= 10, LIMIT))
                .isTrue();
        return transfer;
    }

    private void corruptAfter(long bytes) {
        simulation
                .network()
                .corrupt(simulation.host(receiver), receiver.address().getPort().orElseThrow(), bytes);
    }

    private FileTransfer.Progress assertCopied(FileTransfer transfer) {
        var last = simulation.await(transfer.result(), LIMIT);
        assertThat(target.summary()).isEqualTo(source.summary());
        return last;
    }

    private void assertFails(FileTransfer transfer, Reason reason, String text) {
        var result = transfer.result().toCompletableFuture();
        assertThat(simulation.runUntil(result::isDone, LIMIT)).isTrue();
        assertThatThrownBy(result::join)
                .cause()
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        FileStreamingException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
        assertThat(target.files.keySet()).containsExactly("old");
        assertThat(target.staged.keySet()).isEmpty();
        if (simulation.isRunning(receiver)) {
            assertThatThrownBy(() -> simulation.await(transfer.progress().run(receiver), LIMIT))
                    .hasStackTraceContaining(text);
        }
    }
}
