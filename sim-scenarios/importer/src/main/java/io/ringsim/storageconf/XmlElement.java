package io.ringsim.storageconf;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * An XML element that knows its position in the file.
 *
 * @param text the element's own text, without surrounding white space
 * @param contentSpan the position after the start tag
 */
record XmlElement(
        String name,
        NavigableMap<String, String> attributes,
        String text,
        List<XmlElement> children,
        SourceSpan contentSpan) {
    private static final int MAX_DEPTH = 50;

    /** Returns the root element, or reports an error and returns empty. DTDs and external entities are rejected. */
    static Optional<XmlElement> parse(Source source, Problems problems) {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        Optional<XmlElement> root = Optional.empty();
        try {
            var xml = factory.createXMLStreamReader(new StringReader(source.text()));
            while (xml.hasNext()) {
                int event = xml.next();
                if (event == XMLStreamConstants.DTD) {
                    problems.error(
                            spanAt(source, xml.getLocation()),
                            "document type declarations are not supported",
                            "remove <!DOCTYPE ...>");
                    return Optional.empty();
                } else if (event == XMLStreamConstants.START_ELEMENT) {
                    root = Optional.of(read(xml, source));
                }
            }
            xml.close();
            return root;
        } catch (XMLStreamException invalid) {
            problems.error(
                    spanAt(source, invalid.getLocation()),
                    "invalid XML: " + String.valueOf(invalid.getMessage()).replaceFirst("(?s).*Message: ", ""),
                    "check the element that begins or ends there");
            return Optional.empty();
        }
    }

    /** Returns the character at a location of the parser, or the start of the file if the location is unknown. */
    private static SourceSpan spanAt(Source source, @Nullable Location location) {
        int line = location == null ? 1 : Math.max(1, location.getLineNumber());
        int column = location == null ? 1 : Math.max(1, location.getColumnNumber());
        return new SourceSpan(source, line, column, /* length= */ 1);
    }

    private static XmlElement read(XMLStreamReader xml, Source source) throws XMLStreamException {
        var name = xml.getLocalName();
        int line = xml.getLocation().getLineNumber();
        int column = xml.getLocation().getColumnNumber();
        var attributes = new TreeMap<String, String>();
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        }
        var text = new StringBuilder();
        var children = new ArrayList<XmlElement>();
        for (int event = xml.next(); event != XMLStreamConstants.END_ELEMENT; event = xml.next()) {
            if (event == XMLStreamConstants.START_ELEMENT) {
                children.add(read(xml, source));
            } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                text.append(xml.getText());
            }
        }
        var value = text.toString().strip();
        return new XmlElement(
                name, attributes, value, children, new SourceSpan(source, line, column, Math.max(1, value.length())));
    }

    List<XmlElement> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }

    /** Returns the position of the start tag. */
    SourceSpan tagSpan() {
        return findInTag(Pattern.compile("^(<" + Pattern.quote(name) + ")")).orElse(contentSpan);
    }

    /** Returns the position of an attribute, or of the start tag if the attribute is absent. */
    SourceSpan attributeSpan(String attribute) {
        return findInTag(Pattern.compile("\\b(" + Pattern.quote(attribute) + "\\s*=\\s*(\"[^\"]*\"|'[^']*'))"))
                .orElseGet(this::tagSpan);
    }

    /** The parser reports only where a start tag ends, so this method searches its lines backwards. */
    private Optional<SourceSpan> findInTag(Pattern pattern) {
        for (int line = contentSpan.line(); line > 0; line--) {
            var lineText = contentSpan.source().line(line);
            int end = line == contentSpan.line()
                    ? Math.min(lineText.length(), contentSpan.column() - 1)
                    : lineText.length();
            int start = lineText.lastIndexOf('<', end - 1);
            var matcher = pattern.matcher(lineText).region(Math.max(0, start), end);
            if (matcher.find()) {
                return Optional.of(new SourceSpan(
                        contentSpan.source(),
                        line,
                        matcher.start(1) + 1,
                        matcher.group(1).length()));
            } else if (start >= 0) {
                break;
            }
        }
        return Optional.empty();
    }
}
