package safekit.core.config.xml;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.Parsed;
import safekit.core.config.Position;

/**
 * Turns the bytes of a configuration file into text, whatever editor has saved it. Valid UTF-8 is
 * read as UTF-8. Otherwise a byte-order mark counts, then the encoding that the file declares. The
 * resulting text declares UTF-8, so that it can be written as that.
 */
public final class XmlBytes {
    private static final int DECLARATION_MAX = 256;
    private static final Pattern DECLARED =
            Pattern.compile(
                    "^\\s*<\\?xml\\s[^>]*?encoding\\s*=\\s*[\"']([^\"'>]*)[\"']", Pattern.DOTALL);

    private XmlBytes() {}

    /** The text, or a finding with the place of what cannot be read. */
    public static Parsed<String> decode(String file, byte[] bytes) {
        Findings findings = new Findings(file);
        Charset marked = marked(bytes);
        String text =
                marked == null ? unmarked(bytes, findings) : read(bytes, marked, "", findings);
        return new Parsed<>(text, findings.inReadingOrder());
    }

    /** The encoding that a byte-order mark shows, or zeros around the first '&lt;'. */
    private static @Nullable Charset marked(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        return switch (first) {
            case 0xfffe, 0x3c00 -> StandardCharsets.UTF_16LE;
            case 0xfeff, 0x003c -> StandardCharsets.UTF_16BE;
            default -> null;
        };
    }

    private static @Nullable String unmarked(byte[] bytes, Findings findings) {
        String begin =
                new String(
                        bytes,
                        0,
                        Math.min(bytes.length, DECLARATION_MAX),
                        StandardCharsets.ISO_8859_1);
        Matcher matcher = DECLARED.matcher(begin);
        String name = matcher.find() ? matcher.group(1) : "";
        Charset declared = known(name);
        String text = strictly(bytes, StandardCharsets.UTF_8);
        if (text == null) {
            // Bytes that begin as ASCII are not UTF-16, whatever the file declares.
            return declared == null || declared.name().startsWith("UTF-")
                    ? read(bytes, StandardCharsets.UTF_8, name, findings)
                    : read(bytes, declared, name, findings);
        }
        boolean plain = text.length() == bytes.length;
        if (!plain && declared != null && !declared.equals(StandardCharsets.UTF_8)) {
            findings.warning(
                    new Position(1, 1 + matcher.start(1)),
                    "the file is read as UTF-8, its actual encoding, not as " + name,
                    "the declared encoding is wrong",
                    "write encoding=\"UTF-8\"");
        }
        return text;
    }

    private static @Nullable Charset known(String name) {
        try {
            return name.isEmpty() ? null : Charset.forName(name);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
            return null;
        }
    }

    private static @Nullable String strictly(byte[] bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    private static @Nullable String read(
            byte[] bytes, Charset charset, String declared, Findings findings) {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(1 + (int) (bytes.length * decoder.maxCharsPerByte()));
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            boolean unknown = !declared.isEmpty() && known(declared) == null;
            findings.error(
                    end(text),
                    "not " + charset.name(),
                    unknown
                            ? "the declared encoding '" + declared + "' is not known"
                            : "no character begins with byte %02X here"
                                    .formatted(bytes[in.position()] & 0xff),
                    "save it as UTF-8, or declare its encoding, as"
                            + " <?xml version=\"1.0\" encoding=\"windows-1252\"?>");
            return null;
        }
        String unmarked = text.startsWith("\ufeff") ? text.substring(1) : text;
        Matcher matcher = DECLARED.matcher(unmarked);
        return matcher.find()
                ? unmarked.substring(0, matcher.start(1))
                        + "UTF-8"
                        + unmarked.substring(matcher.end(1))
                : unmarked;
    }

    /** The place after the last character of a text. */
    private static Position end(String text) {
        List<String> lines = List.of(text.split("\r\n|\r|\n", -1));
        return new Position(lines.size(), lines.getLast().length() + 1);
    }
}
