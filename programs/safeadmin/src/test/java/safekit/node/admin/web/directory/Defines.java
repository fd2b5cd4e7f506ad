package safekit.node.admin.web.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import safekit.core.web.InvalidLine;
import safekit.core.web.WebConfig;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.account.NoPeers;
import safekit.node.home.Home;

/** Turns the settings of a test into an httpd.conf. */
final class Defines {
    private Defines() {}

    static WebConfig parse(String method, Map<String, String> defines) throws InvalidLine {
        return WebConfig.parse(text(method, defines));
    }

    static Accounts accounts(Path safe, String method, Map<String, String> defines)
            throws IOException {
        Path directory = Files.createDirectories(safe.resolve("web/conf"));
        Files.writeString(directory.resolve("httpd.conf"), text(method, defines));
        Home home = new Home(safe, safe.resolve("var"));
        return new Accounts(home, new SharedEntries(home, new NoPeers()));
    }

    private static String text(String method, Map<String, String> defines) {
        StringBuilder text = new StringBuilder("Define " + method + "\n");
        defines.forEach((name, value) -> text.append("Define " + name + " \"" + value + "\"\n"));
        return text.toString();
    }
}
