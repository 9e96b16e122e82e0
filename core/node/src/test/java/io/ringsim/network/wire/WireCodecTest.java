package io.ringsim.network.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Described;
import io.ringsim.schema.Schema;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WireCodecTest {
    sealed interface Animal permits Cat, Mouse {}

    record Cat(String name, List<Animal> eaten) implements Animal {}

    record Mouse() implements Animal {}

    record Everything(
            NodeId node,
            TableId table,
            List<TokenRange> ranges,
            List<Token> tokens,
            Bytes bytes,
            Status status,
            Optional<NodeId> replaced,
            Animal animal,
            boolean flag,
            double ratio,
            Sealed digest) {}

    static final class Sealed {
        private final long[] prints;

        Sealed(long[] prints) {
            this.prints = prints;
        }

        int size() {
            return prints.length;
        }
    }

    record Alone(Token token) {}

    record Vague(Object anything) {}

    record First(long id) {}

    record Second(long id, List<Animal> pets) {
        Second(long id) {
            this(id, List.of(new Mouse()));
        }
    }

    record FirstOwner(List<First> items, String last) {}

    record SecondOwner(List<Second> items, String last) {}

    private final WireCodec codec = new WireCodec(1 << 20);

    @Test
    void readsEveryFormAsItWasWritten() {
        SampleValues.assertEveryKindRoundTrips(Everything.class);
        SampleValues.assertEveryKindRoundTrips(Animal.class);
        SampleValues.assertEveryKindRoundTrips(Token.class);
        assertThat(new Sealed(new long[2]).size()).isEqualTo(2);
    }

    @Test
    void readsTheExtremeTokensOfEveryPartitioner() throws UnreadableException {
        var tokens = List.of(
                new Token.LongToken(Long.MIN_VALUE),
                new Token.LongToken(Long.MAX_VALUE),
                new Token.LongToken(0),
                new Token.BigIntegerToken(BigInteger.ONE.negate()),
                new Token.BigIntegerToken(BigInteger.ZERO),
                new Token.BigIntegerToken(BigInteger.TWO.pow(127)),
                new Token.StringToken(""),
                new Token.StringToken("\u00e4\ud83d\ude00"),
                new Token.BytesToken(""),
                new Token.BytesToken("00ff"));

        for (var token : tokens) {
            assertThat(codec.read(Alone.class, codec.write(new Alone(token)))).isEqualTo(new Alone(token));
        }
    }

    @Test
    void aRangeOfNumbersTakesTwentyBytesAtMost() {
        var range = new TokenRange(new Token.LongToken(Long.MIN_VALUE), new Token.LongToken(Long.MAX_VALUE));

        assertThat(codec.write(range)).hasSizeLessThanOrEqualTo(20);
    }

    @Test
    void anEarlierReleaseSkipsAddedFieldsAtAnyLevel() throws UnreadableException {
        var written = new SecondOwner(List.of(new Second(1, List.of(nested(3))), new Second(2, List.of())), "end");

        assertThat(codec.read(FirstOwner.class, codec.write(written)))
                .isEqualTo(new FirstOwner(List.of(new First(1), new First(2)), "end"));
    }

    @Test
    void aLaterReleaseTakesMissingFieldsFromThePreviousConstructor() throws UnreadableException {
        var written = new FirstOwner(List.of(new First(1), new First(2)), "end");

        assertThat(codec.read(SecondOwner.class, codec.write(written)))
                .isEqualTo(new SecondOwner(List.of(new Second(1), new Second(2)), "end"));
    }

    @Test
    void rejectsUnboundedNestingInAnUnknownField() {
        var nested = new byte[10_000];
        Arrays.fill(nested, (byte) 0x81);
        nested[0] = (byte) 0x82;
        nested[1] = 1;
        nested[nested.length - 1] = 1;

        assertThatThrownBy(() -> codec.read(First.class, nested))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("nested more than 64 levels");
    }

    @Test
    void rejectsMissingFieldsTrailingBytesNullsAndWrongTypes() {
        var array = (byte) 0x80;
        var bad = new ArrayList<byte[]>();
        bad.add(new byte[] {});
        bad.add(new byte[] {(byte) (array | 1), 1});
        bad.add(new byte[] {(byte) (array | 3), 1, 2});
        bad.add(new byte[] {(byte) (array | 2), 1, (byte) 0xf6});
        bad.add(new byte[] {(byte) (array | 2), 1, (byte) 0xf5});
        bad.add(new byte[] {(byte) (array | 2), 1, 2, 3});
        bad.add(new byte[] {(byte) 0xa0});
        bad.add(new byte[] {(byte) 0xf6});

        for (var bytes : bad) {
            assertThatThrownBy(() -> codec.read(TokenRange.class, bytes))
                    .isInstanceOf(UnreadableException.class)
                    .hasMessageContaining("TokenRange");
        }
    }

    @Test
    void reportsWhyAConstructorRejectsItsFields() {
        var blank = new byte[] {(byte) 0x81, 0x61, ' '};

        assertThatThrownBy(() -> codec.read(NodeId.class, blank))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("must not be blank");
    }

    @Test
    void rejectsUnserializableValues() {
        assertThatThrownBy(() -> codec.write(new Vague(new Object())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Vague");
    }

    @Test
    void rejectsUnboundedNesting() {
        var nested = new byte[10_000];
        Arrays.fill(nested, (byte) 0x81);

        assertThatThrownBy(() -> codec.read(Animal.class, nested)).isInstanceOf(UnreadableException.class);
        assertThatThrownBy(() -> codec.read(Everything.class, nested)).isInstanceOf(UnreadableException.class);
    }

    @Test
    void rejectsAWellFormedValueThatIsNestedTooDeeply() throws UnreadableException {
        assertThat(codec.read(Cat.class, codec.write(nested(20)))).isEqualTo(nested(20));

        assertThatThrownBy(() -> codec.read(Cat.class, codec.write(nested(30))))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("nested more than 64 levels");
    }

    /** Each cat adds three nesting levels: its fields, its list, and the array with its subtype name. */
    private static Cat nested(int cats) {
        return new Cat("cat", cats == 1 ? List.of() : List.of(nested(cats - 1)));
    }

    @Test
    void rejectsAValueAboveTheSizeLimit() {
        var bytes = codec.write(new NodeId("n".repeat(20)));

        assertThatThrownBy(() -> new WireCodec(20).read(NodeId.class, bytes))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("22 bytes, and the limit is 20");
    }

    @Test
    void namesAnEnumConstantThatItDoesNotKnow() {
        assertThatThrownBy(() -> codec.read(Status.class, codec.write("ASLEEP")))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("Status has no constant 'ASLEEP'");
    }

    @Test
    void rejectsAHierarchyThatIsNotSealed() {
        assertThatThrownBy(() -> Kinds.of(Runnable.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("neither sealed nor final");
    }

    @Test
    void aSchemaSurvivesARoundTrip() throws UnreadableException {
        var large = new WireCodec(1 << 20);
        var properties = new TreeMap<String, String>();
        properties.put("fields", "street text, zip int");
        var schema = Schema.configured(
                        "5ca1ab1e", List.of(Definitions.keyspace("shop", 3).keyspace()), List.of())
                .withDefinition(Definitions.keyspace("other", 1))
                .withDefinition(Definitions.table("shop", "t", "seen"))
                .withDefinition(new Described("type", "shop", "address", properties))
                .drop(Definitions.table("shop", "none", ""));

        assertThat(large.read(Schema.class, large.write(schema))).isEqualTo(schema);
    }
}
