package safekit.cli;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** SAFEBIN/xpathGet, with which the scripts of SafeKit 8.2's modules read their configuration. */
public final class XpathGet {
    private XpathGet() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    /** Returns the exit code, which is also 0 if nothing matches. */
    static int run(List<String> arguments, PrintStream out, PrintStream errors) {
        if (arguments.size() != 2) {
            errors.println("usage: xpathGet XPATH FILE");
            return 2;
        }
        String expression = arguments.getFirst();
        try {
            var parsers = DocumentBuilderFactory.newDefaultInstance();
            parsers.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            Document document = parsers.newDocumentBuilder().parse(new File(arguments.getLast()));
            XPath xpath = XPathFactory.newDefaultInstance().newXPath();
            if (xpath.evaluateExpression(expression, document).value() instanceof XPathNodes all) {
                all.forEach(node -> out.println(node.getTextContent()));
            } else {
                out.println(xpath.evaluate(expression, document));
            }
            return 0;
        } catch (XPathExpressionException e) {
            errors.printf(
                    "xpathGet: '%s' is no XPath expression: %s%n", expression, e.getMessage());
            return 2;
        } catch (IOException | SAXException | ParserConfigurationException e) {
            errors.printf("xpathGet: %s cannot be read: %s%n", arguments.getLast(), e.getMessage());
            return 1;
        }
    }
}
