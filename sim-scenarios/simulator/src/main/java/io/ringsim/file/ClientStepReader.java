package io.ringsim.file;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the steps {@code read}, {@code write}, {@code delete}, {@code cql}, {@code wait} and {@code move-clients}. */
final class ClientStepReader {
    private static final int TEXT_MAX = 200;

    private ClientStepReader() {}

    static MappingSchema schema(String name) {
        if (name.equals("wait")) {
            return MappingSchema.EMPTY;
        }
        if (name.equals(ClientStep.Cql.NAME)) {
            return CqlTextReader.SCHEMA;
        }
        if (name.equals(ClientStep.Move.NAME)) {
            return MappingSchema.EMPTY
                    .optionalKey("dc", "word")
                    .optionalKey("from", "word")
                    .optionalKey("workload", "word");
        }
        var text = "{ \"type\": [ \"string\", \"number\" ] }";
        var shape = MappingSchema.EMPTY
                .requiredKey("node", "nodes")
                .requiredKey("key", text)
                .optionalKey("table", "word")
                .optionalKey("consistency", MappingSchema.enumOf(allowedLevels(name)));
        return switch (name) {
            case "write" -> shape.requiredKey("value", text);
            case "read" -> shape.optionalKey("expect", MappingSchema.either(text, "{ \"type\": \"null\" }"));
            default -> shape;
        };
    }

    static Optional<ClientStep> read(String name, Keys step, ScenarioSymbols symbols) {
        if (step.has("retry")) {
            step.error("retry", "a " + name + " step cannot be retried", "remove retry");
        }
        if (name.equals("wait")) {
            return Optional.of(new ClientStep.Wait());
        }
        if (name.equals(ClientStep.Move.NAME)) {
            return readMove(step, symbols);
        }
        if (name.equals(ClientStep.Cql.NAME)) {
            return CqlTextReader.read(step, symbols);
        }
        step.require("node", "name the coordinator, such as node: n1");
        var node = step.value("node").flatMap(value -> symbols.resolveNode(value, "node"));
        var key = readText(step, "key");
        var value = name.equals("write") ? readText(step, "value") : Optional.<String>empty();
        var expected = name.equals("read") ? step.value("expect") : Optional.<Yaml>empty();
        if (expected.isPresent() && !(expected.get() instanceof Yaml.Scalar scalar && scalar.isNull())) {
            value = readText(step, "expect");
        }
        var level = step.read("consistency", text -> parseLevel(name, text)).orElse(ConsistencyLevel.QUORUM);
        var table = readTable(step, symbols.rowTables());
        return node.isPresent() && key.isPresent() && table.isPresent()
                ? Optional.of(new ClientStep.Send(
                        ClientStep.Send.Kind.named(name),
                        node.get(),
                        table.get(),
                        key.get(),
                        value,
                        expected.isPresent(),
                        level))
                : Optional.empty();
    }

    private static Optional<ClientStep> readMove(Keys step, ScenarioSymbols symbols) {
        if (!step.has("from") || symbols.datacenterNames().size() == 1) {
            step.require("dc", "name the datacenter to move to, such as dc: dc2");
        }
        var from = step.read("from", symbols::requireDatacenter);
        var datacenter = step.read("dc", symbols::requireDatacenter);
        var move = new ClientStep.Move(step.text("workload"), from, datacenter);
        var names = Stream.concat(
                        symbols.workloads().stream().map(Workload::name),
                        symbols.traffic().keySet().stream().map(TableId::toString))
                .toList();
        var movedWorkloads = symbols.workloads().stream()
                .filter(workload -> move.appliesTo(workload.name()))
                .toList();
        if (!symbols.hasClients() && !symbols.hasBackgroundTraffic()) {
            step.error("do", "the scenario has no clients to move", "add workload: { dc: dc1 }, or reads: to a table");
        } else if (from.isPresent() && from.equals(datacenter)) {
            step.error("from", "the clients would stay in " + from.get(), "name another datacenter in dc");
        } else if (names.stream().noneMatch(move::appliesTo) && !names.isEmpty()) {
            var name = move.workload().orElseThrow();
            step.error("workload", "unknown workload " + name, Suggestion.remedy(name, names));
        } else if (movedWorkloads.stream()
                .anyMatch(workload -> !workload.policy().coordinators().isEmpty())) {
            step.error("do", "clients with fixed coordinators cannot move", "use dc in place of coordinators");
        }
        // Resolving the datacenter reports it if no node is ever in it.
        datacenter.ifPresent(name -> symbols.resolveTarget(step.value("dc").orElseThrow(), "dc"));
        return datacenter.or(() -> from).map(name -> move);
    }

    private static Optional<String> readText(Keys step, String key) {
        step.require(key, "use " + key + ": alice");
        return step.read(key, text -> {
            if (text.isEmpty() || text.length() > TEXT_MAX || text.chars().anyMatch(Character::isISOControl)) {
                throw new MalformedTextException("invalid " + key, "use 1 to " + TEXT_MAX + " printable characters");
            }
            return text;
        });
    }

    private static List<String> allowedLevels(String name) {
        return Stream.of(ConsistencyLevel.values())
                .filter(level -> !name.equals("read") || level != ConsistencyLevel.ANY)
                .map(ConsistencyLevel::name)
                .filter(level -> !level.endsWith("SERIAL"))
                .toList();
    }

    private static ConsistencyLevel parseLevel(String name, String text) {
        return Suggestion.findSameWord(text, allowedLevels(name))
                .map(ConsistencyLevel::valueOf)
                .orElseThrow(() -> new MalformedTextException(
                        "a " + name + " step cannot use consistency level " + text,
                        "use " + String.join(", ", allowedLevels(name))));
    }

    private static Optional<TableId> readTable(Keys step, List<TableId> tables) {
        var name = step.text("table");
        var matchingTable = tables.stream()
                .filter(table -> name.map(table.toString()::equals).orElse(true))
                .findFirst();
        if (tables.isEmpty()) {
            step.error("do", "a request needs a table of rows", "add a table such as users: { rows: 100, row: 1KiB }");
        } else if (matchingTable.isEmpty()) {
            step.error(
                    "table",
                    name.orElseThrow() + " is not a table of rows",
                    Suggestion.remedy(
                            name.orElseThrow(),
                            tables.stream().map(TableId::toString).toList()));
        }
        return matchingTable;
    }
}
