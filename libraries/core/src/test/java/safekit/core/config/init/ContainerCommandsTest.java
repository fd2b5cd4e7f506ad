package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerCommandsTest {
    @ParameterizedTest
    @CsvSource({
        "{ path=/usr/bin/docker-compose ; argv[]=/usr/bin/docker-compose up -d ; }, docker.safe",
        "cd /srv/shop && docker compose up -d, docker.safe",
        "exec docker --context prod run --rm shop, docker.safe",
        "/usr/bin/podman start -a shop, server.safe"
    })
    void a_command_that_starts_containers_names_their_template(String command, String template) {
        assertThat(ServiceAdvice.containerTemplate(List.of("#!/bin/sh", command)))
                .contains(template);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# docker run shop",
                "/usr/bin/docker-registry serve /etc/docker/registry/config.yml",
                "docker container prune -f",
                "/opt/nodocker run shop"
            })
    void other_commands_do_not(String command) {
        assertThat(ServiceAdvice.containerTemplate(List.of(command))).isEmpty();
    }
}
