package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.response.Error;
import io.ringsim.cql.ddl.PasswordHashes;
import io.ringsim.cql.ddl.Role;
import io.ringsim.cql.ddl.Roles;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.statement.Login;
import io.ringsim.schema.Schema;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Authenticates clients against the users in the configuration and the roles in the schema.
 *
 * <p>Verifying a bcrypt hash is slow. These checks therefore run one at a time on the blocking dispatcher, so a
 * client that guesses passwords uses at most one core. A configured user who sends the correct unhashed password
 * does not wait in this queue. Every other attempt costs one hash, so that its time does not reveal which names exist.
 */
final class CqlAuthenticator {
    /**
     * The maximum number of queued password checks, about 15 s of work. Further logins are rejected with OVERLOADED.
     */
    static final int MAX_PENDING = 256;

    private final Passwords passwords;
    private final Supplier<CompletionStage<Schema>> schema;
    private final Executor blockingExecutor;
    private final FailedLoginLog failedLogins;
    private int pendingCheckCount;
    /** The tail of the queue. Each check starts when the previous one has finished, whatever its outcome. */
    private CompletionStage<?> lastCheck = CompletableFuture.completedFuture(true);

    /**
     * Creates an authenticator. {@code schema} fetches the current schema from the node, so a role can log in
     * immediately after it is created.
     */
    CqlAuthenticator(
            Passwords passwords,
            Supplier<CompletionStage<Schema>> schema,
            Executor blockingExecutor,
            FailedLoginLog failedLogins) {
        this.passwords = passwords;
        this.schema = schema;
        this.blockingExecutor = blockingExecutor;
        this.failedLogins = failedLogins;
    }

    boolean isLoginRequired() {
        return passwords.isLoginRequired();
    }

    /**
     * Authenticates SASL PLAIN credentials: a NUL byte, the user name, a NUL byte and the password. The result fails
     * with a {@link CqlError} if the credentials are invalid, and the failure is logged.
     *
     * @param client the client's address, for the log
     * @param isClosed whether the client has disconnected, so that its check can be skipped
     */
    CompletionStage<Login> authenticate(byte[] credentials, String client, BooleanSupplier isClosed) {
        var parts = new String(credentials, StandardCharsets.UTF_8).split("\0", -1);
        if (parts.length != 3) {
            failedLogins.record(/* user= */ "", client, "malformed credentials");
            return CompletableFuture.failedFuture(authError("Password must not be null"));
        }
        var user = parts[1];
        var password = parts[2];
        return !passwords.isHashed(user) && passwords.matches(user, password)
                ? CompletableFuture.completedFuture(new Login(user, configuredUsers(), /* roleCreated= */ 0))
                : enqueueCheck(user, password, client, isClosed);
    }

    private synchronized CompletionStage<Login> enqueueCheck(
            String user, String password, String client, BooleanSupplier isClosed) {
        if (pendingCheckCount == MAX_PENDING) {
            failedLogins.record(user, client, "too many pending login attempts");
            return CompletableFuture.failedFuture(CqlError.overloaded("Too many pending login attempts; retry later"));
        }
        pendingCheckCount++;
        var result = lastCheck
                .handle((previousLogin, previousFailure) -> user)
                .thenCompose(any -> schema.get())
                .thenApplyAsync(
                        currentSchema -> {
                            if (isClosed.getAsBoolean()) {
                                throw authError("The connection has closed");
                            }
                            return verifyPassword(currentSchema, user, password, client);
                        },
                        blockingExecutor);
        lastCheck = result.whenComplete((login, failure) -> onCheckFinished());
        return result;
    }

    private synchronized void onCheckFinished() {
        pendingCheckCount--;
    }

    private Login verifyPassword(Schema currentSchema, String user, String password, String client) {
        var roles = new Roles(currentSchema, configuredUsers());
        var found = roles.find(user);
        boolean isMatch = passwords.isHashed(user)
                ? passwords.matches(user, password)
                : PasswordHashes.matches(found.map(Role::hash).orElse(""), password);
        var role = found.filter(any -> isMatch).orElseThrow(() -> recordBadCredentials(user, client));
        if (!role.canLogIn()) {
            failedLogins.record(user, client, "the role is not permitted to log in");
            throw authError(user + " is not permitted to log in");
        }
        return new Login(user, configuredUsers(), role.created(), roles.isSuperuser(user));
    }

    private List<String> configuredUsers() {
        return List.copyOf(passwords.byUser().keySet());
    }

    private CqlError recordBadCredentials(String user, String client) {
        failedLogins.record(user, client, "unknown user or wrong password");
        return authError("Provided username " + user + " and/or password are incorrect");
    }

    private static CqlError authError(String message) {
        return new CqlError(new Error(ErrorCode.AUTH_ERROR, message));
    }
}
