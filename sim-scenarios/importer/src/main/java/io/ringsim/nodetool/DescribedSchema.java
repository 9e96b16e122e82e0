package io.ringsim.nodetool;

import io.ringsim.data.TableId;
import io.ringsim.data.TableOptions;
import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Source;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keyspaces and tables in the output of {@code DESCRIBE}, or in a CQL script.
 *
 * @param names the names of all keyspaces, selected or not
 * @param tables the concatenated text of the statements for each table. The latest statement comes first, so that a
 *     search for an option finds its latest value
 */
public record DescribedSchema(List<String> names, List<Keyspace> keyspaces, SortedMap<TableId, String> tables) {
    /**
     * Matches the start of a CREATE, ALTER or USE statement. For CREATE and ALTER, group 1 is the kind of object, group
     * 2 is the first part of its name, and group 3 is the second part if the name is qualified. For USE, only group 4
     * is set, to the keyspace.
     */
    private static final Pattern STATEMENT = Pattern.compile(
            "(?i)\\b(?:(?:CREATE|ALTER)\\s+(KEYSPACE|TABLE|COLUMNFAMILY|MATERIALIZED\\s+VIEW)\\s+(?:IF\\s+(?:NOT\\s+)?EXISTS\\s+)?"
                    + "\"?(\\w+)\"?(?:\\.\"?(\\w+))?|USE\\s+\"?(\\w+)\"?;)");

    private static final Pattern COMMENT =
            Pattern.compile("(?ims)\\bcomment\\s*=\\s*'[^']*'|/\\*.*?\\*/|^ *(--|//)[^\\n]*");
    private static final Pattern WITHOUT_CLUSTERING =
            Pattern.compile("(?i)PRIMARY\\s+KEY\\s*([,)]|\\(\\s*(\\([^)]*\\)|[^,()]+)\\s*\\))");

    /** Matches the name of an option of UCS or LCS that is not modelled, unless the option has its default value. */
    private static final Pattern IGNORED_OPTION = Pattern.compile("target_sstable_size(?!\\W+1 ?GiB)"
            + "|base_shard_count(?!\\W+4\\b)|sstable_growth(?!\\W+0\\.33)"
            + "|scaling_parameters(?!\\W+T4')|fanout_size(?!\\W+10\\b)");

    private static final Pattern ENTRY = Pattern.compile("\\s*([^:]*[^:\\s])\\s*:\\s*(\\S+)\\s*");

    /**
     * Parses a CQL map such as {@code {'class': 'SimpleStrategy', 'replication_factor': '3'}}. Quotes are optional,
     * because shells remove them, and text outside the braces is skipped.
     *
     * @throws MalformedTextException if the text is not a map
     */
    public static SortedMap<String, String> parseMap(String text) {
        String remedy = "use a map such as {'class': 'NetworkTopologyStrategy', 'dc1': '3'}";
        int start = text.indexOf('{');
        int end = text.indexOf('}', start);
        if (end < 0) {
            throw new MalformedTextException("the map has no closing brace", remedy);
        }
        var map = new TreeMap<String, String>();
        String unquoted = text.substring(start + 1, end).replaceAll("['\"\u2018\u2019\u201C\u201D]", "");
        for (String part : unquoted.split(",", -1)) {
            Matcher entry = ENTRY.matcher(part);
            if (!entry.matches() || map.put(entry.group(1), entry.group(2)) != null) {
                throw new MalformedTextException(
                        "the map entry '" + part.strip() + "' is malformed or repeated", remedy);
            }
        }
        if (!map.containsKey("class")) {
            throw new MalformedTextException("the map has no 'class'", remedy);
        }
        return map;
    }

    static boolean isSystem(String keyspace) {
        return keyspace.matches(
                "system(_(auth|traces|schema|views|virtual_schema|distributed\\w*|cluster_metadata|replicated_keys|backups))?|dse_\\w+");
    }

    /**
     * Reads the statements.
     *
     * @param isSelected whether a keyspace is needed; the others may use unsupported features
     * @param warnings receives a warning for each replicated datacenter that the ring lacks
     */
    static DescribedSchema read(
            Source source, List<String> datacenters, Predicate<String> isSelected, List<String> warnings) {
        // Comments become spaces, so that errors keep their line numbers.
        String text = COMMENT.matcher(String.join("\n", source.lines()))
                .replaceAll(match -> match.group().replaceAll("[^\\n]", " "));
        List<MatchResult> statements = STATEMENT.matcher(text).results().toList();
        var keyspaces = new LinkedHashMap<String, Keyspace>();
        var tables = new TreeMap<TableId, String>();
        var names = new ArrayList<String>();
        String currentKeyspace = "";
        for (int i = 0; i < statements.size(); i++) {
            MatchResult statement = statements.get(i);
            int end = i + 1 < statements.size() ? statements.get(i + 1).start() : text.length();
            String body = text.substring(statement.end(), end);
            try {
                if (statement.group(4) != null) {
                    currentKeyspace = statement.group(4);
                } else if (statement.group(1).equalsIgnoreCase("KEYSPACE")) {
                    currentKeyspace = statement.group(2);
                    names.add(currentKeyspace);
                    if (isImported(currentKeyspace, isSelected)) {
                        keyspaces.put(currentKeyspace, parseKeyspace(currentKeyspace, body, datacenters, warnings));
                    }
                } else {
                    TableId table = table(statement, currentKeyspace);
                    if (!isSystem(table.keyspace())) {
                        tables.merge(table, body, (before, after) -> after + before);
                    }
                }
            } catch (IllegalArgumentException invalid) {
                int line = lineAt(text, statement.start());
                throw BadInputException.at(source.name(), line, String.valueOf(invalid.getMessage()), "", invalid);
            }
        }
        return new DescribedSchema(names, List.copyOf(keyspaces.values()), tables);
    }

    private static boolean isImported(String keyspace, Predicate<String> isSelected) {
        return isSystem(keyspace) ? keyspace.matches("system_(auth|traces|distributed)") : isSelected.test(keyspace);
    }

    /** Returns the 1-based number of the line that contains the offset. */
    private static int lineAt(String text, int offset) {
        return (int) text.chars().limit(offset).filter(c -> c == '\n').count() + 1;
    }

    private static TableId table(MatchResult statement, String currentKeyspace) {
        if (statement.group(3) != null) {
            return new TableId(statement.group(2), statement.group(3));
        }
        if (currentKeyspace.isEmpty()) {
            throw new MalformedTextException(
                    "table " + statement.group(2) + " has no keyspace", "provide the output of DESCRIBE KEYSPACE");
        }
        return new TableId(currentKeyspace, statement.group(2));
    }

    /** Returns the options in an element of {@link #tables}. */
    static ClusterTable.Options options(String body, String defaultCompaction) {
        String map = option("compaction", body)
                .filter(text -> text.contains("class"))
                .orElse("");
        long ttl = findNumber("default_time_to_live", body).orElse(0L);
        var gcGrace = findNumber("gc_grace_seconds", body)
                .map(Duration::ofSeconds)
                .orElse(TableOptions.defaults().gcGrace());
        return new ClusterTable.Options(
                map.isEmpty() ? defaultCompaction : map.replaceFirst("(?s).*?class\\W+(?:\\w+\\.)*(\\w+).*", "$1"),
                ttl == 0 ? Duration.ZERO : gcGrace.plusSeconds(ttl),
                findNumber("sstable_size_in_mb", map).orElse(0L) << 20,
                findNumber("min_sstable_size", map).orElse(0L),
                WITHOUT_CLUSTERING.matcher(body).find(),
                IGNORED_OPTION.matcher(map).results().map(MatchResult::group).toList());
    }

    private static Optional<Long> findNumber(String option, String text) {
        return Pattern.compile("(?i)\\b" + option + "\\W+(\\d{1,12})\\b")
                .matcher(text)
                .results()
                .findFirst()
                .map(match -> Long.parseLong(match.group(1)));
    }

    /** Returns the text of an option whose value is a map, such as {@code compaction = {...}}, including its name. */
    private static Optional<String> option(String name, String body) {
        return Pattern.compile("(?i)\\b" + name + "\\s*=\\s*\\{[^}]*\\}?")
                .matcher(body)
                .results()
                .map(MatchResult::group)
                .findFirst();
    }

    private static Keyspace parseKeyspace(String name, String body, List<String> datacenters, List<String> warnings) {
        Optional<String> tablets = option("tablets", body);
        if (tablets.isPresent() && !tablets.get().matches("(?is).*enabled\\W+false.*")) {
            throw new MalformedTextException(
                    "keyspace " + name
                            + " uses ScyllaDB tablets, which the token ring does not place, so no plan applies to it",
                    "select a keyspace without tablets with --keyspace");
        }
        SortedMap<String, String> options = parseMap(option("replication", body)
                .orElseThrow(() -> new MalformedTextException(
                        "keyspace " + name + " has no replication map", "provide the complete statement")));
        String className = String.valueOf(options.remove("class"));
        for (String key : List.copyOf(options.keySet())) {
            boolean isDatacenter =
                    className.matches("(.*\\.)?NetworkTopologyStrategy") && !key.equals("replication_factor");
            if (isDatacenter && !datacenters.contains(key)) {
                options.remove(key);
                warnings.add("Keyspace " + name + " names datacenter '" + key + "', but the ring has only "
                        + String.join(", ", datacenters) + ". Those replicas are left out. Names are case-sensitive.");
            }
        }
        return new Keyspace(
                name,
                options.isEmpty() && className.endsWith("NetworkTopologyStrategy")
                        ? new NetworkTopologyStrategy(new TreeMap<>())
                        : ReplicationStrategy.of(className, options, datacenters));
    }
}
