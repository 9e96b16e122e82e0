package io.ringsim.cql.term;

import static io.ringsim.cql.type.SimpleType.BIGINT;
import static io.ringsim.cql.type.SimpleType.BLOB;
import static io.ringsim.cql.type.SimpleType.DATE;
import static io.ringsim.cql.type.SimpleType.TIME;
import static io.ringsim.cql.type.SimpleType.TIMESTAMP;
import static io.ringsim.cql.type.SimpleType.TIMEUUID;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.type.InvalidValueException;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TimeText;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * The built-in CQL functions with fixed signatures, by name. As in Cassandra, many have two names, such as
 * {@code to_date} and the older {@code todate}.
 */
final class NativeFunctions {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);

    private final TreeMap<String, List<CqlFunction>> byName = new TreeMap<>();

    NativeFunctions() {
        ids();
        times();
        blobs();
        mathematics();
    }

    List<CqlFunction> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    private void add(String name, List<SimpleType> arguments, SimpleType result, CqlFunction.Body body) {
        var simple = name.replace("_", "");
        for (var alias : simple.equals(name) ? List.of(name) : List.of(name, simple)) {
            byName.computeIfAbsent(alias, any -> new ArrayList<>())
                    .add(new CqlFunction(alias, arguments, result, body));
        }
    }

    private void addUnary(String name, SimpleType argument, SimpleType result, UnaryOperator<Bytes> body) {
        add(
                name,
                List.of(argument),
                result,
                (arguments, scope) -> Value.of(body.apply(arguments.get(0).bytes())));
    }

    private void ids() {
        add(
                "uuid",
                List.of(),
                SimpleType.UUID,
                (none, scope) -> Value.of(ValueText.ofUuid(scope.moment().randomUuid())));
        for (var name : List.of("now", "current_timeuuid")) {
            add(
                    name,
                    List.of(),
                    TIMEUUID,
                    (none, scope) -> Value.of(ValueText.ofUuid(scope.moment().timeUuid())));
        }
        addUnary(
                "min_timeuuid",
                TIMESTAMP,
                TIMEUUID,
                time -> ValueText.ofTime(time.longAt(0) * 10_000, 0x8080_8080_8080_8080L));
        addUnary(
                "max_timeuuid",
                TIMESTAMP,
                TIMEUUID,
                time -> ValueText.ofTime(time.longAt(0) * 10_000 + 9_999, 0x7F7F_7F7F_7F7F_7F7FL));
    }

    static long millisOfTimeUuid(Bytes uuid) {
        var id = new java.util.UUID(uuid.longAt(0), uuid.longAt(Long.BYTES));
        CqlError.check(id.version() == 1, "Not a time-based UUID");
        return Math.floorDiv(id.timestamp() - ValueText.GREGORIAN, 10_000);
    }

    private static Bytes dateOfMillis(long millis) {
        return ValueText.ofInt(TimeText.dateOf(Math.floorDiv(millis, DAY)));
    }

    private static long millisOfDate(Bytes date) {
        return TimeText.epochDay(ValueText.intOf(date)) * DAY;
    }

    private void times() {
        add("current_timestamp", List.of(), TIMESTAMP, (none, scope) -> Value.of(Bytes.ofLong(millis(scope))));
        add("current_date", List.of(), DATE, (none, scope) -> Value.of(dateOfMillis(millis(scope))));
        add(
                "current_time",
                List.of(),
                TIME,
                (none, scope) ->
                        Value.of(Bytes.ofLong(Math.floorMod(scope.moment().micros(), DAY * 1_000) * 1_000)));
        addUnary("to_date", TIMEUUID, DATE, uuid -> dateOfMillis(millisOfTimeUuid(uuid)));
        addUnary("to_date", TIMESTAMP, DATE, time -> dateOfMillis(time.longAt(0)));
        addUnary("to_timestamp", TIMEUUID, TIMESTAMP, uuid -> Bytes.ofLong(millisOfTimeUuid(uuid)));
        addUnary("to_timestamp", DATE, TIMESTAMP, date -> Bytes.ofLong(millisOfDate(date)));
        addUnary("to_unix_timestamp", TIMEUUID, BIGINT, uuid -> Bytes.ofLong(millisOfTimeUuid(uuid)));
        addUnary("to_unix_timestamp", TIMESTAMP, BIGINT, time -> time);
        addUnary("to_unix_timestamp", DATE, BIGINT, date -> Bytes.ofLong(millisOfDate(date)));
    }

    private static long millis(EvaluationScope scope) {
        return Math.floorDiv(scope.moment().micros(), 1_000);
    }

    private void blobs() {
        for (var type : SimpleType.values()) {
            if (type == BLOB) {
                continue;
            }
            addUnary(type + "_as_blob", type, BLOB, value -> value);
            blobAs(type.toString(), type);
        }
        addUnary("varchar_as_blob", SimpleType.TEXT, BLOB, value -> value);
        blobAs("varchar", SimpleType.TEXT);
    }

    private void blobAs(String typeName, SimpleType type) {
        for (var name : List.of("blob_as_" + typeName, "blobas" + typeName)) {
            byName.put(name, List.of(new CqlFunction(name, List.of(BLOB), type, (arguments, scope) -> {
                var value = arguments.get(0);
                try {
                    type.validate(value.bytes());
                } catch (InvalidValueException e) {
                    throw CqlError.invalid(
                            "In call to function system." + name + ", value 0x"
                                    + value.bytes().toHex() + " is not a valid binary representation for type " + type,
                            e);
                }
                return value;
            })));
        }
    }

    private void mathematics() {
        for (var type : SimpleType.values()) {
            if (Numbers.isNumeric(type)) {
                addUnary("abs", type, type, value -> Numbers.absolute(type, value));
                addUnary("round", type, type, value -> Numbers.rounded(type, value));
                floating("exp", type, Math::exp);
                floating("log", type, Math::log);
                floating("log10", type, Math::log10);
            }
        }
    }

    private void floating(String name, SimpleType type, DoubleUnaryOperator body) {
        addUnary(name, type, type, value -> Numbers.of(type, body.applyAsDouble(Numbers.doubleOf(type, value))));
    }
}
