package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.NotesModule;

/** SafeKit works whatever the host's locale is, and with SAFEVAR mounted {@code noexec}. */
class HostSettingsTest extends OnTwoNodes {
    HostSettingsTest() {
        super(NotesModule.quick());
    }

    @Test
    void names_with_accents_work_in_a_locale_that_is_not_generated() {
        pair.bothStopped();
        node1.endDaemon();
        node1.host().define("LANG", "xx_XX.UTF-8");
        node1.host().define("LC_ALL", "POSIX");
        node1.boot();
        node1.sh(
                        """
                        set -e
                        for name in Données "$(printf 'Donn\\351es')" "$(printf 'a\\rb')"; do
                            mkdir "/run/$name"
                            mount -t tmpfs tmpfs "/run/$name"
                        done
                        echo text >safekit/modules/notes/conf/résumé.txt
                        """)
                .orThrow();
        node1.script("postconfig", "#!/bin/sh\necho \"$LANG $LC_ALL $(env | grep -c LC_ALL)\"\n");
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        assertThat(node2.sh("cat safekit/private/modules/notes/conf/résumé.txt").out())
                .isEqualTo("text\n");
        assertThat(node1.attempt("config").out())
                .as("scripts keep the locale of safeadmin's environment")
                .contains("xx_XX.UTF-8 POSIX 1\n");
        pair.paired();
        node1.sh("safekit/safekit printe -m notes 'déjà vu'").orThrow();
        node1.logged("déjà vu").swap().becomes("SECOND Ready");
        node2.becomes("PRIM Ready");
    }

    @Test
    void logs_work_when_safevar_is_mounted_noexec() {
        pair.bothStopped();
        node1.endDaemon();
        node1.sh("mount --bind var var && mount -o remount,bind,noexec var").orThrow();
        node1.boot();
        node1.order("printe", "still logged").logged("still logged");
        node1.order("config");
        assertThat(node1.safekit("cmdlog").out()).contains("config -m notes");
        node1.endDaemon();
        node1.sh("umount -l var").orThrow();
        node1.boot();
    }
}
