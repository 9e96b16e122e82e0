package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CsvTest {
    @Test
    void quotesSeparatorsQuotesLineBreaksAndOuterSpaces() {
        var table = DataTable.of(List.of("a b", "a,b", "a\"b", "a\nb", " a")).csv("x,y", row -> row);

        assertThat(Csv.of(table)).isEqualTo("\"x,y\"\na b\n\"a,b\"\n\"a\"\"b\"\n\"a\nb\"\n\" a\"\n");
    }

    @Test
    void writesAnEmptyOptionalAsAnEmptyField() {
        var table = DataTable.of(List.of(7)).csv("load", Optional::of).csv("owns", row -> Optional.empty());

        assertThat(Csv.of(table)).isEqualTo("load,owns\n7,\n");
    }
}
