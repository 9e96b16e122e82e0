package io.ringsim.server;

import io.ringsim.host.setting.SettingTable;
import io.ringsim.operation.RequestForms;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The parameters of the admin operations. The server and the {@code admin} command reject all others, because an ignored
 * parameter would widen an operation: to all tables, or to the whole host.
 */
public final class AdminParameters {
    private AdminParameters() {}

    /** Returns a new map from the name of each operation to the names of its parameters. */
    public static SortedMap<String, SortedSet<String>> byOperation() {
        var byOperation = new TreeMap<String, SortedSet<String>>();
        Function<String, SortedSet<String>> parametersOf =
                name -> byOperation.computeIfAbsent(name, any -> new TreeSet<>());
        for (var form : RequestForms.ALL) {
            var parameters = parametersOf.apply(form.name());
            parameters.add("node");
            form.fields().forEach(field -> parameters.add(field.name()));
        }
        for (var operation : TestOperation.values()) {
            parametersOf.apply(operation.toString()).addAll(operation.parameters());
        }

        // These operations and parameters have no request form: HostControls handles them itself.
        byOperation.put("init", new TreeSet<>());
        List.of("cancel", "snapshots").forEach(name -> parametersOf.apply(name).add("node"));
        parametersOf.apply("leave").add("force");
        parametersOf.apply("load-snapshot").add("directory");
        parametersOf.apply("set").add("node");
        SettingTable.streamThrottles()
                .forEach(setting -> parametersOf.apply("set").add(setting.name()));
        return byOperation;
    }

    /** Returns the remedy for a rejected parameter, given the accepted ones as the user writes them. */
    public static String remedy(Collection<String> accepted) {
        return accepted.isEmpty() ? "omit it" : "use only " + String.join(", ", accepted);
    }
}
