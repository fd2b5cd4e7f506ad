package safekit.core.config.xml;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Position;

/**
 * An element with its attributes, children and texts, each in the order of the file, and the place
 * of its start tag's {@code <}.
 */
public record XmlElement(
        String name,
        List<XmlAttribute> attributes,
        List<XmlElement> children,
        List<XmlText> texts,
        Position at) {

    public XmlElement {
        attributes = List.copyOf(attributes);
        children = List.copyOf(children);
        texts = List.copyOf(texts);
    }

    /** The attribute with this name, or null. */
    public @Nullable XmlAttribute attribute(String attribute) {
        for (XmlAttribute candidate : attributes) {
            if (candidate.name().equals(attribute)) {
                return candidate;
            }
        }
        return null;
    }

    /** The value of the attribute; empty if the element does not have it. */
    public String value(String attribute) {
        XmlAttribute found = attribute(attribute);
        return found == null ? "" : found.value();
    }

    public List<XmlElement> children(String tag) {
        return children.stream().filter(child -> child.name().equals(tag)).toList();
    }

    /** The place of the attribute's name, or of the element when it has no such attribute. */
    public Position placeOf(String attribute) {
        XmlAttribute found = attribute(attribute);
        return found == null ? at : found.at();
    }

    public XmlElement withChildren(List<XmlElement> others) {
        return new XmlElement(name, attributes, others, texts, at);
    }

    public XmlElement withAttributes(List<XmlAttribute> others) {
        return new XmlElement(name, others, children, texts, at);
    }
}
