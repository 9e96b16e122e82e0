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

/** Names the scenarios of one command. The names differ, because each scenario needs its own folder and test case. */
final class ScenarioNames {
    private final Map<String, String> byFile = new LinkedHashMap<>();

    /** Adds a file that an argument stands for. The name gets the subdirectories below the argument as a prefix. */
    void add(String argument, String file, String name) {
        Path parent = absolute(file).resolveSibling("");
        boolean isNested = Files.isDirectory(Path.of(argument)) && parent.startsWith(absolute(argument));
        byFile.put(file, isNested ? dotted(absolute(argument).relativize(parent).resolve(name + ".yaml")) : name);
    }

    /** Returns the name of each file. Equal names are replaced by paths, and if those are equal too, a hash is appended. */
    Map<String, String> unique() {
        for (var files : duplicateNames()) {
            Path common = absolute(files.get(0));
            for (String file : files) {
                while (!absolute(file).startsWith(common)) {
                    common = common.resolveSibling("");
                }
            }
            for (String file : files) {
                byFile.put(file, dotted(common.relativize(absolute(file))));
            }
        }
        duplicateNames()
                .forEach(files -> files.forEach(file ->
                        byFile.merge(file, "-" + FolderFiles.digest(file).substring(0, 6), String::concat)));
        return byFile;
    }

    /** Returns the groups of files that would share a folder, on a file system that ignores case. */
    private List<List<String>> duplicateNames() {
        var groups = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        byFile.forEach((file, name) -> groups.computeIfAbsent(FolderFiles.name(name), any -> new ArrayList<>())
                .add(file));
        return groups.values().stream().filter(files -> files.size() > 1).toList();
    }

    private static String dotted(Path relative) {
        return ScenarioReader.nameOf(Path.of(PlatformFiles.withSlashes(relative).replace('/', '.')));
    }

    static Path absolute(String file) {
        return Path.of(file).toAbsolutePath().normalize();
    }
}
