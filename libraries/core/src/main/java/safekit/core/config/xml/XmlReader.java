package safekit.core.config.xml;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import safekit.core.config.Findings;
import safekit.core.config.Position;
import safekit.core.config.xml.XmlScanner.SyntaxError;

/**
 * Reads XML of configuration files into a tree that keeps the place of everything. Existing files
 * contain faults that a standard parser does not accept; this reader accepts some of them with a
 * warning, see {@link XmlTreeBuilder} and docs/decisions/002-own-xml-reader.md. Otherwise it takes
 * a subset of XML 1.0: names are ASCII, a document type is skipped, no entity can be declared, and
 * no other file is ever opened.
 */
public final class XmlReader {
    /** The longest text that is accepted, in characters. */
    public static final int LONGEST_TEXT = 1 << 20;

    private static final int MOST_ATTRIBUTES = 128;

    private static final Pattern DECLARATION =
            Pattern.compile(
                    "<\\?xml\\s+version\\s*=\\s*(\"1.0\"|'1.0')"
                            + "(\\s+encoding\\s*=\\s*(\"[A-Za-z][\\w.-]*\"|'[A-Za-z][\\w.-]*'))?"
                            + "(\\s+standalone\\s*=\\s*(\"(yes|no)\"|'(yes|no)'))?\\s*");

    /** Blanks that Java's {@code isWhitespace} leaves out, and characters without width. */
    private static final Pattern NO_BREAK =
            Pattern.compile("[\u0085\u00a0\u2007\u202f\u200b\u2060\ufeff]");

    /** What .NET writes after the name in a document type. */
    private static final Pattern EMPTY_SUBSET = Pattern.compile("\\[\\s*]\\s*");

    private static final String CURLY_QUOTES = "\u201c\u201d\u201e\u201f\u2033\u2018\u2019\u201a";

    private final Findings findings;
    private final XmlScanner scanner;
    private final XmlTreeBuilder tree;
    private boolean documentTypeSeen;

    private XmlReader(String text, Findings findings) {
        this.findings = findings;
        this.scanner = new XmlScanner(text);
        this.tree = new XmlTreeBuilder(findings);
    }

    /**
     * The elements at the top level in the order of the file; normally there is one. The list is
     * empty when the text cannot be read, and the findings then contain the error. Text outside of
     * elements is an error.
     */
    public static List<XmlElement> read(String text, Findings findings) {
        if (text.length() > LONGEST_TEXT) {
            findings.error(
                    Position.NONE,
                    "the file has " + text.length() + " characters",
                    "a configuration file has at most " + LONGEST_TEXT + " characters",
                    "");
            return List.of();
        }
        return readAnyLength(text, findings);
    }

    /** Reads as {@link #read} does, for a text that SafeKit has written itself. */
    public static List<XmlElement> readAnyLength(String text, Findings findings) {
        String lines = plainBlanks(text.replace("\r\n", "\n").replace('\r', '\n'));
        XmlReader reader = new XmlReader(lines, findings);
        try {
            reader.refuseInvalidCharacters(lines);
            reader.readAll();
            return reader.tree.finish(reader.scanner.position());
        } catch (SyntaxError error) {
            findings.error(
                    error.at(), error.what(), "the file is not readable as XML", error.hint());
            return List.of();
        }
    }

    /**
     * Replaces everything that looks like a blank by a blank, because text that was copied from a
     * web page is full of such characters. A no-break space that is meant can be written as a
     * numeric reference.
     */
    private static String plainBlanks(String text) {
        int mark = text.startsWith("\ufeff") ? 1 : 0;
        return text.substring(0, mark) + NO_BREAK.matcher(text.substring(mark)).replaceAll(" ");
    }

    private void refuseInvalidCharacters(String text) throws SyntaxError {
        for (int index = 0; index < text.length(); index = text.offsetByCodePoints(index, 1)) {
            int character = text.codePointAt(index);
            if (!XmlReferences.isAllowed(character)) {
                throw new SyntaxError(
                        scanner.positionOf(index),
                        "invalid character U+%04X".formatted(character),
                        "remove it");
            }
        }
    }

    private void readAll() throws SyntaxError {
        scanner.take("\ufeff");
        Position start = scanner.position();
        if (scanner.startsWith("<?xml ") || scanner.startsWith("<?xml\n")) {
            String declaration = scanner.takeThrough("?>", "the XML declaration");
            if (!DECLARATION.matcher(declaration).matches()) {
                throw new SyntaxError(
                        start,
                        "the XML declaration is not understood",
                        "write <?xml version=\"1.0\" encoding=\"UTF-8\"?>, or leave it out");
            }
        }
        while (!scanner.atEnd()) {
            if (scanner.startsWith("<")) {
                readMarkup();
            } else {
                readText();
            }
        }
    }

    private void readMarkup() throws SyntaxError {
        Position at = scanner.position();
        if (scanner.startsWith("<!--")) {
            readComment();
        } else if (scanner.take("<![CDATA[")) {
            Position textAt = scanner.position();
            String section = scanner.takeThrough("]]>", "the CDATA section");
            tree.text(new XmlText(section, true, textAt));
        } else if (scanner.take("<!DOCTYPE")) {
            readDocumentType(at);
        } else if (scanner.take("<?")) {
            readInstruction(at);
        } else if (scanner.take("</")) {
            readEndTag(at);
        } else {
            scanner.take("<");
            readStartTag(at);
        }
    }

    private void readComment() throws SyntaxError {
        SyntaxError twoDashes =
                scanner.error(
                        "'--' inside a comment",
                        "write the comment without '--', or close it with '-->' before");
        scanner.take("<!--");
        String comment = scanner.takeThrough("-->", "the comment");
        if (comment.contains("--") || comment.endsWith("-")) {
            throw twoDashes;
        }
    }

    private void readInstruction(Position at) throws SyntaxError {
        String target = scanner.takeName("after '<?'");
        if (!scanner.startsWith("?>") && !scanner.skipBlanks()) {
            throw scanner.error("a blank or '?>' is expected, found " + scanner.found(), "");
        }
        if (target.equalsIgnoreCase("xml")) {
            throw new SyntaxError(
                    at, "the XML declaration is not at the start of the file", "move it there");
        }
        scanner.takeThrough("?>", "the processing instruction");
    }

    private void readDocumentType(Position at) throws SyntaxError {
        if (documentTypeSeen || tree.hasElements()) {
            throw new SyntaxError(
                    at, "the document type is not before the first element", "remove it");
        }
        documentTypeSeen = true;
        if (!scanner.skipBlanks()) {
            throw scanner.error("a blank is expected after '<!DOCTYPE'", "");
        }
        scanner.takeName("after '<!DOCTYPE'");
        scanner.skipBlanks();
        if (scanner.take(">")) {
            return;
        }
        String rest = takeDefinition();
        if (EMPTY_SUBSET.matcher(rest).matches() && scanner.take(">")) {
            return;
        }
        if (rest.indexOf('[') >= 0) {
            throw new SyntaxError(
                    at,
                    "the document type contains declarations",
                    "write <!DOCTYPE safe> only; entities and external files are never resolved");
        }
        if (!scanner.take(">")) {
            throw scanner.error("the document type is not closed", "add '>'");
        }
        findings.warning(
                at,
                "the document type names an external definition",
                "external files are never read",
                "write <!DOCTYPE safe>");
    }

    /** Takes everything up to the first '>' that is not between quotes, or to the end. */
    private String takeDefinition() {
        StringBuilder definition = new StringBuilder();
        char quote = 0;
        while (true) {
            String part = scanner.takeUntil('>');
            for (int at = 0; at < part.length(); at++) {
                char each = part.charAt(at);
                boolean opens = quote == 0 && (each == '"' || each == '\'');
                quote = opens ? each : each == quote ? 0 : quote;
            }
            definition.append(part);
            if (quote == 0 || !scanner.take(">")) {
                return definition.toString();
            }
            definition.append('>');
        }
    }

    private void readText() throws SyntaxError {
        Position at = scanner.position();
        String raw = scanner.takeUntil('<');
        int end = raw.indexOf("]]>");
        if (end >= 0) {
            throw new SyntaxError(
                    new XmlText(raw, false, at).positions().apply(end),
                    "']]>' outside of a CDATA section",
                    "write ]]&gt;");
        }
        if (!tree.isInside() && !raw.isBlank()) {
            throw new SyntaxError(at, "text outside of the elements", "remove it");
        }
        tree.text(new XmlText(XmlReferences.replace(raw, at), false, at));
    }

    private void readEndTag(Position at) throws SyntaxError {
        String name = scanner.takeName("after '</'");
        scanner.skipBlanks();
        if (!scanner.take(">")) {
            throw new SyntaxError(
                    at, "</" + name + " is not closed with '>'", "write </" + name + ">");
        }
        tree.close(name, at);
    }

    private void readStartTag(Position at) throws SyntaxError {
        String name = scanner.takeName("after '<'");
        List<XmlAttribute> attributes = new ArrayList<>();
        boolean blank = scanner.skipBlanks();
        while (!scanner.startsWith(">") && !scanner.startsWith("/>")) {
            if (scanner.atEnd() || scanner.startsWith("<")) {
                throw new SyntaxError(at, "<" + name + " is not closed with '>'", "add '>'");
            }
            if (!blank) {
                throw scanner.error(
                        "a blank, '/>' or '>' is expected in the tag <%s>, found %s"
                                .formatted(name, scanner.found()),
                        "a value has one pair of quotes; a blank separates attributes");
            }
            readAttribute(name, attributes);
            blank = scanner.skipBlanks();
        }
        tree.open(new XmlElement(name, attributes, List.of(), List.of(), at));
        if (scanner.take("/>")) {
            tree.close(name, at);
        } else {
            scanner.take(">");
        }
    }

    private void readAttribute(String element, List<XmlAttribute> attributes) throws SyntaxError {
        Position at = scanner.position();
        String name = scanner.takeName("in the tag <" + element + ">");
        scanner.skipBlanks();
        if (!scanner.take("=")) {
            throw scanner.error(
                    "'=' is expected after the attribute %s, found %s"
                            .formatted(name, scanner.found()),
                    "write " + name + "=\"...\"");
        }
        scanner.skipBlanks();
        char quote = scanner.peek();
        if (quote != '"' && quote != '\'') {
            boolean curly = CURLY_QUOTES.indexOf(quote) >= 0;
            throw scanner.error(
                    "the value of the attribute %s has %s quotes"
                            .formatted(name, curly ? "typographic" : "no"),
                    "write " + name + "=\"...\"" + (curly ? " with straight quotes" : ""));
        }
        scanner.take();
        Position valueAt = scanner.position();
        String raw = scanner.takeUntil(quote);
        int tag = raw.indexOf('<');
        if (tag >= 0 || scanner.atEnd()) {
            throw new SyntaxError(
                    valueAt,
                    "the value of the attribute %s has no closing quote, or holds '<'"
                            .formatted(name),
                    "close the value with " + quote + ", or write &lt; for '<'");
        }
        scanner.take();
        String value = XmlReferences.replace(raw.replace('\n', ' ').replace('\t', ' '), valueAt);
        addAttribute(element, new XmlAttribute(name, value, at, valueAt), attributes);
    }

    private void addAttribute(String element, XmlAttribute added, List<XmlAttribute> attributes)
            throws SyntaxError {
        if (attributes.size() == MOST_ATTRIBUTES) {
            throw new SyntaxError(added.at(), "<" + element + "> has more than 128 attributes", "");
        }
        for (XmlAttribute earlier : attributes) {
            if (earlier.name().equals(added.name())) {
                findings.error(
                        added.at(),
                        "the attribute %s appears twice in <%s>".formatted(added.name(), element),
                        "it was already given at " + earlier.at(),
                        "keep one of them");
                return;
            }
        }
        attributes.add(added);
    }
}
