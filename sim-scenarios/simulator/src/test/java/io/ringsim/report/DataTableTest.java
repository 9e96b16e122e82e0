package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataTableTest {
    private record File(String name, long size, Optional<String> owner) {}

    private static final DataTable<File> FILES = DataTable.of(
                    List.of(new File("<a>", 2048, Optional.of("n1")), new File("b", 1, Optional.empty())))
            .text("Name", File::name)
            .csv("name")
            .bytes("Size", File::size)
            .csv("size_bytes")
            .text("Owner", File::owner);

    private static String render(Markup markup) {
        var out = new StringBuilder();
        markup.render(out);
        return out.toString().replace("\n", "");
    }

    @Test
    void csvHasOnlyTheFieldsAndDoesNotFormatThem() {
        assertThat(Csv.of(FILES)).isEqualTo("name,size_bytes\n<a>,2048\nb,1\n");
    }

    @Test
    void htmlFormatsAlignsAndEscapesByTheTypeOfTheColumn() {
        assertThat(render(HtmlTable.of("Files", FILES)))
                .containsPattern("<th scope=\"row\">&lt;a&gt;</th><td class=\"number\">2[.0]* KiB</td><td>n1</td>")
                .contains("<td></td></tr>");
    }

    @Test
    void aRemovedColumnStaysInCsv() {
        assertThat(render(HtmlTable.of("Files", FILES.withoutColumns("Size")))).doesNotContain("KiB");
        assertThat(Csv.of(FILES.withoutColumns("Size"))).isEqualTo(Csv.of(FILES));
    }

    @Test
    void aTruncatedTableSaysWhereTheOtherRowsAre() {
        assertThat(render(HtmlTable.ofFirstRows(1, 2, "file", "files.csv", FILES)))
                .contains("The first 1 of 2 files; see files.csv for all")
                .doesNotContain(">b<");
        assertThat(render(HtmlTable.ofFirstRows(2, 2, "file", "files.csv", FILES)))
                .contains("<caption>2 files<");
    }
}
