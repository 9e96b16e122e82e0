package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableVerifier;
import io.ringsim.storage.table.IndexDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A damaged index SSTable is rebuilt from its base SSTable, and the rebuild is logged. */
class IndexRebuildTest extends TableWorld {
    private static final String TABLE = "data/shop/orders";
    private static final String AT_STARTUP = "rebuilding index shop.orders.by_c for 1 of 1 SSTables";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.ringsim.storage.table.SecondaryIndex");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private String directory = "";
    private SSTableId id = new SSTableId(1);

    @BeforeEach
    void writeAnIndex() throws IOException {
        write(0, 5, 1);
        flush();
        directory = IndexDirectories.findAll(TABLE, disk.list(TABLE)).get(0);
        id = SSTableFiles.list(disk, directory).get(0);
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopLogging() {
        logger.detachAppender(log);
    }

    @Test
    void anIntactIndexIsNotRebuilt() throws IOException {
        restart();

        assertThat(messages()).isEmpty();
    }

    @Test
    void aRestartRebuildsADeletedIndexDirectory() throws IOException {
        for (var file : disk.list(directory)) {
            disk.delete(directory + "/" + file);
        }
        disk.syncDirectory(directory);
        disk.delete(directory);
        disk.syncDirectory(TABLE);

        restart();

        assertRebuilt(AT_STARTUP);
    }

    @ParameterizedTest
    @EnumSource(Component.class)
    void aRestartRebuildsAnSSTableThatLacksAFile(Component component) throws IOException {
        disk.delete(directory + "/" + id.fileName(component));
        disk.syncDirectory(directory);
        assertThat(SSTableFiles.list(disk, directory).isEmpty()
                        || !SSTableVerifier.verify(disk, directory, id).isEmpty())
                .isTrue();

        restart();

        assertRebuilt(AT_STARTUP);
    }

    @Test
    void aRestartRebuildsAnSSTableThatDoesNotOpen() throws IOException {
        flip(Component.STATISTICS);

        restart();

        assertRebuilt(AT_STARTUP);
    }

    @Test
    void aQueryRebuildsAnSSTableWithACorruptChunk() throws IOException {
        flip(Component.DATA);
        restart();

        assertThat(indexed("v1")).hasSize(5);
        world.settle();

        assertRebuilt("rebuilding a corrupt file of index shop.orders.by_c");
    }

    private void flip(Component component) throws IOException {
        try (var file = disk.open(directory + "/" + id.fileName(component))) {
            var one = ByteBuffer.allocate(1);
            file.readFully(one, 20);
            file.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 1)}), 20);
            file.force(true);
        }
    }

    private void restart() throws IOException {
        engine.close();
        engine = open(disk);
        world.settle();
    }

    private List<String> messages() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void assertRebuilt(String logged) throws IOException {
        assertThat(messages())
                .anyMatch(message -> message.startsWith(logged))
                .noneMatch(message -> message.contains("table's directory"));
        assertThat(SSTableVerifier.verify(disk, directory, id)).isEmpty();
        assertThat(indexed("v1")).hasSize(5);
    }
}
