package safekit.core.config.xml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.core.config.Position;

/** Builds an element from a record. Places are those where the record was written. */
public final class XmlBuilder {
    private String name;
    private final Source source;
    private final Map<String, XmlAttribute> attributes = new LinkedHashMap<>();
    private final List<XmlBuilder> children = new ArrayList<>();
    private final List<XmlText> texts = new ArrayList<>();

    /** An element without attributes and children. */
    public XmlBuilder(String name, Source source) {
        this.name = name;
        this.source = source;
    }

    /** Appends an attribute, or replaces its value in place. */
    public XmlBuilder set(String attribute, String value) {
        Position at = source.of(attribute);
        attributes.put(attribute, new XmlAttribute(attribute, value, at, at));
        return this;
    }

    public XmlBuilder remove(String attribute) {
        attributes.remove(attribute);
        return this;
    }

    public void rename(String other) {
        name = other;
    }

    /** Appends a child and returns it. */
    public XmlBuilder add(String child, Source from) {
        children.add(new XmlBuilder(child, from));
        return children.getLast();
    }

    XmlBuilder addWrapper(String child) {
        return add(child, source);
    }

    /** The child with this name, which is appended if there is none. */
    XmlBuilder section(String child) {
        return children.stream()
                .filter(each -> each.name.equals(child))
                .findFirst()
                .orElseGet(() -> add(child, Source.NOWHERE));
    }

    /** Adds a CDATA section. */
    public XmlBuilder addText(String text, Position at) {
        texts.add(new XmlText(text, true, at));
        return this;
    }

    /** The finished element. */
    public XmlElement build() {
        List<XmlElement> built = children.stream().map(XmlBuilder::build).toList();
        return new XmlElement(name, List.copyOf(attributes.values()), built, texts, source.at());
    }
}
