package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import safekit.core.config.init.TemplateFiles;
import safekit.linux.file.FileTree;

/** The templates of earlier releases, and those of this source tree. */
final class ReleasedTemplates {
    static final Path ROOT = Path.of(System.getProperty("repository.root"));

    private ReleasedTemplates() {}

    /** The versions whose modules do not record their origin, newest first for each template. */
    static List<TemplateFiles> withoutOrigin() throws IOException {
        return read("packaging/tree/private/conf/released-templates.gz");
    }

    /** Those, after the later versions of the templates that have unsafe scripts. */
    static List<TemplateFiles> all() throws IOException {
        var all = new ArrayList<>(read("programs/safeadmin/src/test/resources/later-templates.gz"));
        all.addAll(withoutOrigin());
        return all;
    }

    /** The last versions of server.safe and docker.safe whose modules had no stubs. */
    static List<TemplateFiles> withFullScripts() throws IOException {
        return read("programs/safeadmin/src/test/resources/templates-of-87c1e46d.gz");
    }

    /** The versions of one template, newest first. */
    static List<TemplateFiles> named(String name) throws IOException {
        return all().stream().filter(each -> nameOf(each).equals(name)).toList();
    }

    static String nameOf(TemplateFiles template) {
        return template.template().replaceAll(".*/|\\.safe$", "");
    }

    private static List<TemplateFiles> read(String file) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(ROOT.resolve(file)))) {
            return TemplateFiles.parse(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
        }
    }

    /** A published template's own files, and the shared scripts of the servers. */
    static TemplateFiles current(String name) throws IOException {
        return layers("application", "unit", name);
    }

    /** The last layer names the template. */
    static TemplateFiles layers(String... layers) throws IOException {
        var files = new TreeMap<String, String>();
        for (String layer : layers) {
            Path directory = ROOT.resolve("templates").resolve(layer);
            for (Path file : FileTree.files(directory)) {
                files.put(
                        directory.relativize(file).toString(),
                        Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return new TemplateFiles("published/" + layers[layers.length - 1] + ".safe", files);
    }

    static void install(TemplateFiles files, Path module) throws IOException {
        for (var file : files.files().entrySet()) {
            Path path = module.resolve(file.getKey());
            Files.createDirectories(FileTree.parent(path));
            Files.writeString(path, file.getValue(), StandardCharsets.ISO_8859_1);
        }
    }
}
