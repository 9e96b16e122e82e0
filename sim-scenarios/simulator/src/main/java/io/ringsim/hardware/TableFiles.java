package io.ringsim.hardware;

import io.ringsim.data.TableId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.KeptDirectory;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Lists and corrupts the files in the table directories of a simulated disk. */
final class TableFiles {
    /** The distance between two flipped bits. It is small, so that almost any read of a corrupt file meets one. */
    private static final int FLIP_INTERVAL_BYTES = 4 << 10;

    private TableFiles() {}

    /** Permanently flips bits throughout up to {@code count} random data files, and returns their paths. */
    static List<String> corrupt(SimulatedDisk disk, Collection<TableId> tables, int count, Randomness random)
            throws IOException {
        var paths = listDataFiles(disk, tables);
        random.shuffle(paths);
        var chosenPaths = paths.subList(0, Math.min(count, paths.size()));
        for (var path : chosenPaths) {
            flipBits(disk, path, random);
        }
        return chosenPaths;
    }

    private static List<String> listDataFiles(SimulatedDisk disk, Collection<TableId> tables) throws IOException {
        var paths = new ArrayList<String>();
        var directories =
                new ArrayList<>(tables.stream().map(TableDirectories::pathOf).toList());
        directories.add(KeptDirectory.PATH);
        for (var directory : directories) {
            for (var name : disk.list(directory)) {
                if (SSTableId.ofData(name).isPresent()) {
                    paths.add(directory + "/" + name);
                }
            }
        }
        return paths;
    }

    private static void flipBits(SimulatedDisk disk, String path, Randomness random) throws IOException {
        long size;
        try (var file = disk.openRead(path)) {
            size = file.size();
        }
        long firstOffset = random.nextLong(Math.min(size, FLIP_INTERVAL_BYTES));
        for (long offset = firstOffset; offset < size; offset += FLIP_INTERVAL_BYTES) {
            disk.flip(path, offset, random.nextInt(Byte.SIZE));
        }
    }
}
