package safekit.node.admin.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PackagesTest {
    private static Map.Entry<String, Packages.Installed> installed(
            String name, String source, String dependencies) {
        return Map.entry(
                name,
                new Packages.Installed(name, "1", "installed", "", source, dependencies, Map.of()));
    }

    @Test
    void the_parts_of_a_server_are_what_it_requires_from_its_own_source() {
        var all =
                Map.ofEntries(
                        installed(
                                "firebird3.0-server",
                                "firebird3.0",
                                "adduser, firebird3.0-server-core (= 3.0.11), libc6 (>= 2.34)"),
                        installed(
                                "firebird3.0-server-core",
                                "firebird3.0",
                                "firebird3.0-common:any (= 3.0.11) | other"),
                        installed("firebird3.0-common", "firebird3.0", ""),
                        installed("firebird3.0-examples", "firebird3.0", "firebird3.0-common"),
                        installed("adduser", "adduser", ""),
                        installed(
                                "httpd",
                                "httpd-2.4.src.rpm",
                                "/bin/sh,httpd-core(x86-64),libc.so.6()(64bit),"),
                        installed("httpd-core", "httpd-2.4.src.rpm", ""));
        assertThat(Packages.withParts(Set.of("firebird3.0-server", "httpd"), all))
                .containsOnly(
                        "firebird3.0-server",
                        "firebird3.0-server-core",
                        "firebird3.0-common",
                        "httpd",
                        "httpd-core");
    }
}
