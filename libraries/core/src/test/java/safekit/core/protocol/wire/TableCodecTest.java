package safekit.core.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.bytes.Abuse;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Golden;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Seeds;
import safekit.core.protocol.wire.TableCodec.Part;

class TableCodecTest {
    private static final int NODES = 5;

    private static Identity identity(int node) {
        return new Identity(4711, 0, Header.nameOf(""), node, NODES);
    }

    private static Seals seals() {
        return Seals.with(ClusterKey.of(new byte[ClusterKey.SIZE]));
    }

    private static MemberTable table(Random random, int modules) {
        var all = new ArrayList<MemberTable.Module>();
        for (int i = 0; i < modules; i++) {
            String name = "m".repeat(1 + random.nextInt(59)) + i;
            Mode mode = Samples.one(random, Mode.values());
            all.add(new MemberTable.Module(name, mode, i + 1, i, signature(random)));
        }
        var own = new MemberTable.Confinfo("node1", signature(random), 99, random.nextBoolean());
        var behind = new TreeSet<String>();
        all.forEach(module -> {
            if (random.nextBoolean()) {
                behind.add(module.name());
            }
        });
        var peers = new HashMap<String, Integer>();
        all.subList(0, all.size() / 2).forEach(module -> peers.put(module.name(), module.id() % 9));
        var conditions = new HashMap<String, String>();
        all.stream()
                .limit(random.nextInt(9))
                .forEach(module -> conditions.put(module.name(), "state=STOP NotReady;why=\u00fc"));
        var editions = new HashMap<String, Long>();
        all.stream()
                .limit(5)
                .forEach(module -> editions.put(module.name(), random.nextLong(1, 1L << 50)));
        return new MemberTable(
                own, all, behind, peers, Map.of(), conditions, editions, List.of(), Map.of());
    }

    private static String signature(Random random) {
        return "%016x".formatted(random.nextLong()).repeat(4);
    }

    private static Part part(MemberTable table, int number) {
        List<Bytes> pieces = TableCodec.split(table);
        return new Part(1L << 40, 6, 0, 77, number, pieces.size(), pieces.get(number));
    }

    private static byte[] datagram(Part part, Seals seals) {
        var out = ByteBuffer.allocate(4096);
        TableCodec.datagram(out, identity(0), 1, 7, 1, part, seals);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static Part open(ByteBuffer in, Seals seals) throws Refused {
        return TableCodec.read(Envelope.open(in, identity(1), Kind.TABLE, seals).body(), NODES);
    }

    @Test
    void tables_round_trip() {
        Seeds.each(
                30,
                random -> {
                    MemberTable table = table(random, random.nextInt(80));
                    var pieces = new ArrayList<Bytes>();
                    for (int i = 0; i < TableCodec.split(table).size(); i++) {
                        byte[] bytes = datagram(part(table, i), seals());
                        assertThat(bytes.length).isLessThanOrEqualTo(Envelope.DATAGRAM_MAX);
                        Part back = open(ByteBuffer.wrap(bytes), seals());
                        assertThat(back).isEqualTo(part(table, i));
                        pieces.add(back.content());
                    }
                    assertThat(TableCodec.join("node1", pieces)).isEqualTo(table);
                });
    }

    @Test
    void the_longest_table_can_be_sent_and_what_is_beyond_is_left_out() throws Refused {
        MemberTable table = table(new Random(3), TableCodec.MODULES + 5);
        int last = TableCodec.split(table).size() - 1;
        assertThat(open(ByteBuffer.wrap(datagram(part(table, last), seals())), seals()).number())
                .isEqualTo(last);
        assertThat(TableCodec.join("node1", TableCodec.split(table)).modules())
                .isEqualTo(table.modules().subList(0, TableCodec.MODULES));
    }

    /** The same table with settings of modules, and with the ids of all that are installed. */
    private static MemberTable withSettings(MemberTable plain, String value) {
        var modules =
                plain.modules().stream()
                        .map(each ->
                                new MemberTable.Module(
                                        each.name(),
                                        each.mode(),
                                        each.id(),
                                        each.date(),
                                        each.signature(),
                                        Map.of("key", value, "rules", "of " + value)))
                        .toList();
        return new MemberTable(
                plain.confinfo(),
                modules,
                plain.behind(),
                plain.peers(),
                Map.of("web", 7, "stock", 10_000),
                plain.conditions(),
                plain.configVersions(),
                plain.problems(),
                plain.maintenance());
    }

    @Test
    void settings_and_installed_modules_round_trip() throws Refused {
        MemberTable table = withSettings(table(new Random(6), 20), "caf\u00e9");
        assertThat(TableCodec.join("node1", TableCodec.split(table))).isEqualTo(table);
        Golden.check(
                "table-settings-clear",
                datagram(part(withSettings(table(new Random(5), 2), "x"), 0), Seals.none()));
    }

    @Test
    void the_longest_table_leaves_out_settings_rather_than_modules() throws Refused {
        MemberTable table = withSettings(table(new Random(3), TableCodec.MODULES), "x".repeat(190));
        MemberTable back = TableCodec.join("node1", TableCodec.split(table));
        assertThat(back.modules()).hasSize(TableCodec.MODULES);
        assertThat(back.modules().getFirst()).isEqualTo(table.modules().getFirst());
        assertThat(back.modules().getLast().shared()).isEmpty();
        int last = TableCodec.split(table).size() - 1;
        assertThat(open(ByteBuffer.wrap(datagram(part(table, last), seals())), seals()).number())
                .isEqualTo(last);
    }

    @Test
    void corrupted_tables_are_refused_without_other_exceptions() {
        var random = new Random(4800);
        for (Seals seals : new Seals[] {Seals.none(), seals()}) {
            byte[] good = datagram(part(table(random, 3), 0), seals);
            Abuse.Decoder decoder = bytes -> joined(bytes, seals);
            Abuse.truncations(good, decoder);
            assertThat(Abuse.flips(good, decoder)).isZero();
            for (int i = 0; i < 1000; i++) {
                Abuse.noise(random, good, decoder);
            }
        }
        Abuse.forgeries(
                datagram(part(table(random, 3), 0), Seals.none()),
                bytes -> joined(bytes, Seals.none()));
    }

    private static void joined(ByteBuffer bytes, Seals seals) throws Refused {
        TableCodec.join("node1", List.of(open(bytes, seals).content()));
    }

    @Test
    void unsafe_content_is_refused() {
        var random = new Random(5);
        MemberTable good = table(random, 1);
        MemberTable.Module module = good.modules().getFirst();
        for (String name : List.of("\u001b[2J", "a b", "")) {
            var evil = new MemberTable.Module(name, Mode.FARM, 1, 0, module.signature());
            assertRefused(
                    MemberTable.of(good.confinfo(), List.of(evil), Map.of(), Map.of()),
                    "module name is");
        }
        assertRefused(withSettings(good, "\u001b[2J"), "control characters");
        var late = new MemberTable.Confinfo("node1", module.signature(), Long.MAX_VALUE, false);
        assertRefused(MemberTable.of(late, List.of(), Map.of(), Map.of()), "date is");
    }

    private static void assertRefused(MemberTable table, String sentence) {
        assertThatThrownBy(() -> TableCodec.join("node1", TableCodec.split(table)))
                .isInstanceOf(Refused.class)
                .hasMessageContaining(sentence);
    }

    private static MemberTable stored(String file) throws Refused, IOException {
        String hex = Files.readString(Path.of("src/test/resources/wire", file));
        byte[] old = HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        return TableCodec.join(
                "node1", List.of(open(ByteBuffer.wrap(old), Seals.none()).content()));
    }

    @Test
    void a_table_from_before_the_previous_release_is_refused() {
        assertThatThrownBy(() -> stored("table-4.hex"))
                .isInstanceOf(Refused.class)
                .hasMessageContaining("upgrade that node");
    }

    @Test
    void maintenance_announcements_round_trip() throws Refused {
        MemberTable table =
                table(new Random(5), 2)
                        .withState(
                                Set.of(),
                                Map.of(),
                                List.of(),
                                Map.of("db", "drained 7;on;1;2;caf\u00e9;"));
        assertThat(TableCodec.join("node1", TableCodec.split(table))).isEqualTo(table);
    }

    @Test
    void problems_round_trip_and_excess_ones_are_summarized_worst_first() throws Refused {
        var problems = new ArrayList<Problem>();
        for (int i = 0; i < 500; i++) {
            var step = Fix.run("echo " + "\u00e9".repeat(300));
            var level = i == 499 ? Severity.CRITICAL : Severity.WARNING;
            problems.add(
                    ProblemCodec.uncoded("problem " + i, "")
                            .in("db")
                            .with(level)
                            .with(Impact.NOT_SERVING)
                            .fixedBy(step));
        }
        MemberTable table =
                table(new Random(5), 2).withState(Set.of(), Map.of(), problems, Map.of());
        List<Problem> read = TableCodec.join("node1", TableCodec.split(table)).problems();
        assertThat(read).startsWith(problems.getLast(), problems.getFirst());
        assertThat(read)
                .contains(
                        Objects.requireNonNull(
                                ProblemCodec.parse(ProblemCodec.printSummary(problems.get(50)))));
    }

    @Test
    void the_bytes_are_those_of_the_golden_file() {
        Golden.check("table-clear", datagram(part(table(new Random(5), 2), 0), Seals.none()));
    }
}
