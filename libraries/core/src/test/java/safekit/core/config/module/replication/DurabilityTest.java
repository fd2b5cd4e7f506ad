package safekit.core.config.module.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleReader;

class DurabilityTest {
    private static String xml(String rfs, String directory) {
        return """
        <safe><service mode="mirror"><heart><heartbeat name="default"/></heart>
        <rfs %s><replicated dir="/data" %s/></rfs></service></safe>
        """
                .formatted(rfs, directory);
    }

    private static List<String> weakenings(String before, String after) {
        return Durability.weakenings(rfs(before), rfs(after));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"commit='sync' writeback='on', ``", "``, commit='sync' writeback='on'"})
    void a_directory_can_be_made_to_wait_for_each_write(String all, String own) {
        String before = xml(all, own);
        String path = rfs(before).directories().getFirst().directory();
        assertThat(FilledTemplate.withCommitOnWrite(before, rfs(before), List.of()))
                .isEqualTo(before);
        Rfs after = rfs(FilledTemplate.withCommitOnWrite(before, rfs(before), List.of(path)));
        assertThat(after.effectiveCommit()).isEqualTo(Rfs.Commit.WRITE);
    }

    @Test
    void only_a_module_that_does_not_name_async_is_changed_to_both_disks() {
        assertThat(rfs(FilledTemplate.withBothDisks(xml("", ""))).stallTimeout()).isPositive();
        String chosen = xml("async='second'", "");
        assertThat(FilledTemplate.withBothDisks(chosen)).isEqualTo(chosen);
    }

    private static Rfs rfs(String xml) {
        return ModuleReader.read("userconfig.xml", xml, Map.of()).usable().replication();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            textBlock =
                    """
                    ``, commit='sync'
                    commit='write', commit='sync'
                    ``, async='second'
                    async='none', async='second'
                    ``, writeback='on'
                    """)
    void an_update_takes_only_the_stronger_setting(String strong, String weak) {
        String strongXml = xml(strong, "");
        String weakXml = xml(weak, "");
        assertThat(weakenings(strongXml, weakXml)).hasSize(1);
        assertThat(weakenings(weakXml, strongXml)).isEmpty();
        assertThat(weakenings(strongXml, FilledTemplate.withDurabilityOf(weakXml, strongXml)))
                .isEmpty();
        assertThat(FilledTemplate.withDurabilityOf(strongXml, weakXml)).isEqualTo(strongXml);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            textBlock =
                    """
                    ``, ``, ``, commit='sync', 1
                    commit='sync', commit='write', commit='sync', ``, 1
                    ``, ``, commit='sync', commit='write', 0
                    ``, ``, ``, image='1G', 1
                    ``, image='1G' dirsync='on', ``, image='1G', 1
                    ``, ``, syncdelta='10', ``, 1
                    ``, ``, ``, writeback='on', 1
                    writeback='on', writeback='off', writeback='on', ``, 1
                    ``, ``, writeback='on', writeback='off', 0
                    ``, image='1G', writeback='on', image='1G', 0
                    """)
    void each_directory_is_compared_by_its_effective_settings(
            String rfs, String directory, String nextRfs, String nextDirectory, int count) {
        assertThat(weakenings(xml(rfs, directory), xml(nextRfs, nextDirectory))).hasSize(count);
    }

    @Test
    void with_writeback_only_synced_writes_are_reported_as_safe() {
        assertThat(rfs(xml("commit='write'", "writeback='on'")).effectiveCommit())
                .isEqualTo(Rfs.Commit.SYNC);
        assertThat(rfs(xml("writeback='on'", "writeback='off'")).effectiveCommit())
                .isEqualTo(Rfs.Commit.WRITE);
    }

    @Test
    void a_directory_gets_no_writeback_from_an_update_or_against_the_commit_mode() {
        String with = xml("commit='sync'", "writeback='on' ");
        String without = xml("commit='sync'", "");
        assertThat(FilledTemplate.withDurabilityOf(with, without)).isEqualTo(without);
        assertThat(FilledTemplate.withDurabilityOf(with, with)).isEqualTo(with);
        assertThat(FilledTemplate.withCommit(with, Rfs.Commit.WRITE)).doesNotContain("writeback");
        assertThat(FilledTemplate.withCommit(with, Rfs.Commit.SYNC)).contains("writeback");
    }
}
