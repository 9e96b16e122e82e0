package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Mutation;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableDroppedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the effect of dropping a table on its files and on concurrent users. */
class TableDropTest extends TableWorld {
    @Test
    void aDroppedTableRejectsRequestsAndIsDeletedAfterItsLastReader() throws IOException {
        write(0, 20, 1);
        flush();
        write(20, 30, 2);
        write(ITEMS.id(), partition(1, 1));
        var selection = orders.select(List.of(RING));

        long freed = settled(then -> engine.tables().drop(ORDERS.id(), then));

        assertThat(freed).isPositive();
        assertThatThrownBy(() -> all(orders))
                .isInstanceOf(TableDroppedException.class)
                .hasMessage("table shop.orders was dropped or truncated");
        assertThatThrownBy(() -> engine.applyAndWait(Mutation.of(ORDERS.id(), partition(1, 3))))
                .isInstanceOf(TableDroppedException.class);
        assertThat(engine.tables().inKeyspace("shop")).containsExactly(engine.table(ITEMS.id()));
        assertThat(all(engine.table(ITEMS.id()))).hasSize(1);
        assertThat(disk.list("data/shop/orders")).contains("rs-1-big-Data.db");
        selection.close();
        assertOnlyTheManifestRemains();
    }

    private void assertOnlyTheManifestRemains() throws IOException {
        assertThat(files()).containsExactly("manifest");
        for (var name : disk.list("data/shop/orders")) {
            if (name.endsWith("/")) {
                assertThat(disk.list("data/shop/orders/" + name.substring(0, name.length() - 1)))
                        .isEmpty();
            }
        }
    }

    @Test
    void mutationsOfADroppedTableAreNotReplayed() throws IOException {
        write(0, 20, 1);
        flush();
        write(20, 30, 2);
        write(ITEMS.id(), partition(1, 1));
        settled(then -> engine.tables().drop(ORDERS.id(), then));
        world.forget();
        disk = disk.restart();

        var anew = open(disk);

        assertThat(all(anew.table(ORDERS.id()))).isEmpty();
        assertThat(all(anew.table(ITEMS.id()))).hasSize(1);
        engine = anew;
        write(ORDERS.id(), partition(1, 3));
        assertThat(all(anew.table(ORDERS.id()))).hasSize(1);
    }

    @Test
    void aCompactionThatRunsWhenItsTableIsDroppedLeavesNothing() throws IOException {
        for (int i = 0; i < 3; i++) {
            write(0, 20, i);
            flush();
        }
        var failed = new ArrayList<String>();
        engine.tables().compactAll(new Io.Outcome<Long>() {
            @Override
            public void succeeded(Long bytes) {}

            @Override
            public void failed(IOException reason) {
                failed.add(reason.getMessage());
            }
        });
        engine.tables().drop(ORDERS.id(), new Io.Outcome<Long>() {
            @Override
            public void succeeded(Long bytes) {}

            @Override
            public void failed(IOException reason) {
                throw new IllegalStateException(reason);
            }
        });
        world.settle();

        assertOnlyTheManifestRemains();
        assertThat(failed).allMatch(reason -> reason.equals("table shop.orders was dropped or truncated"));
    }
}
