package io.ringsim.runtime.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.diagram.SequenceDiagram.Row;
import io.ringsim.runtime.diagram.SequenceDiagram.Style;
import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

class SequenceDiagramTest {
    private static String draw(String to, Style style, boolean isHighlighted) {
        var row = new Row("1s", "a", to, "Ping", "Ping[1]", style, isHighlighted);
        return new SequenceDiagram("title", List.of("a", "b"), List.of(row)).toSvg();
    }

    @Test
    void anArrowEndsAtItsReceiverUnlessTheMessageIsLost() {
        assertThat(draw("b", Style.NORMAL, false)).contains("class=\"normal\" d=\"M175 100 H345 ", ">Ping</text>");
        assertThat(draw("b", Style.LOST, false)).contains("class=\"lost\" d=\"M175 100 H294 ");
    }

    @Test
    void aMessageToItsSenderIsALoop() {
        assertThat(draw("a", Style.TIMER, false)).contains("d=\"M175 92 h20 V100 H175 ");
    }

    @Test
    void aGapHasNoArrow() {
        assertThat(draw("unknown", Style.GAP, false)).contains(">1s</text>").doesNotContain("Ping");
    }

    @Test
    void onlyAHighlightedRowHasABackground() {
        assertThat(draw("b", Style.NORMAL, true)).contains("class=\"highlight\"");
        assertThat(draw("b", Style.NORMAL, false)).doesNotContain("class=\"highlight\"");
    }

    @Test
    void aLongDetailIsWrappedWithoutLosingAWord() {
        var row = new Row("1s", "a", "b", "Ping", "", Style.NORMAL, false, List.of("word ".repeat(40) + "end"));

        var svg = new SequenceDiagram("title", List.of("a", "b"), List.of(row)).toSvg();

        assertThat(svg.split("word", -1)).hasSize(41);
        assertThat(svg).contains("end</text>").doesNotContain("word ".repeat(16));
    }

    @Test
    void noTextBecomesMarkup() throws Exception {
        var text = "<script>&%s]]>\0\ud800";
        var row = new Row(text, text, text, text, text, Style.FAILED, false);
        var svg = new SequenceDiagram(text, List.of(text), List.of(row)).toSvg();

        var document =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));

        assertThat(document.getElementsByTagName("script").getLength()).isZero();
        assertThat(document.getElementsByTagName("title").item(0).getTextContent())
                .isEqualTo("<script>&%s]]>\ufffd\ufffd");
    }
}
