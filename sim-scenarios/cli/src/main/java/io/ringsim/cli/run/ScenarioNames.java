package io.ringsim.cli.run;

import io.ringsim.file.ScenarioReader;
import io.ringsim.report.FolderFiles;
import io.ringsim.storage.disk.PlatformFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns unique names to the scenarios of one command, because each scenario needs its own run folder and JUnit test
 * case.
 */
final class ScenarioNames {
    private static final int HASH_LENGTH = 6;

    private final Map<String, String> namesByFile = new LinkedHashMap<>();

    /**
     * Adds a scenario file. If the file was found in a subdirectory of the argument, the path of that subdirectory
     * becomes a prefix of the name.
     *
     * @param argument the file or directory that the user gave
     * @param name the name that the scenario declares
     */
    void add(String argument, String file, String name) {
        Path parent = absolute(file).resolveSibling("");
        boolean isNested = Files.isDirectory(Path.of(argument)) && parent.startsWith(absolute(argument));
        namesByFile.put(
                file,
                isNested ? toDottedName(absolute(argument).relativize(parent).resolve(name + ".yaml")) : name);
    }

    /**
     * Returns the unique name of each file. Files with equal names are named after their paths below their common
     * parent. If these names are equal too, a hash of the path is appended.
     */
    Map<String, String> assignUniqueNames() {
        for (var files : duplicateNames()) {
            Path commonParent = absolute(files.get(0));
            for (String file : files) {
                while (!absolute(file).startsWith(commonParent)) {
                    commonParent = commonParent.resolveSibling("");
                }
            }
            for (String file : files) {
                namesByFile.put(file, toDottedName(commonParent.relativize(absolute(file))));
            }
        }
        for (var files : duplicateNames()) {
            for (String file : files) {
                namesByFile.merge(file, "-" + FolderFiles.digest(file).substring(0, HASH_LENGTH), String::concat);
            }
        }
        return namesByFile;
    }

    /** Returns the groups of files that would share a folder, on a file system that ignores case. */
    private List<List<String>> duplicateNames() {
        var groups = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        namesByFile.forEach(
                (file, name) -> groups.computeIfAbsent(FolderFiles.toDirectoryName(name), any -> new ArrayList<>())
                        .add(file));
        return groups.values().stream().filter(files -> files.size() > 1).toList();
    }

    private static String toDottedName(Path relative) {
        return ScenarioReader.nameOf(Path.of(PlatformFiles.withSlashes(relative).replace('/', '.')));
    }

    static Path absolute(String file) {
        return Path.of(file).toAbsolutePath().normalize();
    }
}
