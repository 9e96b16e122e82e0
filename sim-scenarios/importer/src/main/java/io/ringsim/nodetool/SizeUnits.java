package io.ringsim.nodetool;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The units in which a command of GNU coreutils prints sizes. They depend on its flags.
 *
 * @param block the size for which a number without a suffix stands, such as {@code 1K}; empty if it is unknown
 * @param isDecimal whether a suffix such as {@code G} is a power of 1,000
 * @param isBinary whether a flag shows that it is a power of 1,024, which is also the default
 */
record SizeUnits(String command, String block, boolean isDecimal, boolean isBinary) {
    static final SizeUnits UNKNOWN = new SizeUnits("", "", /* isDecimal= */ false, /* isBinary= */ false);
    static final SizeUnits BYTES = UNKNOWN.withBlock("1");

    /** Stands for several commands of one line whose units differ. */
    private static final SizeUnits MIXED = new SizeUnits("several", "", /* isDecimal= */ false, /* isBinary= */ false);

    /** The last command of a pipeline that prints sizes, and its arguments. */
    private static final Pattern COMMAND =
            Pattern.compile(".*(?:^|[\\s'\"]|bin/)(df|du|ls|find|stat|wc)((?:[\\s'\"][^|;&]*)?)(?:[|;&].*)?");

    private static final Pattern NESTED_COMMAND = Pattern.compile("\\$\\([^)]*|`[^`]*`?");
    private static final Pattern BLOCK_SIZE = Pattern.compile(" (?:-[a-z]*B ?|--block-size[= ])(\\d*[kKMGT]?i?B?)");
    private static final Pattern SIZE = Pattern.compile("([\\d.,]*)([kKMGTP]?)(i?B?)");

    /**
     * Returns the units of the wanted commands in a line. They are unknown if the line has only other commands, and the
     * result is empty if it has none.
     */
    static Optional<SizeUnits> ofCommands(String line, Predicate<String> isWanted) {
        List<SizeUnits> shown = Stream.of(line.split(";|&&|\\|\\|", -1))
                .flatMap(pipeline -> ofPipeline(pipeline).stream())
                .toList();
        return shown.stream()
                .filter(units -> isWanted.test(units.command))
                .reduce((first, next) ->
                        first.block.equals(next.block) && first.isDecimal == next.isDecimal ? next : MIXED)
                .or(() -> shown.isEmpty() ? Optional.empty() : Optional.of(UNKNOWN));
    }

    private static Optional<SizeUnits> ofPipeline(String pipeline) {
        var command = COMMAND.matcher(pipeline);
        if (!command.matches()) {
            return Optional.empty();
        }
        String name = command.group(1);
        String flags = NESTED_COMMAND.matcher(command.group(2)).replaceAll("");
        var blockSize = BLOCK_SIZE.matcher(flags);
        String block = blockSize.find() && !blockSize.group(1).isEmpty() ? blockSize.group(1) : blockOf(name, flags);
        boolean isDecimal = flags.contains(" --si") || (name.equals("df") && hasFlag(flags, 'H'));
        boolean isBinary = !isDecimal && (hasFlag(flags, 'h') || flags.contains(" --human"));
        return Optional.of(new SizeUnits(name, block, isDecimal, isBinary));
    }

    private static String blockOf(String command, String flags) {
        boolean countsBytes = command.equals("du") && (hasFlag(flags, 'b') || flags.contains(" --bytes"));
        if (command.equals("df") || (command.equals("du") && !countsBytes)) {
            if (hasFlag(flags, 'g')) { // of BSD and macOS
                return "1G";
            }
            return hasFlag(flags, 'm') ? "1M" : "1K";
        }
        boolean listsBlocks = command.equals("ls") && hasFlag(flags, 's') && !hasFlag(flags, 'l');
        if (listsBlocks || flags.contains("%k")) {
            return "1K";
        }
        return flags.contains("%b") ? "512" : "1";
    }

    private static boolean hasFlag(String flags, char flag) {
        return Pattern.compile(" -[a-zA-Z]*" + flag).matcher(flags).find();
    }

    SizeUnits withBlock(String size) {
        return new SizeUnits(command, size, isDecimal, isBinary);
    }

    /** Returns whether the suffix of a size may be decimal, because neither a flag nor the block size says otherwise. */
    boolean mayBeDecimal(String size) {
        return !isBinary && !LoadSize.isDecimal(size) && !block.endsWith(size.substring(size.length() - 1));
    }

    SizeUnits asDecimal() {
        return new SizeUnits(command, block, /* isDecimal= */ true, /* isBinary= */ false);
    }

    /** Returns whether the unit of a size is unknown: commands disagree, or neither a suffix, a command nor a header gave one. */
    boolean isAmbiguous(String size) {
        return command.equals(MIXED.command) || (block.isEmpty() && size.matches("[\\d.,]*[1-9][\\d.,]*"));
    }

    /** Returns the bytes of a size, or empty if it is invalid. */
    OptionalLong bytes(String size) {
        double bytes = scale(size) * (LoadSize.isDecimal(size) ? scale(block) : 1);
        return bytes < Long.MAX_VALUE ? OptionalLong.of((long) bytes) : OptionalLong.empty();
    }

    /** Returns the number times its suffix, or NaN. In coreutils, {@code GB} is always decimal, and {@code GiB} binary. */
    private double scale(String size) {
        var parts = SIZE.matcher(size);
        if (!parts.matches() || !(parts.group(1).isEmpty() || LoadSize.isDecimal(parts.group(1)))) {
            return Double.NaN;
        }
        double number =
                parts.group(1).isEmpty() ? 1 : Double.parseDouble(parts.group(1).replace(',', '.'));
        int power = parts.group(2).isEmpty()
                ? 0
                : 1 + "KMGTP".indexOf(parts.group(2).toUpperCase(Locale.ROOT));
        boolean isThousands =
                parts.group(3).isEmpty() ? isDecimal : parts.group(3).equals("B");
        return number * StrictMath.pow(isThousands ? 1000 : 1024, power);
    }
}
