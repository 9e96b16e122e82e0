package io.ringsim.storage;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Probes;
import io.ringsim.schema.Schema;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskTime;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.ExecutorIo;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a store that holds real rows. It implements {@link LocalStore}, {@link StreamStore} and
 * {@link Maintenance} on a {@link StorageEngine}.
 *
 * <p>The actor opens the engine asynchronously and stashes messages until then. Reads and writes run concurrently on
 * the blocking dispatcher and reply from there. In a simulation, that dispatcher is the single simulation thread, and
 * disk operations take virtual time.
 *
 * <p>A stopping store starts no more tasks, and waits for the running ones. It then aborts compactions, deletes
 * incoming files, closes the engine and releases the lock. The next store that opens the directory, even in the same
 * process, is therefore the only writer.
 */
public final class Storage {
    /** The stash capacity while the store opens. An overflow means that a sender does not wait for replies. */
    private static final int STASH_CAPACITY = 100_000;

    /**
     * The dependencies and settings of a store.
     *
     * @param diskTime the simulated duration of disk operations; always 0 for a real disk
     * @param cql returns the statements that create a schema, which are stored with each snapshot
     * @param opened called with the engine once it is open
     * @param schema the tables of a node that has not stored a schema yet
     * @param writing the options for writing SSTables
     */
    public record Setup(
            Disk disk,
            DiskTime diskTime,
            Partitioner partitioner,
            List<TableMetadata> schema,
            EngineSettings settings,
            SSTableWriter.Options writing,
            Function<Schema, String> cql,
            Consumer<StorageEngine> opened) {
        public Setup {
            schema = List.copyOf(schema);
        }
    }

    private record Opened(StorageEngine engine, NodeRecord record, KeptDirectory kept)
            implements LocalStore.Extension {}

    private record OpenFailed(IOException reason) implements LocalStore.Extension {}

    /** Passes the engine from the thread that opened it to the actor, which may have stopped in the meantime. */
    private static final class EngineHandoff {
        private @Nullable StorageEngine offeredEngine;
        private boolean isActorStopped;

        /**
         * Offers the engine to the actor. Returns false if the actor has stopped; the caller must then close the
         * engine.
         */
        synchronized boolean offer(StorageEngine opened) {
            offeredEngine = isActorStopped ? null : opened;
            return !isActorStopped;
        }

        /** Records that the actor has stopped, and returns the engine if one was offered. */
        synchronized Optional<StorageEngine> markActorStopped() {
            isActorStopped = true;
            return Optional.ofNullable(offeredEngine);
        }
    }

    private final ActorContext<LocalStore.Command> context;
    private final Setup setup;
    private final EngineHandoff handoff = new EngineHandoff();
    private final Executor executor;
    private final ExecutorIo io;
    private final NodeRecordFile recordFile;
    private final StoreStartup startup;

    private Storage(ActorContext<LocalStore.Command> context, Setup setup, StartupLog log) {
        this.context = context;
        this.setup = setup;
        var system = context.getSystem();
        var blocking = system.dispatchers().lookup(BlockingIo.DISPATCHER);
        var self = context.getSelf();
        this.executor = task -> blocking.execute(Probes.ownedBy(self, task));
        this.io = createIo();
        this.startup = new StoreStartup(log, Clock.of(system), setup.diskTime());
        this.recordFile = new NodeRecordFile(setup.disk(), setup.partitioner());
    }

    private ExecutorIo createIo() {
        var system = context.getSystem();
        var self = context.getSelf();
        return new ExecutorIo(
                executor,
                (delay, task) ->
                        system.scheduler().scheduleOnce(delay, Probes.ownedBy(self, task), system.executionContext()),
                setup.diskTime()::takeNanos);
    }

    /**
     * Returns the behavior of a store that opens the data on its disk. The actor fails with {@link StoreNotOpenedException} if
     * the data cannot be opened.
     */
    public static Behavior<LocalStore.Command> create(Setup setup) {
        return create(setup, StartupLog.discarding());
    }

    /** Returns the behavior of a node's store, which reports its start-up steps. */
    public static Behavior<LocalStore.Command> create(Setup setup, StartupLog log) {
        return Behaviors.setup(context ->
                Behaviors.withStash(STASH_CAPACITY, stash -> new Storage(context, setup, log).opening(stash)));
    }

    /** Opens the engine, and stashes all commands until it is open. */
    private Behavior<LocalStore.Command> opening(StashBuffer<LocalStore.Command> stash) {
        // Use a separate ExecutorIo, because the engine's may be shut down while this task runs.
        createIo()
                .run(
                        Io.TaskQueue.LOG,
                        this::open,
                        DiskOutcomes.pipeToSelf(context.getSelf(), opened -> opened, OpenFailed::new));
        return Behaviors.receive(LocalStore.Command.class)
                .onMessage(Opened.class, opened -> onOpened(opened, stash))
                .onMessage(OpenFailed.class, failure -> {
                    throw new StoreNotOpenedException(failure.reason());
                })
                .onAnyMessage(command -> {
                    stash.stash(command);
                    return Behaviors.same();
                })
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    private Behavior<LocalStore.Command> onOpened(Opened opened, StashBuffer<LocalStore.Command> stash) {
        startup.onStoreOpened(opened.engine().replayReport());
        setup.opened().accept(opened.engine());

        var store = new OpenStore(
                context, setup, opened.engine(), io, executor, recordFile, opened.record(), opened.kept());
        return stash.unstashAll(store.behavior());
    }

    private Behavior<LocalStore.Command> onStop() {
        handoff.markActorStopped().ifPresent(engine -> DiskOutcomes.close(engine, context.getLog()));
        return Behaviors.same();
    }

    /**
     * Returns the tables with which to open a disk: those of the stored schema, and the local system tables that exist.
     * Commit log replay discards the writes to any other table.
     *
     * @param configured the tables of a node that has not stored a schema yet
     */
    public static List<TableMetadata> tables(Disk disk, NodeRecord record, List<TableMetadata> configured)
            throws IOException {
        var tables =
                new ArrayList<>(record.metadata().schema().map(Schema::metadata).orElse(configured));
        var listed = Inventory.read(disk);
        for (var systemTable : LocalStore.SYSTEM_TABLES) {
            var path = TableDirectories.pathOf(systemTable.id());
            if (listed.containsKey(path) || !disk.list(path).isEmpty()) {
                tables.add(systemTable);
            }
        }
        return tables;
    }

    /**
     * Reads the node record, opens the engine, which replays the commit log, and deletes the directories of obsolete
     * tables. Runs as a disk task, outside the actor.
     */
    private Opened open() throws IOException {
        var record = recordFile.read();
        var engine = StorageEngine.open(
                setup.disk(),
                io,
                Clock.of(context.getSystem()),
                setup.partitioner(),
                tables(setup.disk(), record, setup.schema()),
                setup.settings(),
                setup.writing(),
                tables -> {
                    record.metadata().committed().ifPresent(tables::setReplication); // before the replay can compact
                    tables.salvage().start(tables.all());
                    startup.onTablesOpened(tables);
                });
        var schema = record.metadata().schema();
        if (schema.isPresent()) {
            TableDirectories.deleteObsolete(setup.disk(), schema.get()::isObsolete);
        }
        var kept = setup.settings().keepsStreamedFiles()
                ? KeptDirectory.open(setup.disk())
                : KeptDirectory.unused(setup.disk());
        if (!handoff.offer(engine)) {
            engine.close();
            throw new IOException("the store was stopped while it was opening");
        }
        startup.onTaskEnded();
        return new Opened(engine, record, kept);
    }
}
