package io.ringsim.storageconf;

import io.ringsim.data.ComparatorType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.storage.table.ResourceLimits.CacheFractions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Parses a {@code <ColumnFamily>} element of {@code storage-conf.xml} by the rules of Cassandra 0.6. */
final class ColumnFamilies {
    private static final List<String> SAVE_PERIODS =
            List.of("KeyCacheSavePeriodInSeconds", "RowCacheSavePeriodInSeconds");
    private static final List<String> ATTRIBUTES = List.of(
            "Name",
            "ColumnType",
            "CompareWith",
            "CompareSubcolumnsWith",
            "KeysCached",
            "KeysCachedFraction",
            "RowsCached",
            SAVE_PERIODS.get(0),
            SAVE_PERIODS.get(1),
            "Comment");
    private static final List<String> COMPARATORS =
            List.of("BytesType", "AsciiType", "UTF8Type", "LongType", "LexicalUUIDType", "TimeUUIDType");

    /** A cache size: a number of entries, or a fraction of the rows if that is more. */
    private record CacheSize(int entries, double fraction) {
        /**
         * Returns a size that is a fraction of the rows. As in Cassandra 0.6, such a cache has at least one entry. The
         * schema stores only this minimum, which shows that the cache is enabled.
         */
        static CacheSize relative(double fraction) {
            return new CacheSize(fraction > 0 ? 1 : 0, fraction);
        }
    }

    private final XmlElement element;
    private final Problems problems;
    private final String name;

    private ColumnFamilies(XmlElement element, Problems problems) {
        this.element = element;
        this.problems = problems;
        this.name = element.attributes().getOrDefault("Name", "");
    }

    /** Reports all problems of the element, and returns its column family unless the name is invalid. */
    static Optional<StorageConf.ColumnFamily> read(String keyspace, XmlElement element, Problems problems) {
        return new ColumnFamilies(element, problems).read(keyspace);
    }

    private Optional<StorageConf.ColumnFamily> read(String keyspace) {
        checkAttributes();
        String type = readColumnType();
        var columnOrder = attribute("CompareWith", "BytesType", this::parseComparator);
        var subcolumnOrder = attribute("CompareSubcolumnsWith", "BytesType", this::parseComparator);
        var keysName = element.attributes().containsKey("KeysCached") ? "KeysCached" : "KeysCachedFraction";
        Function<String, CacheSize> keysParser =
                keysName.equals("KeysCached") ? this::parseCacheSize : this::parseCacheFraction;
        CacheSize keys = attribute(keysName, "200000", keysParser);
        CacheSize rows = attribute("RowsCached", "0", this::parseCacheSize);
        if (name.isEmpty()) {
            error("Name", "a column family has no name", "use <ColumnFamily Name=\"...\">");
            return Optional.empty();
        } else if (!name.matches("\\w{1,200}")) {
            error("Name", "'" + name + "' is not a valid column family name", "use up to 200 letters, digits and '_'");
            return Optional.empty();
        }
        var id = new TableId(keyspace, name);
        var table = type.equals("Super")
                ? TableMetadata.superFamily(id, columnOrder, subcolumnOrder)
                : TableMetadata.standard(id, columnOrder);
        return Optional.of(new StorageConf.ColumnFamily(
                table.withOptions(TableOptions.defaults().withCaches(keys.entries(), rows.entries())),
                new CacheFractions(keys.fraction(), rows.fraction()),
                "ColumnType=" + type + " CompareWith=" + columnOrder.className()
                        + (table.isSuper() ? " CompareSubcolumnsWith=" + subcolumnOrder.className() : "")
                        + " KeysCached=" + text(keysName, "200000") + " RowsCached=" + text("RowsCached", "0")));
    }

    private String readColumnType() {
        String type = text("ColumnType", "Standard");
        if (!type.equals("Standard") && !type.equals("Super")) {
            error("ColumnType", "ColumnType '" + type + "' of " + name + " is not known", "use Standard or Super");
        } else if (type.equals("Standard") && element.attributes().containsKey("CompareSubcolumnsWith")) {
            error(
                    "CompareSubcolumnsWith",
                    name + " has no subcolumns",
                    "remove CompareSubcolumnsWith, or set ColumnType=\"Super\"");
        }
        return type;
    }

    private void checkAttributes() {
        for (var attribute : element.attributes().keySet()) {
            if (attribute.equals("ColumnSort")) {
                error(attribute, name + " has ColumnSort, which Cassandra 0.6 rejects", "use CompareWith instead");
            } else if (attribute.equals("KeysCachedFraction")) {
                problems.warning(
                        element.attributeSpan(attribute), "KeysCachedFraction is deprecated", "use KeysCached instead");
            } else if (SAVE_PERIODS.contains(attribute) && attribute(attribute, "0", ColumnFamilies::parsePeriod) > 0) {
                problems.warning(
                        element.attributeSpan(attribute),
                        attribute + " has no effect",
                        "caches are not saved, and start empty");
            } else if (!ATTRIBUTES.contains(attribute)) {
                problems.warning(
                        element.attributeSpan(attribute),
                        "Cassandra 0.6 has no attribute " + attribute + " and ignores it",
                        Suggestion.remedy(attribute, ATTRIBUTES));
            }
        }
    }

    private String text(String attribute, String fallback) {
        return element.attributes().getOrDefault(attribute, fallback);
    }

    /** Returns the parsed value of an attribute. If it is invalid, reports an error and returns the default. */
    private <T> T attribute(String attribute, String fallback, Function<String, T> parser) {
        try {
            return parser.apply(text(attribute, fallback));
        } catch (MalformedTextException invalid) {
            error(attribute, attribute + ": " + invalid.description(), invalid.remedy());
            return parser.apply(fallback);
        }
    }

    private void error(String attribute, String description, String remedy) {
        problems.error(element.attributeSpan(attribute), description, remedy);
    }

    private static int parsePeriod(String text) {
        StorageConfElement.atLeast(0).accept(text);
        return Integer.parseInt(text);
    }

    private ComparatorType parseComparator(String text) {
        var simpleName = text.replaceFirst("^org\\.apache\\.cassandra\\.db\\.marshal\\.", "");
        if (!COMPARATORS.contains(simpleName)) {
            throw new MalformedTextException(
                    "comparator '" + text + "' of " + name + " is not known",
                    Suggestion.remedy(simpleName, COMPARATORS));
        }
        return ComparatorType.forClassName(simpleName);
    }

    /** Parses the deprecated {@code KeysCachedFraction}. Unlike in other cache sizes, 1 means all keys. */
    private CacheSize parseCacheFraction(String text) {
        CacheSize size = parseCacheSize(text);
        return !text.endsWith("%") && Double.parseDouble(text) == 1 ? CacheSize.relative(1) : size;
    }

    /** Parses a cache size: a number of entries, a fraction below 1, or a percentage. */
    private CacheSize parseCacheSize(String text) {
        if (!text.matches("(\\d{1,18}(\\.\\d*)?|\\.\\d+)%?")) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid cache size for " + name,
                    "use a number such as 200000, or a percentage such as 10%");
        }
        double number = Double.parseDouble(text.replace("%", ""));
        if (text.endsWith("%")) {
            return CacheSize.relative(number / 100);
        }
        return number < 1 ? CacheSize.relative(number) : new CacheSize((int) number, 0);
    }
}
