package io.ringsim.cli.host;

import io.ringsim.cli.plan.PlanFormCommand;
import io.ringsim.cli.terminal.HostAdminClient;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.input.BadInputException;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.server.AdminParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The options of {@link AdminCommand} that become the query parameters of an operation. */
public final class AdminParameterOptions {
    /** A query parameter that is not a field of a {@link RequestForm}, and the help for its option. */
    private record Parameter(String name, String label, String description) {}

    private static final List<Parameter> PARAMETERS = List.of(
            new Parameter("advance", "TIME", "For clock: moves the clock forward, for example by 30d."),
            new Parameter(
                    "directory",
                    "DIR",
                    "For load-snapshot: a directory on the host with copies of snapshots (default: the nodes' own snapshots). A relative path starts from the working directory of the host."),
            new Parameter("latency", "TIME", "For delay and add-rule: the added latency, such as 200ms."),
            new Parameter(
                    "effect",
                    "EFFECT",
                    "For add-rule: timeout, timeout-after-applying, unavailable, overloaded or delay."),
            new Parameter(
                    "statements",
                    "FILTER",
                    "For add-rule and requests: an operation, a table or both, such as 'INSERT INTO shop.orders'."),
            new Parameter("times", "N", "For add-rule: the number of requests to affect (default: all)."));

    private AdminParameterOptions() {}

    /** Adds an option for each distinct field of the {@link RequestForms}, and for each other parameter. */
    public static void addTo(CommandSpec spec) {
        for (var parameter : PARAMETERS) {
            spec.addOption(OptionSpec.builder("--" + parameter.name())
                    .type(String.class)
                    .paramLabel(parameter.label())
                    .description(parameter.description())
                    .build());
        }
        for (var throttle : SettingTable.streamThrottles()) {
            spec.addOption(OptionSpec.builder(optionName(throttle.name()))
                    .type(String.class)
                    .paramLabel("RATE")
                    .description("For set: the new limit, such as 50MiB/s.")
                    .build());
        }
        for (var form : RequestForms.ALL) {
            for (var field : form.fields()) {
                if (spec.findOption(field.option()) == null) {
                    spec.addOption(PlanFormCommand.option(field)
                            .description(describe(field.name()))
                            .build());
                }
            }
        }
    }

    /** Returns the help for a field, with each of its meanings and the operations that share it. */
    private static String describe(String fieldName) {
        var operationsByMeaning = new LinkedHashMap<String, StringJoiner>();
        for (var form : RequestForms.ALL) {
            for (var field : form.fields()) {
                if (field.name().equals(fieldName)) {
                    operationsByMeaning
                            .computeIfAbsent(field.description(), meaning -> new StringJoiner(", "))
                            .add(form.name());
                }
            }
        }

        var help = new StringJoiner(" ");
        operationsByMeaning.forEach((meaning, operations) -> help.add("For " + operations + ": " + meaning + "."));
        return help.toString();
    }

    /**
     * Returns the query string of an operation, including the leading {@code ?}.
     *
     * @param nodeArgument the positional NODE, which stands for {@code --node}, or an empty string
     * @throws BadInputException if the command line has an option that the operation does not accept
     */
    static String toQuery(
            ParseResult arguments, String operation, Set<String> acceptedParameters, String nodeArgument) {
        List<String> allParameters = AdminParameters.byOperation().values().stream()
                .flatMap(Set::stream)
                .distinct()
                .toList();

        var query = new StringJoiner("&", "?", "");
        for (String name : allParameters) {
            Object optionValue = arguments.matchedOptionValue(optionName(name), null);
            Object value = name.equals("node") && !nodeArgument.isEmpty() ? nodeArgument : optionValue;
            if (value == null) {
                continue;
            }
            if (!acceptedParameters.contains(name)) {
                var options = acceptedParameters.stream()
                        .map(AdminParameterOptions::optionName)
                        .toList();
                throw BadInputException.in(
                        optionName(name), operation + " does not have this option", AdminParameters.remedy(options));
            }
            query.add(name + "=" + HostAdminClient.urlEncode(value.toString()));
        }
        return query.toString();
    }

    private static String optionName(String parameter) {
        return "--" + parameter.replace('_', '-');
    }
}
