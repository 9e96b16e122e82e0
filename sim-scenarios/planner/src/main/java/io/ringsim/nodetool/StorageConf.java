package io.ringsim.nodetool;

import io.ringsim.data.TableMetadata;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.yaml.Yaml;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Parses and validates a complete {@code storage-conf.xml} by the rules of Cassandra 0.6. Settings for clients, files
 * or the process have no effect on a simulation that models only data sizes; {@link NodeConfig#withoutEffect()} lists
 * them.
 */
public final class StorageConf {
    /** The elements that only contain other elements. */
    private static final List<String> GROUPS = List.of("Storage", "Keyspaces", "DataFileDirectories", "Seeds");

    private static final List<String> KEYSPACE_ELEMENTS =
            List.of("ReplicaPlacementStrategy", "ReplicationFactor", "EndPointSnitch");

    /**
     * The elements that Cassandra 0.6 needs to start but that are not needed to describe a ring. Their absence is only
     * a warning.
     */
    private static final List<StorageConfElement> REQUIRED_BY_CASSANDRA =
            List.of(StorageConfElement.DISK_ACCESS, StorageConfElement.COMMIT_LOG_SYNC);

    private static final int MAX_DEPTH = 50;

    private final Source source;
    private final Problems problems;
    private final SortedMap<StorageConfElement, Yaml.Scalar> values = new TreeMap<>();
    private final List<Yaml.Scalar> directories = new ArrayList<>();
    private final List<String> seeds = new ArrayList<>();
    private final List<NodeConfig.KeyspaceConfig> keyspaces = new ArrayList<>();

    private StorageConf(Source source, Problems problems) {
        this.source = source;
        this.problems = problems;
    }

    /**
     * Parses the file. DTDs and external entities are rejected.
     *
     * @param problems receives the warnings and errors
     * @throws BadInput if the file has errors
     */
    public static NodeConfig read(Source source, Problems problems) {
        return new StorageConf(source.limitedTo(Source.MAX_SETTINGS_BYTES, Source.MAX_SETTINGS_BYTES), problems).read();
    }

    private NodeConfig read() {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(source.text()));
            document(xml);
            xml.close();
        } catch (XMLStreamException invalid) {
            int line = invalid.getLocation() == null
                    ? 1
                    : Math.max(1, invalid.getLocation().getLineNumber());
            int column = invalid.getLocation() == null
                    ? 1
                    : Math.max(1, invalid.getLocation().getColumnNumber());
            String message = String.valueOf(invalid.getMessage()).replaceFirst("(?s).*Message: ", "");
            problems.error(
                    source, line, column, 1, "invalid XML: " + message, "check the element that begins or ends there");
        }
        NodeConfig config = config();
        problems.throwIfAny();
        return config;
    }

    private void document(XMLStreamReader xml) throws XMLStreamException {
        boolean isStorage = false;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.DTD) {
                error(xml, "document type declarations are not supported", "remove <!DOCTYPE ...>");
            } else if (event == XMLStreamConstants.START_ELEMENT) {
                String name = xml.getLocalName();
                if (!isStorage && !name.equals("Storage")) {
                    error(
                            xml,
                            "<" + name + "> is not the root of storage-conf.xml",
                            "the root element must be <Storage>");
                    return;
                }
                isStorage = true;
                element(name, xml);
            }
        }
    }

    private void element(String name, XMLStreamReader xml) throws XMLStreamException {
        var single = StorageConfElement.of(name);
        if (single.isPresent()) {
            value(single.get(), text(xml));
        } else if (name.equals("Keyspace")) {
            keyspace(xml);
        } else if (name.equals("Seed")) {
            seeds.add(text(xml).text());
        } else if (name.equals("DataFileDirectory")) {
            directories.add(text(xml));
        } else if (!GROUPS.contains(name)) {
            problems.warning(
                    source,
                    xml.getLocation().getLineNumber(),
                    xml.getLocation().getColumnNumber(),
                    1,
                    "Cassandra 0.6 has no <" + name + "> element and ignores it",
                    Suggestion.remedy(name, StorageConfElement.names()));
        }
    }

    private void value(StorageConfElement element, Yaml.Scalar value) {
        if (values.containsKey(element)) {
            problems.error(value.place(), "<" + element.xml() + "> appears twice", "remove one of them");
            return;
        }
        values.put(element, value);
        if (!value.text().isEmpty()) {
            checked(element.xml() + ": ", value.place(), () -> element.check(value.text()));
        }
    }

    private void checked(String what, SourceSpan place, Runnable check) {
        try {
            check.run();
        } catch (MalformedText invalid) {
            problems.error(place, what + invalid.description(), invalid.remedy());
        }
    }

    private void keyspace(XMLStreamReader xml) throws XMLStreamException {
        var name = Optional.ofNullable(xml.getAttributeValue(null, "Name")).orElse("");
        if (name.isBlank()) {
            error(xml, "a keyspace has no name", "use <Keyspace Name=\"...\">");
        } else if (name.equalsIgnoreCase("system")) {
            error(xml, "'" + name + "' is reserved for Cassandra's system keyspace", "choose another name");
        }
        SortedMap<String, Yaml.Scalar> parts = new TreeMap<>();
        var families = new ArrayList<TableMetadata>();
        while (xml.next() != XMLStreamConstants.END_ELEMENT
                || !xml.getLocalName().equals("Keyspace")) {
            if (xml.isStartElement()) {
                if (xml.getLocalName().equals("ColumnFamily")) {
                    columnFamily(name, xml, families);
                } else if (KEYSPACE_ELEMENTS.contains(xml.getLocalName())) {
                    parts.put(xml.getLocalName(), text(xml));
                } else if (!xml.getLocalName().equals("Comment")) {
                    error(
                            xml,
                            "a keyspace cannot contain <" + xml.getLocalName() + ">",
                            Suggestion.remedy(xml.getLocalName(), KEYSPACE_ELEMENTS));
                }
            }
        }
        keyspace(name, parts, families, xml);
    }

    private void columnFamily(String keyspace, XMLStreamReader xml, List<TableMetadata> families) {
        var attributes = new TreeMap<String, String>();
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        }
        try {
            var family = ColumnFamilies.read(keyspace, attributes);
            if (families.stream().anyMatch(other -> other.id().equals(family.id()))) {
                error(xml, "column family " + family.id().table() + " is defined twice", "remove one of them");
            }
            families.add(family);
        } catch (MalformedText invalid) {
            error(xml, invalid.description(), invalid.remedy());
        }
    }

    private void keyspace(
            String name, SortedMap<String, Yaml.Scalar> parts, List<TableMetadata> families, XMLStreamReader xml) {
        for (var part : KEYSPACE_ELEMENTS) {
            if (!parts.containsKey(part)) {
                error(xml, "keyspace " + name + " has no " + part, "it is required");
            }
        }
        var strategy = parts.get("ReplicaPlacementStrategy");
        var factor = parts.get("ReplicationFactor");
        if (strategy == null || factor == null) {
            return;
        }
        if (!factor.text().matches("\\d{1,3}")) {
            problems.error(
                    factor.place(),
                    "'" + factor.text() + "' is not a valid replication factor",
                    "use an integer, for example 3");
            return;
        }
        if (keyspaces.stream().anyMatch(keyspace -> keyspace.name().equals(name))) {
            error(xml, "keyspace " + name + " is defined twice", "remove one of them");
            return;
        }
        var snitch = Optional.ofNullable(parts.get("EndPointSnitch")).map(Yaml.Scalar::text);
        keyspaces.add(new NodeConfig.KeyspaceConfig(name, strategy.text(), factor.text(), snitch.orElse(""), families));
    }

    private Yaml.Scalar text(XMLStreamReader xml) throws XMLStreamException {
        int line = xml.getLocation().getLineNumber();
        int column = xml.getLocation().getColumnNumber();
        String text = xml.getElementText().strip();
        return new Yaml.Scalar(
                new SourceSpan(source, line, column, Math.max(1, text.length())), text, false, false, false);
    }

    private void error(XMLStreamReader xml, String what, String remedy) {
        problems.error(
                source, xml.getLocation().getLineNumber(), xml.getLocation().getColumnNumber(), 1, what, remedy);
    }

    private String value(StorageConfElement element) {
        Yaml.Scalar found = values.get(element);
        return found == null ? "" : found.text();
    }

    private NodeConfig config() {
        if (!problems.hasErrors()) {
            checkCrossElementRules();
        }
        String token = value(StorageConfElement.INITIAL_TOKEN);
        String phi = value(StorageConfElement.PHI);
        return new NodeConfig(
                value(StorageConfElement.CLUSTER_NAME),
                value(StorageConfElement.PARTITIONER),
                OptionalInt.of(1),
                token.isEmpty() ? List.of() : List.of(token),
                seeds,
                OptionalLong.empty(),
                OptionalLong.empty(),
                phi.isEmpty() || problems.hasErrors() ? OptionalDouble.empty() : OptionalDouble.of(NodeConfig.phi(phi)),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                keyspaces,
                false,
                elements(),
                withoutEffect());
    }

    private SortedMap<String, String> elements() {
        var elements = new TreeMap<String, String>();
        values.forEach((element, value) -> {
            if (!value.text().isEmpty()) {
                elements.put(element.xml(), value.text());
            }
        });
        directories.stream().findFirst().ifPresent(first -> elements.put("DataFileDirectory", first.text()));
        return elements;
    }

    /** Checks the rules that involve several elements. */
    private void checkCrossElementRules() {
        if (value(StorageConfElement.PARTITIONER).isEmpty()) {
            problems.error(source, "has no <Partitioner>", "it is required");
        }
        for (var element : REQUIRED_BY_CASSANDRA) {
            if (value(element).isEmpty()) {
                problems.warning(source, "has no <" + element.xml() + ">", "Cassandra 0.6 does not start without it");
            }
        }
        if (seeds.isEmpty()) {
            problems.error(source, "has no <Seed>", "list the seed nodes through which other nodes join the ring");
        }
        boolean isBatch = value(StorageConfElement.COMMIT_LOG_SYNC).equalsIgnoreCase("batch");
        var wanted = isBatch ? StorageConfElement.COMMIT_LOG_SYNC_WINDOW : StorageConfElement.COMMIT_LOG_SYNC_PERIOD;
        var unwanted = isBatch ? StorageConfElement.COMMIT_LOG_SYNC_PERIOD : StorageConfElement.COMMIT_LOG_SYNC_WINDOW;
        var sync = values.get(StorageConfElement.COMMIT_LOG_SYNC);
        if (sync != null && value(wanted).isEmpty()) {
            problems.error(sync.place(), sync.text() + " needs <" + wanted.xml() + ">", "add it");
        }
        if (sync != null && !value(unwanted).isEmpty()) {
            problems.error(sync.place(), sync.text() + " does not allow <" + unwanted.xml() + ">", "remove it");
        }
        for (var directory : directories) {
            if (directory.text().equals(value(StorageConfElement.COMMIT_LOG))) {
                problems.error(
                        directory.place(),
                        "is also the commit log directory",
                        "use separate directories for data and the commit log");
            }
        }
    }

    /** Lists the settings that have no effect, grouped by area. */
    private List<String> withoutEffect() {
        var lines = new ArrayList<String>();
        for (var concern : StorageConfElement.Concern.values()) {
            var names = values.keySet().stream()
                    .filter(element -> element.concern() == concern)
                    .map(StorageConfElement::xml)
                    .toList();
            if (concern != StorageConfElement.Concern.RING && !names.isEmpty()) {
                lines.add(concern + " (" + String.join(", ", names) + ")");
            }
        }
        return lines;
    }
}
