package io.ringsim.storage.table;

import io.ringsim.storage.disk.CorruptFileException;
import java.util.List;
import java.util.regex.Pattern;

/** The subdirectories of a table's directory that hold the SSTables of its secondary indexes. */
public final class IndexDirectories {
    private static final String SUFFIX = "_idx";
    private static final Pattern INDEX_FILE = Pattern.compile("(.*-\\p{XDigit}{1,16}" + SUFFIX + ")/[^/]+");

    private IndexDirectories() {}

    static String of(String tableDirectory, String indexName, long fingerprint) {
        return tableDirectory + "/" + indexName + "-" + Long.toHexString(fingerprint) + SUFFIX;
    }

    /**
     * Returns the paths of a table's index directories.
     *
     * @param table the path of the table's directory
     * @param names the listing of that directory
     */
    public static List<String> findAll(String table, List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(SUFFIX + "/"))
                .map(name -> table + "/" + name.substring(0, name.length() - 1))
                .toList();
    }

    /**
     * Returns the message for a corrupt SSTable file. For an index file, the remedy is a rebuild instead of a backup
     * or repair. The directory must be deleted, because a starting node does not verify every byte of its indexes.
     */
    public static String describe(CorruptFileException corrupt) {
        var file = INDEX_FILE.matcher(corrupt.path());
        return file.matches()
                ? corrupt.finding() + "; stop the node, delete the index directory " + file.group(1)
                        + ", and start the node, which rebuilds the index from the table"
                : String.valueOf(corrupt.getMessage());
    }
}
