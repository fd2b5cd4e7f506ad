package safekit.node.errd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.OtherModule;

class ServiceOwnersTest {
    private static OtherModule module(String name, String variable, String value) {
        String xml =
                "<safe><service mode='light'><user><var name='%s' value='%s'/></user></service></safe>"
                        .formatted(variable, value);
        return OtherModule.of(name, ModuleReader.read("", xml, Map.of()).usable());
    }

    @Test
    void a_unit_has_its_owner_however_the_module_names_it(@TempDir Path root) throws IOException {
        var systemd = new RecordedSystemd(root);
        String worker = "postgresql@15-main.service";
        systemd.unit("postgresql.service", "MainPID=0", "Wants=" + worker, "ConsistsOf=" + worker);
        for (String each :
                List.of(worker, "redis-server.service", "web@1.service", "dns.service")) {
            systemd.unit(each, "ActiveState=active");
        }
        systemd.disabledAlias("redis-server.service", "redis.service");
        Path dropIns = Files.createDirectories(root.resolve("etc/systemd/system/docker.service.d"));
        Files.createFile(dropIns.resolve("safekit-module-engine.conf"));

        var owners =
                new ServiceOwners(
                        systemd.systemctl(),
                        List.of(
                                module("db", "REPLACES", "postgresql@15-main"),
                                module("site", "SERVICES", "redis, web@*"),
                                module("engine", "PORTS", "80")));

        assertThat(owners.ofUnit("postgresql@15-main")).isEqualTo("db");
        assertThat(owners.ofService("postgresql")).isEqualTo("db");
        assertThat(owners.ofUnit("redis-server")).isEqualTo("site");
        assertThat(owners.ofUnit("web@1")).isEqualTo("site");
        assertThat(owners.ofUnit("docker")).isEqualTo("engine");
        assertThat(owners.ofService("dns")).isNull();
    }
}
