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
    private static final long MILLIS_PER_DAY = TimeUnit.DAYS.toMillis(1);

    /** A time UUID counts time in ticks of 100 ns. */
    private static final long TICKS_PER_MILLI = 10_000;

    // The lowest and highest clock sequence and node id. Cassandra compares them as signed bytes.
    private static final long MIN_CLOCK_AND_NODE = 0x8080_8080_8080_8080L;
    private static final long MAX_CLOCK_AND_NODE = 0x7F7F_7F7F_7F7F_7F7FL;

    private final TreeMap<String, List<CqlFunction>> byName = new TreeMap<>();

    NativeFunctions() {
        addUuidFunctions();
        addTimeFunctions();
        addBlobFunctions();
        addMathFunctions();
    }

    List<CqlFunction> overloadsOf(String name) {
        return byName.getOrDefault(name, List.of());
    }

    private void add(String name, List<SimpleType> arguments, SimpleType result, CqlFunction.Body body) {
        var legacyName = name.replace("_", "");
        for (var alias : legacyName.equals(name) ? List.of(name) : List.of(name, legacyName)) {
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

    private void addUuidFunctions() {
        add(
                "uuid",
                List.of(),
                SimpleType.UUID,
                (any, scope) -> Value.of(ValueText.ofUuid(scope.timeSource().randomUuid())));
        for (var name : List.of("now", "current_timeuuid")) {
            add(
                    name,
                    List.of(),
                    TIMEUUID,
                    (any, scope) -> Value.of(ValueText.ofUuid(scope.timeSource().timeUuid())));
        }
        addUnary(
                "min_timeuuid",
                TIMESTAMP,
                TIMEUUID,
                time -> ValueText.ofTimeUuid(time.longAt(0) * TICKS_PER_MILLI, MIN_CLOCK_AND_NODE));
        addUnary(
                "max_timeuuid",
                TIMESTAMP,
                TIMEUUID,
                time -> ValueText.ofTimeUuid((time.longAt(0) + 1) * TICKS_PER_MILLI - 1, MAX_CLOCK_AND_NODE));
    }

    static long millisOfTimeUuid(Bytes uuid) {
        var id = new java.util.UUID(uuid.longAt(0), uuid.longAt(Long.BYTES));
        CqlError.check(id.version() == 1, "Not a time-based UUID");
        return Math.floorDiv(id.timestamp() - ValueText.UUID_EPOCH_OFFSET, TICKS_PER_MILLI);
    }

    private static Bytes dateOfMillis(long millis) {
        return ValueText.ofInt(TimeText.dateOf(Math.floorDiv(millis, MILLIS_PER_DAY)));
    }

    private static long millisOfDate(Bytes date) {
        return TimeText.epochDay(ValueText.intOf(date)) * MILLIS_PER_DAY;
    }

    private void addTimeFunctions() {
        add("current_timestamp", List.of(), TIMESTAMP, (any, scope) -> Value.of(Bytes.ofLong(currentMillis(scope))));
        add("current_date", List.of(), DATE, (any, scope) -> Value.of(dateOfMillis(currentMillis(scope))));
        add("current_time", List.of(), TIME, (any, scope) -> Value.of(Bytes.ofLong(currentNanoOfDay(scope))));
        addUnary("to_date", TIMEUUID, DATE, uuid -> dateOfMillis(millisOfTimeUuid(uuid)));
        addUnary("to_date", TIMESTAMP, DATE, time -> dateOfMillis(time.longAt(0)));
        addUnary("to_timestamp", TIMEUUID, TIMESTAMP, uuid -> Bytes.ofLong(millisOfTimeUuid(uuid)));
        addUnary("to_timestamp", DATE, TIMESTAMP, date -> Bytes.ofLong(millisOfDate(date)));
        addUnary("to_unix_timestamp", TIMEUUID, BIGINT, uuid -> Bytes.ofLong(millisOfTimeUuid(uuid)));
        addUnary("to_unix_timestamp", TIMESTAMP, BIGINT, time -> time);
        addUnary("to_unix_timestamp", DATE, BIGINT, date -> Bytes.ofLong(millisOfDate(date)));
    }

    private static long currentNanoOfDay(EvaluationScope scope) {
        return TimeUnit.MICROSECONDS.toNanos(Math.floorMod(scope.timeSource().micros(), TimeUnit.DAYS.toMicros(1)));
    }

    private static long currentMillis(EvaluationScope scope) {
        return Math.floorDiv(scope.timeSource().micros(), 1_000);
    }

    private void addBlobFunctions() {
        for (var type : SimpleType.values()) {
            if (type == BLOB) {
                continue;
            }
            addUnary(type + "_as_blob", type, BLOB, value -> value);
            addBlobAs(type.toString(), type);
        }
        addUnary("varchar_as_blob", SimpleType.TEXT, BLOB, value -> value);
        addBlobAs("varchar", SimpleType.TEXT);
    }

    private void addBlobAs(String typeName, SimpleType type) {
        for (var name : List.of("blob_as_" + typeName, "blobas" + typeName)) {
            byName.put(name, List.of(CqlFunction.unary(name, BLOB, type, blob -> validateBlob(name, type, blob))));
        }
    }

    private static Bytes validateBlob(String function, SimpleType type, Bytes blob) {
        try {
            type.validate(blob);
            return blob;
        } catch (InvalidValueException e) {
            throw CqlError.invalid(
                    "In call to function system." + function + ", value 0x" + blob.toHex()
                            + " is not a valid binary representation for type " + type,
                    e);
        }
    }

    private void addMathFunctions() {
        for (var type : SimpleType.values()) {
            if (Numbers.isNumeric(type)) {
                addUnary("abs", type, type, value -> Numbers.absolute(type, value));
                addUnary("round", type, type, value -> Numbers.round(type, value));
                addFloatingFunction("exp", type, Math::exp);
                addFloatingFunction("log", type, Math::log);
                addFloatingFunction("log10", type, Math::log10);
            }
        }
    }

    private void addFloatingFunction(String name, SimpleType type, DoubleUnaryOperator body) {
        addUnary(name, type, type, value -> Numbers.serialize(type, body.applyAsDouble(Numbers.doubleOf(type, value))));
    }
}
