package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.NotesModule;

/** SafeKit on hosts with another locale, a restricted or broken SAFEVAR, and changing groups. */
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
    void logs_and_vhost_work_when_safevar_is_mounted_noexec() {
        pair.bothStopped();
        node1.endDaemon();
        node1.sh("mount --bind var var && mount -o remount,bind,noexec var").orThrow();
        node1.boot();
        node1.order("printe", "still logged").logged("still logged");
        String vhost = "<vhost><virtualhostname name=\"v\" envfile=\"vhostenv\"/></vhost>";
        node1.sh(
                        "sed -i 's,</service>,%s&,' safekit/modules/notes/conf/userconfig.xml"
                                .formatted(vhost))
                .orThrow();
        node1.order("config");
        Outcome preloaded = node1.sh(". safekit/private/modules/notes/bin/vhostenv && /bin/true");
        assertThat(preloaded.orThrow().err()).as("the library of <vhost> loads").isEmpty();
        assertThat(node1.safekit("cmdlog").out()).contains("config -m notes");
        node1.endDaemon();
        node1.sh("umount -l var").orThrow();
        node1.boot();
        pair.configure(NotesModule.quick());
    }

    @Test
    void a_log_that_cannot_be_written_is_reported_on_both_nodes_until_it_can() {
        pair.firstAlone(); // So node1 has the newest data, whichever test ran before.
        pair.bothStopped();
        node1.endDaemon();
        String files = "var/log.db var/modules/notes/log.db";
        node1.sh("for each in %s; do rm -f $each*; mkdir $each; done".formatted(files)).orThrow();
        node1.boot();
        node1.prim().becomes("ALONE Ready");
        for (String file : files.split(" ", -1)) {
            String problem = "node1 cannot write " + node1.host().disk().resolve(file);
            Await.until(problem, PROGRESS, () -> node2.safekit("status").out().contains(problem));
        }
        for (Outcome read : List.of(node1.safekit("cmdlog"), node1.attempt("log"))) {
            assertThat(read.exit()).isEqualTo(1);
            assertThat(read.err()).contains("log.db cannot be read");
        }
        node1.sh("rmdir " + files).orThrow();
        Await.until(
                "the problems have ended",
                PROGRESS,
                () -> !node2.safekit("status").out().contains("cannot write"));
        assertThat(node1.safekit("cmdlog").out()).contains("lines of this log are lost");
    }

    /** The host's /etc/group is replaced by a mount in its own namespace. */
    @Test
    void the_group_safekit_counts_from_its_creation_until_its_removal() {
        pair.bothStopped();
        node1.sh("grep -v ^safekit: /etc/group >group && mount --bind group /etc/group").orThrow();
        node1.sh("echo safekit:x:4711: >>group").orThrow();
        String level = "setpriv --reuid=65534 --regid=65534 --groups=4711 safekit/safekit level";
        Await.until("a member is answered", PROGRESS, () -> node1.sh(level).succeeded());
        node1.sh("grep -v ^safekit: group >others && cat others >group").orThrow();
        Await.until("the former member is refused", PROGRESS, () -> !node1.sh(level).succeeded());
        assertThat(node1.sh("stat -c %a var/safeadmin.lock").out()).isEqualTo("600\n");
        node1.sh("umount /etc/group").orThrow();
    }
}
