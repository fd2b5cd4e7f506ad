package safekit.core.config.module.replication;

import safekit.core.config.xml.ElementReader;

/** Reads {@code <replicated>}. */
final class DirectoryReader {
    private static final int LONGEST_PATH = 4095;

    private DirectoryReader() {}

    static ReplicatedDirectory directory(ElementReader reader) {
        var settings = reader.as(ReplicatedDirectory.class);
        if (!reader.has("commit")) {
            settings = settings.set("commit", null);
        }
        ReplicatedDirectory read =
                settings.parse("dir", text -> absolute(reader, "dir", text))
                        .parse("mode", "read_only"::equals)
                        .parse("image", Image::bytes)
                        .child("tocheck", each -> relative(each, each.required("path")))
                        .child("notreplicated", DirectoryReader::exclusion)
                        .read();
        reader.expect("mode", read.readOnly(), "read_only, or no such attribute");

        reader.expect("image", read.hasImage(), Image.SIZES);
        if (read.hasImage() && !(read.mustExist().isEmpty() && read.exclusions().isEmpty())) {
            reader.errorAt(
                    "image",
                    "an image cannot have <tocheck> or <notreplicated>",
                    "it is replicated as a whole",
                    "remove these elements, or the attribute image");
        }
        return read;
    }

    static String absolute(ElementReader reader, String attribute, String text) {
        if (text.isEmpty()) {
            return text;
        }
        if (!text.startsWith("/")) {
            String hint = text.matches("[A-Za-z]:.*") ? "this is a Windows path" : "";
            reader.invalid(attribute, text, "an absolute path, starting with /", hint);
            return "";
        }
        if (text.length() > LONGEST_PATH) {
            reader.invalid(
                    attribute, text.substring(0, 20) + "...", "a path of at most 4095 bytes", "");
            return "";
        }
        if (Paths.climbs(text)) {
            reader.invalid(attribute, text, "a path without '..'", "");
            return "";
        }
        return Paths.normal(text);
    }

    private static ReplicatedDirectory.Exclusion exclusion(ElementReader reader) {
        String path = reader.text("path", "");
        String expression = reader.text("regexpath", "");
        if (path.isEmpty() == expression.isEmpty()) {
            reader.error(
                    "<notreplicated> needs either path or regexpath",
                    path.isEmpty() ? "it has none of them" : "it has both",
                    "");
        }
        if (expression.isEmpty()) {
            String normal = relative(reader, path);
            reader.expect("path", !normal.isEmpty(), "a path below the replicated directory");
            return new ReplicatedDirectory.ExcludedPath(normal, reader.source());
        }
        boolean inverted = expression.startsWith("!");
        String searched = inverted ? expression.substring(1) : expression;
        if (searched.isEmpty() || searched.indexOf('<') >= 0 || searched.indexOf('>') >= 0) {
            String expected = "a POSIX extended regular expression without < and >";
            reader.invalid("regexpath", expression, expected, "");
        }
        return new ReplicatedDirectory.ExcludedPattern(searched, inverted, reader.source());
    }

    private static String relative(ElementReader reader, String path) {
        if (path.startsWith("/")) {
            String expected = "a path below the replicated directory, without leading /";
            reader.invalid("path", path, expected, "");
        } else if (Paths.climbs(path)) {
            reader.invalid("path", path, "a path without '..'", "");
        }
        return Paths.normal(path);
    }
}
