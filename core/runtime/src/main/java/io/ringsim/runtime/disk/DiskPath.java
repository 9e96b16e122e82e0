package io.ringsim.runtime.disk;

/**
 * Operations on the paths of a disk. A path consists of names separated by {@code /}, and cannot escape the root
 * directory.
 */
public final class DiskPath {
    public static final String ROOT = "";

    private DiskPath() {}

    /**
     * Validates a path and returns it.
     *
     * @throws IllegalArgumentException if a name in the path is empty, {@code .} or {@code ..}
     */
    public static String requireValid(String path) {
        if (path.equals(ROOT)) {
            return path;
        }
        // Scans the names in place, so that validation allocates no array.
        int begin = 0;
        while (begin <= path.length()) {
            int end = path.indexOf('/', begin);
            int length = (end < 0 ? path.length() : end) - begin;
            // The three invalid names are exactly the prefixes of "..".
            boolean isEmptyOrDots = path.regionMatches(begin, "..", 0, length);
            if (isEmptyOrDots) {
                throw new IllegalArgumentException("invalid disk path: \"" + path + "\"");
            }
            begin += length + 1;
        }
        return path;
    }

    public static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns true if the path is a direct child of the directory. */
    static boolean isIn(String path, String directory) {
        int end = path.lastIndexOf('/');
        return end < 0 ? directory.equals(ROOT) : end == directory.length() && path.startsWith(directory);
    }

    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
