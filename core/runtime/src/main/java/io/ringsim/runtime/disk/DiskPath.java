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
    public static String checked(String path) {
        for (int begin = 0; begin <= path.length() && !path.equals(ROOT); ) {
            int end = path.indexOf('/', begin);
            int length = (end < 0 ? path.length() : end) - begin;
            if (length == 0 || (length <= 2 && path.startsWith("..".substring(0, length), begin))) {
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
