package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** {@code anontool} on the snapshot of a pair whose logs name people, hosts and files. */
class AnonymizedSnapshotTest extends OnTwoNodes {
    private static final String PRESTART =
            """
            #!/bin/sh
            echo "serving $CUSTOMER from $(hostname); errors go to jane.roe@globex.example"
            """;
    private static final Pattern ADDRESS = Pattern.compile("(?<=inet6? |link/ether )[^/ ]+");

    AnonymizedSnapshotTest() {
        super(NotesModule.quick().withReplication("reidetail", "on"));
    }

    @Test
    void no_name_and_no_address_of_the_lab_remains() throws IOException {
        node1.script("prestart", PRESTART);
        node1.sh(
                        "sed -i 's|<var name=\"NOTES_PORT\"|<var name=\"CUSTOMER\" value=\"Initech Ltd\"/>&|'"
                                + " safekit/modules/notes/conf/userconfig.xml"
                                + " && echo 1 >'replicated/salary of Milton.ods'")
                .orThrow();
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        node1.safekit("module", "install", "-m", "billing", "mirror.safe").orThrow();
        pair.paired();
        node1.order("swap", "-u", "lumbergh@198.51.100.7").becomes("SECOND Ready");
        node2.order("maintenance", "on", "--for", "1h", "--reason", "audit by Chotchkies");
        node1.order("snapshot", "/tmp/pair.zip");

        String said =
                node1.safekit(
                                "-r",
                                "anontool",
                                "anonymize-snapshot",
                                "-insnapshotfile",
                                "/tmp/pair.zip")
                        .orThrow()
                        .out();

        String before = unpacked("/tmp/pair.zip");
        String after = unpacked("/tmp/pair-anon.zip");
        for (String original : originals()) {
            assertThat(before.contains(original)).as("the snapshot has " + original).isTrue();
            assertThat(after.lines().filter(line -> line.contains(original)))
                    .as(original)
                    .isEmpty();
        }
        assertThat(said).contains("generic: default, private");
        assertThat(after.lines())
                .anyMatch(line -> line.matches("snapshot_anon2-node_anon1-module/.*/why.txt"))
                .anyMatch(line -> line.endsWith("local state second ready"))
                .anyMatch(line -> line.contains("virtual ip 240.0.0."));
    }

    private List<String> originals() {
        var originals =
                new ArrayList<>(
                        List.of(
                                "node1 node2 notes billing initech jane globex milton lumbergh chotchkies 198.51.100.7"
                                        .split(" ", -1)));
        originals.add(node1.replicated().toString());
        originals.add(pair.virtualAddress());
        for (Node node : pair.nodes()) {
            ADDRESS.matcher(node.sh("ip address").orThrow().out())
                    .results()
                    .map(MatchResult::group)
                    .filter(address -> !address.equals("127.0.0.1") && !address.equals("::1"))
                    .forEach(originals::add);
        }
        return originals;
    }

    /** The names and contents of all files, in lower case. */
    private String unpacked(String file) throws IOException {
        var text = new StringJoiner("\n");
        try (var zip = new ZipInputStream(Files.newInputStream(node1.host().path(Path.of(file))))) {
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                text.add(each.getName()).add(new String(zip.readAllBytes(), UTF_8));
            }
        }
        return text.toString().toLowerCase(Locale.ROOT);
    }
}
