package io.ringsim.cli.host;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import io.ringsim.cli.plan.PlanFormCommand;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.HostAdminClient;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TrustOption;
import io.ringsim.input.BadInput;
import io.ringsim.input.Source;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code admin} command, which runs an operation through the admin server of a running host. */
@Command(
        name = "admin",
        description = "Runs an admin operation on a running host.",
        footer = {
            "",
            "Operations on one node, selected with --node: flush, compact, decommission, move, rebuild, repair, cleanup and drain. Operations on a dead NODE, which a node of the host coordinates: remove and"
                    + " assassinate. Operations on the whole host: init, leave, drain and"
                    + " stop. init founds a new ring with the hosts that have met. leave decommissions all nodes of the host one at a time, and"
                    + " then the process exits. Progress is printed to standard error, and the outcome as JSON to"
                    + " standard output. The exit code is 1 if the operation failed or was rejected.",
            "",
            "cancel stops the bootstrap or replacement of --node, or of all joining nodes of the host. resume starts the join of --node again.",
            "",
            "unsafe-recover lets a ring change its schema and remove nodes again, after it has lost a majority of its hosts for good. It needs --node and --force.",
            "",
            "Examples:",
            "  ringsim admin decommission --live 127.0.0.1:7180 --node host1-1 --token-file token",
            "  ringsim admin move --token 42 --live 127.0.0.1:7180 --node host1-1 --token-file token",
            "  ringsim admin remove host2-1 --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin leave --live 127.0.0.1:7180 --token-file token",
            "  ringsim admin drain --live 127.0.0.1:7180 --token-file token"
        })
public final class AdminCommand implements Callable<Integer> {
    private static final List<String> NODE_OPERATIONS = List.of("compact", "resume");
    private static final List<String> HOST_OPERATIONS = List.of("init", "leave", "drain", "stop", "cancel");
    private static final String FORCE = "force";
    private static final int FIRST_ERROR_STATUS = 400;

    private final Shell shell;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "OPERATION", description = "The operation to run.")
    private String operation = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            description = "The dead node to remove or assassinate.")
    private String dead = "";

    @Option(names = "--live", required = true, paramLabel = "HOST:PORT", description = "The admin address of the host.")
    private String live = "";

    @Option(names = "--node", paramLabel = "NODE", description = "The local node of the host to run the operation on.")
    private String node = "";

    @Option(
            names = "--force",
            description = "With decommission or leave: proceeds even if fewer nodes remain than the replication factor."
                    + " With remove: completes the removal in progress without waiting for streaming."
                    + " With unsafe-recover: confirms that the missing voters will never return.")
    private boolean force;

    @Option(
            names = "--token-file",
            required = true,
            paramLabel = "FILE",
            description = "The file that contains the host's admin token.")
    private Path tokenFile = Path.of("");

    @Mixin
    private TrustOption trust = new TrustOption();

    AdminCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        var response = trust.client(live).operate(operation, query(), token());
        var lines = new ArrayList<String>();
        for (Iterator<String> each = response.body().iterator(); each.hasNext(); ) {
            var line = each.next();
            lines.add(line);
            if (response.statusCode() < FIRST_ERROR_STATUS) {
                var stringFields = stringFields(line);
                if (stringFields.containsKey("step")) {
                    shell.printErr(stringFields.get("node") + ": " + stringFields.get("step"));
                }
            }
        }
        var last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        if (response.statusCode() >= FIRST_ERROR_STATUS) {
            shell.printErr(live + ": " + last);
            return ExitCode.FAILED;
        }
        shell.out().println(last);
        var outcome = stringFields(last);
        if (!"completed".equals(outcome.get("outcome"))) {
            shell.printErr(operation + " " + outcome.get("outcome") + ": " + outcome.get("reason"));
            return ExitCode.FAILED;
        }
        return ExitCode.OK;
    }

    /** Adds an option for each distinct field of the {@link RequestForms}. */
    public static void addFields(CommandSpec spec) {
        for (var form : RequestForms.ALL) {
            for (var field : form.fields()) {
                if (spec.findOption(field.option()) == null) {
                    spec.addOption(PlanFormCommand.option(field)
                            .description("For " + form.name() + ": " + field.description() + ".")
                            .build());
                }
            }
        }
    }

    private String query() {
        var form = RequestForms.named(operation);
        if (form.isEmpty() && !NODE_OPERATIONS.contains(operation) && !HOST_OPERATIONS.contains(operation)) {
            throw BadInput.in(
                    "OPERATION",
                    "unknown operation " + operation,
                    "use one of " + NODE_OPERATIONS + ", " + RequestForms.names() + " or " + HOST_OPERATIONS);
        }
        var subject = dead.isEmpty() ? node : dead;
        boolean isHostWide = HOST_OPERATIONS.contains(operation) || (operation.equals("remove") && force);
        if (subject.isEmpty() && !isHostWide) {
            throw form.filter(RequestForm::isRunByAnotherNode).isPresent()
                    ? BadInput.in(
                            "NODE",
                            "no node was given",
                            "specify the dead node to " + operation + ", for example host2-1")
                    : BadInput.in("--node", "no node was given", "specify the node to " + operation);
        }
        rejectUnusedOptions(form.map(RequestForm::fields).orElse(List.of()), subject);
        var query = new StringBuilder("?" + FORCE + "=" + force);
        if (!subject.isEmpty()) {
            query.append("&node=").append(HostAdminClient.encoded(subject));
        }
        for (var field : form.map(RequestForm::fields).orElse(List.of())) {
            Object value = field.name().equals(FORCE)
                    ? null
                    : spec.findOption(field.option()).getValue();
            if (value != null) {
                query.append('&').append(field.name()).append('=').append(HostAdminClient.encoded(value.toString()));
            }
        }
        return query.toString();
    }

    /** An option that is ignored would widen the operation: to all keyspaces, or to the whole host. */
    private void rejectUnusedOptions(List<RequestForm.Field> own, String subject) {
        if (!subject.isEmpty() && List.of("init", "leave", "stop").contains(operation)) {
            throw BadInput.in("--node", operation + " applies to the whole host", "omit the node");
        }
        for (var form : RequestForms.ALL) {
            for (var field : form.fields()) {
                boolean isOwn = (field.name().equals(FORCE)
                                && List.of("leave", "remove").contains(operation))
                        || own.stream().anyMatch(known -> known.name().equals(field.name()));
                if (!isOwn && spec.commandLine().getParseResult().hasMatchedOption(field.option())) {
                    throw BadInput.in(field.option(), operation + " does not have this option", "omit it");
                }
            }
        }
    }

    private String token() {
        try {
            return Source.text(tokenFile, Source.MAX_SETTINGS_BYTES).strip();
        } catch (IOException unreadable) {
            throw BadInput.in(
                    "--token-file",
                    tokenFile + " cannot be read",
                    "specify the file that contains the host's admin token");
        }
    }

    /** Returns the string-valued fields of a JSON object. */
    private static Map<String, String> stringFields(String line) {
        var stringFields = new TreeMap<String, String>();
        try (var json = new JsonFactory().createParser(line)) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.VALUE_STRING) {
                    stringFields.put(String.valueOf(json.currentName()), json.getText());
                }
            }
        } catch (IOException malformed) {
            throw new UncheckedIOException(new IOException("the host's response is truncated: " + line, malformed));
        }
        return stringFields;
    }
}
