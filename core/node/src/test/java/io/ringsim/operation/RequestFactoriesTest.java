package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ringsim.operation.RepairOptions.Parallelism;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The factories of the requests, and the methods that set their optional parts. */
class RequestFactoriesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Location HERE = new Location("dc1", "r1");
    private static final Token START = new Token.LongToken(5);
    private static final Token END = new Token.LongToken(9);
    private static final TokenRange RANGE = new TokenRange(START, END);
    private static final Optional<String> ANY = Optional.empty();
    private static final Optional<String> SHOP = Optional.of("shop");

    @Test
    void aFactoryLeavesOutEveryOptionalPart() {
        var all = new SnapshotScope("monday", ANY, ANY);

        assertThat(Alter.of("n1", 4)).isEqualTo(new Alter(N1, ANY, 4, ANY));
        assertThat(Assassinate.of("n1")).isEqualTo(new Assassinate(N1));
        assertThat(Bootstrap.of("n1", HERE, List.of(END))).isEqualTo(new Bootstrap(N1, HERE, List.of(END)));
        assertThat(Cleanup.of("n1")).isEqualTo(new Cleanup(N1));
        assertThat(ClearSnapshot.of("n1", "monday")).isEqualTo(new ClearSnapshot(N1, all));
        assertThat(Decommission.of("n1")).isEqualTo(new Decommission(N1, false));
        assertThat(Drain.of("n1")).isEqualTo(new Drain(N1));
        assertThat(FlushMemtables.of("n1")).isEqualTo(new FlushMemtables(N1));
        assertThat(Join.of("n1", HERE, List.of(END))).isEqualTo(new Join(N1, HERE, List.of(END)));
        assertThat(LoadSnapshot.of("n1", "monday")).isEqualTo(new LoadSnapshot(N1, all, Optional.empty()));
        assertThat(Move.of("n1", END)).isEqualTo(new Move(N1, END));
        assertThat(Rebuild.of("n1")).isEqualTo(new Rebuild(N1, ANY, ANY));
        assertThat(RemoveNode.of("n1")).isEqualTo(new RemoveNode(N1));
        assertThat(Repair.of("n1")).isEqualTo(new Repair(N1, RepairOptions.ALL));
        assertThat(Replace.of("n1", "n2", HERE)).isEqualTo(new Replace(N1, N2, HERE));
        assertThat(StreamRanges.of("n1", "n2", "shop"))
                .isEqualTo(new StreamRanges(N1, N2, "shop", List.of(), List.of()));
        assertThat(TakeSnapshot.of("n1", "monday")).isEqualTo(new TakeSnapshot(N1, all, Duration.ZERO));
        assertThat(UnsafeRecover.of("n1")).isEqualTo(new UnsafeRecover(N1, false));
    }

    @Test
    void aNumberOfTokensIsAllocatedForThreeReplicas() {
        var choice = Optional.of(new TokenChoice(16, 3));

        assertThat(Bootstrap.of("n1", HERE, 16)).isEqualTo(new Bootstrap(N1, HERE, List.of(), choice));
        assertThat(Join.of("n1", HERE, 16)).isEqualTo(new Join(N1, HERE, List.of(), choice));
    }

    @Test
    void optionalPartsAreSetInAnyOrder() {
        assertThat(Decommission.of("n1").withForce()).isEqualTo(new Decommission(N1, true));
        assertThat(UnsafeRecover.of("n1").withForce()).isEqualTo(new UnsafeRecover(N1, true));
        assertThat(new Alter(N1, SHOP, 4, Optional.of("dc2")))
                .isEqualTo(Alter.of("n1", 4).withKeyspace("shop").withDatacenter("dc2"))
                .isEqualTo(Alter.of("n1", 4).withDatacenter("dc2").withKeyspace("shop"));
        assertThat(new Rebuild(N1, Optional.of("dc2"), SHOP))
                .isEqualTo(Rebuild.of("n1").from("dc2").withKeyspace("shop"))
                .isEqualTo(Rebuild.of("n1").withKeyspace("shop").from("dc2"));
        var stream = StreamRanges.of("n1", "n2", "shop");
        assertThat(new StreamRanges(N1, N2, "shop", List.of("orders"), List.of(RANGE)))
                .isEqualTo(stream.withTables("orders").withRanges(List.of(RANGE)))
                .isEqualTo(stream.withRanges(List.of(RANGE)).withTables("orders"));
    }

    @Test
    void thePartsOfASnapshotAreSetInAnyOrder() {
        var orders = new SnapshotScope("monday", SHOP, Optional.of("orders"));
        var ttl = Duration.ofDays(7);
        var backup = Path.of("backup");
        var take = TakeSnapshot.of("n1", "monday");
        var load = LoadSnapshot.of("n1", "monday");

        assertThat(new TakeSnapshot(N1, orders, ttl))
                .isEqualTo(take.withKeyspace("shop").withTable("orders").withTtl(ttl))
                .isEqualTo(take.withTtl(ttl).withTable("orders").withKeyspace("shop"));
        assertThat(new LoadSnapshot(N1, orders, Optional.of(backup)))
                .isEqualTo(load.withKeyspace("shop").withTable("orders").withDirectory(backup))
                .isEqualTo(load.withDirectory(backup).withTable("orders").withKeyspace("shop"));
    }

    @Test
    void eachOptionOfARepairKeepsTheOthers() {
        var repair = Repair.of("n1")
                .withPrimaryRange()
                .withKeyspaces("shop")
                .withDatacenters("dc1")
                .withHosts("n1", "n2")
                .withRange(RANGE)
                .withParallelism(Parallelism.SEQUENTIAL);

        assertThat(repair.options().isPreview()).isFalse();
        assertThat(repair.withPreview().withForce().options())
                .isEqualTo(new RepairOptions(
                        List.of("shop"),
                        List.of("dc1"),
                        true,
                        Parallelism.SEQUENTIAL,
                        true,
                        List.of(N1, N2),
                        List.of(START),
                        List.of(END),
                        false,
                        true));
    }

    @Test
    void anInvalidNameOrNumberIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> Cleanup.of("n 1"));
        assertThatIllegalArgumentException().isThrownBy(() -> TakeSnapshot.of("n1", "../monday"));
        assertThatIllegalArgumentException().isThrownBy(() -> Bootstrap.of("n1", HERE, 0));
    }
}
