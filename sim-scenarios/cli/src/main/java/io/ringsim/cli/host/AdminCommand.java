package io.ringsim.cli.host;

import io.ringsim.cli.terminal.HostAdminClient;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TrustOption;
import io.ringsim.input.BadInputException;
import io.ringsim.input.SecretFile;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.server.AdminParameters;
import io.ringsim.server.LoopbackAdmin;
import io.ringsim.server.TestOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code admin} command, which runs an operation through the admin server of a running host.
 *
 * <p>{@link AdminParameterOptions} adds the options of the individual operations, and converts them into the query of the request.
 * {@link AdminResponsePrinter} prints the response.
 */
@Command(
        name = "admin",
        description = "Runs an admin operation on a deployed host or on a ring of ringsim up.",
        footer = {
            "",
            "Operations on a deployed host, which need --token-file:",
            "  init                      Founds a new ring with the hosts that have met.",
            "  leave                     Decommissions all nodes of the host, one at a time. The process then exits.",
            "  stop                      Stops the host.",
            "  drain [NODE]              Drains the node, or all nodes of the host.",
            "  move NODE                 Moves a single-token node to --token.",
            "  alter NODE                Changes a replication factor through this node.",
            "  cancel [NODE]             Stops the bootstrap, replacement or repair of the node. Without a node: all joins, or else all repairs.",
            "  resume NODE               Starts a cancelled join again.",
            "  remove, assassinate NODE  Takes a dead node of another host out of the ring.",
            "  unsafe-recover NODE       Lets a ring that has lost a majority of its hosts for good change its schema and remove nodes again. Needs --force.",
            "",
            "Operations on a ring of ringsim up, where NODES is for example n2 or n2,n3:",
            "  stop, crash, start NODES      Stops or starts the nodes.",
            "  pause, delay NODES            Holds back the nodes' messages, or delays them by --latency.",
            "  partition NODES               Separates the nodes from all others.",
            "  heal [NODES]                  Ends the partition, and all pauses and delays; with NODES, only their pauses and delays.",
            "  recover                       Heals, and starts all nodes.",
            "  bootstrap                     Adds a node.",
            "  add-rule, rules, clear-rules  Injects errors into statements. clear-rules fails if a rule never fired.",
            "  requests, clear-requests      Lists or discards the statements that clients sent.",
            "  truncate-all                  Empties all tables.",
            "  clock                         Shows or advances the ring's clock.",
            "",
            "Operations on both:",
            "  decommission, rebuild, repair, cleanup NODE  Runs the operation as nodetool does.",
            "  stream-ranges NODE                           Streams a keyspace to the replica that --target names.",
            "  flush, compact [NODE]                        Applies to the node, or to all nodes of the host. On a ring of ringsim up, compact repairs first.",
            "  set [NODE]                                   Changes the stream throttles of the node, or of all nodes of the host, until they restart.",
            "  snapshot, snapshots [NODE]                   Takes or lists the snapshots of the node, or of all nodes.",
            "  clear-snapshot, load-snapshot [NODE]         Deletes or restores a snapshot.",
            "",
            "Progress is printed to standard error, and the outcome to standard output, as text or json. The exit code is 1 if the operation failed, was rejected or is incomplete.",
            "",
            "Examples:",
            "  ringsim admin partition n2,n3 --live 127.0.0.1:7180",
            "  ringsim admin add-rule --statements INSERT --effect timeout --times 1 --live 127.0.0.1:7180",
            "  ringsim admin clock --advance 30d --live 127.0.0.1:7180",
            "  ringsim admin decommission --live 127.0.0.1:7180 --node host1-1 --token-file token",
            "  ringsim admin move --token 42 --live 127.0.0.1:7180 --node host1-1 --token-file token",
            "  ringsim admin remove host2-1 --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin snapshot --tag monday --ttl 7d --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin load-snapshot --tag monday --directory backup --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin set --stream-throughput-outbound 50MiB/s --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin leave --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin drain --live 127.0.0.1:7180 --token-file token"
        })
public final class AdminCommand implements Callable<Integer> {
    /** Matches the admin address of a local {@code ringsim up}, and captures its port. */
    private static final Pattern LOOPBACK_ADDRESS = Pattern.compile("(?:127\\.0\\.0\\.1|localhost):(\\d{1,5})");

    /** The operations that apply to the whole host if no node is given. */
    private static final List<String> HOST_OPERATIONS = List.of(
            "init",
            "leave",
            "drain",
            "stop",
            "cancel",
            "snapshot",
            "snapshots",
            "clear-snapshot",
            "load-snapshot",
            "set");

    /** The names of all operations, for shell completion. */
    static final class Operations implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return AdminParameters.byOperation().keySet().iterator();
        }
    }

    private final Shell shell;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            index = "0",
            paramLabel = "OPERATION",
            completionCandidates = Operations.class,
            description = "One of the operations below.")
    private String operation = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            description = "The same as --node, or the dead node to remove or assassinate.")
    private String nodeArgument = "";

    @Option(names = "--live", required = true, paramLabel = "HOST:PORT", description = "The admin address of the host.")
    private String hostAddress = "";

    @Option(names = "--node", paramLabel = "NODE", description = "The local node of the host to run the operation on.")
    private String nodeOption = "";

    @Option(
            names = "--force",
            description = "With decommission or leave: proceeds even if fewer nodes remain than the replication factor."
                    + " With remove: does not wait for other nodes that are down; without NODE, forces the removal in progress."
                    + " With repair: accepts the loss of keys that too few replicas hold completely."
                    + " With unsafe-recover: confirms that the missing voters will never return.")
    private boolean force;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file that contains the host's admin token. Not needed for ringsim up.")
    private @Nullable Path tokenFile;

    @Mixin
    private TrustOption trust = new TrustOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    AdminCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        HostAdminClient.requireTextOrJson(output.format());
        var response = trust.client(hostAddress).operate(operation, buildQuery(), readToken());
        return new AdminResponsePrinter(shell, output.format(), hostAddress, operation).print(response);
    }

    /** Validates the operation and its arguments, and returns the query string of the request. */
    private String buildQuery() {
        var parametersByOperation = AdminParameters.byOperation();
        Set<String> acceptedParameters = parametersByOperation.get(operation);
        if (acceptedParameters == null) {
            throw BadInputException.in(
                    "OPERATION",
                    "unknown operation " + operation,
                    Suggestion.remedy(operation, parametersByOperation.keySet()));
        }
        checkNodeArguments();
        return AdminParameterOptions.toQuery(
                spec.commandLine().getParseResult(), operation, acceptedParameters, nodeArgument);
    }

    /** Checks that the node is given at most once, and that an operation that needs a node has one. */
    private void checkNodeArguments() {
        if (!nodeArgument.isEmpty() && !nodeOption.isEmpty()) {
            throw BadInputException.in(
                    "--node", "the node " + nodeArgument + " is already given", "specify only one of them");
        }
        boolean hasNode = !nodeArgument.isEmpty() || !nodeOption.isEmpty();
        if (hasNode || !requiresNode()) {
            return;
        }

        boolean targetsDeadNode = RequestForms.findByName(operation)
                .filter(RequestForm::isRunByAnotherNode)
                .isPresent();
        if (targetsDeadNode) {
            throw BadInputException.in(
                    "NODE", "no node was given", "specify the dead node to " + operation + ", for example host2-1");
        }
        throw BadInputException.in("--node", "no node was given", "specify the node to " + operation);
    }

    private boolean requiresNode() {
        // A forced removal completes the removal that is already in progress, so it names no node.
        boolean isForcedRemoval = operation.equals("remove") && force;
        boolean isHostWide = HOST_OPERATIONS.contains(operation) || isForcedRemoval;
        // A test operation, such as a fault injection, needs a node only on some kinds of host. The host checks that.
        return !isHostWide && TestOperation.fromName(operation).isEmpty();
    }

    /** Returns the token file that a local {@code ringsim up} has generated for the admin address. */
    private Path findGeneratedTokenFile() {
        Matcher address = LOOPBACK_ADDRESS.matcher(hostAddress);
        if (address.matches()) {
            Path file = LoopbackAdmin.generatedTokenFile(Integer.parseInt(address.group(1)));
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                return file;
            }
        }
        throw BadInputException.in(
                "--live",
                "no admin token is known for " + hostAddress,
                "specify --token-file; for a ringsim up with a generated token, check the address");
    }

    private String readToken() {
        var file = tokenFile == null ? findGeneratedTokenFile() : tokenFile;
        SecretFile.check(file);
        try {
            return Source.readText(file, Source.MAX_SETTINGS_BYTES).strip();
        } catch (IOException unreadable) {
            throw BadInputException.in(
                    "--token-file",
                    file + " cannot be read",
                    "specify the file that contains the host's admin token",
                    unreadable);
        }
    }
}
