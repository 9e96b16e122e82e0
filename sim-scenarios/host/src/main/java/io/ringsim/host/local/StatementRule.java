package io.ringsim.host.local;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.response.Error;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteType;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.server.Interceptor.CqlRequest;
import io.ringsim.cql.statement.BoundStatement;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.data.Amounts;
import io.ringsim.host.local.StatementSelector.Access;
import io.ringsim.host.local.StatementSelector.Verb;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A fault that is injected into matching client requests. The constructor throws {@link IllegalArgumentException} for a
 * rule that is malformed or could never fire.
 *
 * @param statements an operation, a table or both, such as {@code INSERT INTO shop.orders}
 * @param node the number of the coordinator; empty for any
 * @param times the number of requests that the rule applies to, at least 1; empty for all
 * @param delay the time by which the response is delayed; positive for {@link Effect#DELAY}
 */
public record StatementRule(String statements, OptionalInt node, OptionalInt times, Effect effect, Duration delay) {
    /** The response to a matching request. */
    public enum Effect {
        /** A read or write timeout. The statement is not executed. */
        TIMEOUT,
        /** A write timeout, after the write was executed. Reads are not affected. */
        TIMEOUT_AFTER_APPLYING,
        UNAVAILABLE,
        OVERLOADED,
        /** The normal response, late. */
        DELAY;

        /** Returns true if Cassandra can respond to the operation in this way. */
        boolean appliesTo(Verb verb) {
            return switch (this) {
                case TIMEOUT, UNAVAILABLE -> verb.hasConsistencyLevel() || verb == Verb.TRUNCATE;
                case TIMEOUT_AFTER_APPLYING -> TIMEOUT.appliesTo(verb) && verb != Verb.SELECT;
                case OVERLOADED, DELAY -> true;
            };
        }

        /** Returns the name in lower case with hyphens, such as {@code timeout-after-applying}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public StatementRule {
        var verb = StatementSelector.parse(statements).verb();
        if (verb.isPresent() && !effect.appliesTo(verb.get())) {
            throw new IllegalArgumentException("Cassandra never responds to '" + statements + "' with " + effect
                    + "; choose another fault, such as a delay");
        }
        if (times.orElse(1) < 1) {
            throw new IllegalArgumentException("a rule must apply at least once, not " + times.getAsInt() + " times");
        }
        if (delay.isNegative() || (effect == Effect.DELAY && delay.isZero())) {
            throw new IllegalArgumentException("the delay must be positive, not " + Amounts.duration(delay));
        }
    }

    /** Returns the response to a request whose statement matches with the given access. */
    CompletionStage<CqlResponse> respond(
            CqlRequest request, Access access, Supplier<CompletionStage<CqlResponse>> execution) {
        return switch (effect) {
            case DELAY -> execution.get();
            case OVERLOADED ->
                CompletableFuture.failedFuture(new CqlError(new Error(
                        ErrorCode.OVERLOADED,
                        "Server is in overloaded state. Cannot accept more requests at this point")));
            case TIMEOUT, UNAVAILABLE -> CompletableFuture.failedFuture(createError(request, access));
            case TIMEOUT_AFTER_APPLYING ->
                execution.get().thenCompose(applied -> CompletableFuture.failedFuture(createError(request, access)));
        };
    }

    private CqlError createError(CqlRequest request, Access access) {
        var ring = request.coordinator().knowledge().view().ring();
        if (access.verb() == Verb.TRUNCATE) {
            // TruncateStatement.execute wraps both errors.
            var cause = effect == Effect.UNAVAILABLE
                    ? "Cannot achieve consistency level ALL"
                    : "Truncate timed out - received only 0 responses";
            return new CqlError(new Error(ErrorCode.TRUNCATE_ERROR, "Error during truncate: " + cause));
        }
        var type = BoundStatement.writeType(request.statements(), request.batch());
        var level = type == WriteType.CAS ? request.serialLevel() : request.level();
        // Unavailable counts the replicas of one datacenter (ReplicaPlans.assureSufficientLiveReplicas).
        var countedLevel = effect == Effect.UNAVAILABLE && level == ConsistencyLevel.EACH_QUORUM
                ? ConsistencyLevel.LOCAL_QUORUM
                : level;
        var datacenter = ring.location(request.node()).datacenter();
        int required = request.coordinator()
                .schema()
                .keyspace(access.keyspace())
                .map(keyspace -> countedLevel.required(keyspace.keyspace().replication(), ring, datacenter))
                .orElse(1);

        if (effect == Effect.UNAVAILABLE) {
            return ConsistencyCodes.toError((WriteOutcome) new Unavailable(level, required, required - 1));
        }
        int received = effect == Effect.TIMEOUT ? 0 : required - 1;
        return access.verb() == Verb.SELECT
                ? ConsistencyCodes.toError(new ReadOutcome.ReadTimedOut(level, received, required))
                : ConsistencyCodes.toError(new WriteOutcome.WriteTimedOut(level, received, required, type));
    }

    @Override
    public String toString() {
        return effect + " for '" + statements + "'" + (node.isPresent() ? " on n" + node.getAsInt() : "");
    }
}
