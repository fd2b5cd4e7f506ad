package safekit.core.config.xml;

/** A record whose XML form does not follow from its declarations alone. */
public interface CustomXml {
    /** Adjusts the element after the declared attributes and children have been added. */
    void customize(XmlBuilder xml);
}
