package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import safekit.core.base.Check;
import safekit.core.config.cluster.Names;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * Writes and reads what each node reports to the others about its modules ({@link MemberTable}). A
 * table is cut into parts that fit into a datagram (docs/protocol/membership.md).
 */
public final class TableCodec {
    /** The version of the table. A reader skips the fields that a later version has added. */
    private static final int VERSION = 6;

    private static final int ANNOUNCEMENT = 1300;

    /** The most bytes of all problems together: the table is sent every second. */
    private static final int PROBLEM_BYTES = 16_000;

    private static final int CONDITION = 500;

    /** The maximum number of module states in a table. They are only displayed. */
    private static final int CONDITIONS = 64;

    /** How many modules a node can report. Those beyond are left out. */
    public static final int MODULES = 1000;

    /** The most parts of a table. */
    private static final int PARTS = 128;

    private static final int FIELDS = 29;
    private static final int PART_MAX = Envelope.DATAGRAM_MAX - Envelope.OVERHEAD - FIELDS;
    private static final int SIGNATURE = 32;
    private static final int NAME = 63;
    private static final int MODULE = 2 + NAME + 1 + 2 + 8 + SIGNATURE + 1 + 1;

    private static final int NO_PEER = -1;

    private static final int SETTINGS = 32;
    private static final int SETTING_NAME = 40;
    private static final int SETTING_VALUE = 200;

    /** The latest date that a table may have: the end of the year 9999. */
    private static final long MAX_DATE = 253_402_300_799L;

    private TableCodec() {}

    /**
     * One part of the table of one node. The node itself sends it, or another one that has it.
     *
     * @param counter the sender's liveness counter, by which receivers detect old messages
     * @param wanted the nodes whose tables the sender lacks, bit n = node n
     * @param about the node that the table is about, in the order of the cluster
     * @param version grows with each change of that table, also from process to process
     * @param parts how many parts there are, at least 1
     * @param content a piece of the table
     */
    public record Part(
            long counter,
            long wanted,
            int about,
            long version,
            int number,
            int parts,
            Bytes content) {}

    /** Writes a datagram at the buffer's position; see {@link PulseCodec#datagram}. */
    public static void datagram(
            ByteBuffer out,
            Identity me,
            int lan,
            long incarnation,
            long sequence,
            Part part,
            Seals seals) {
        Header header = Header.ours(me, Kind.TABLE, lan, incarnation, sequence);
        Envelope.write(out, header, writer -> write(writer, part), seals);
    }

    private static void write(Writer out, Part part) {
        out.u64(part.counter()).u64(part.wanted()).u8(part.about()).u64(part.version());
        out.u8(part.number()).u8(part.parts());
        out.bytes16(part.content().toArray(), PART_MAX);
    }

    /** Reads a message that is already decrypted. */
    public static Part read(Reader in, int nodes) throws Refused {
        long counter = in.positive64("life");
        long wanted = PulseCodec.nodes(in, "wanted tables", nodes);
        int about = in.u8("node");
        long version = in.positive64("version");
        int number = in.u8("number of the part");
        int parts = in.u8("parts");
        Bytes content = Bytes.copyOf(in.bytes16("content", PART_MAX));
        in.end("part of a table");
        if (about >= nodes) {
            throw in.malformed("node", "" + about, "below " + nodes);
        }
        if (parts > PARTS || number >= parts) {
            throw in.malformed("part", number + " of " + parts, "one of at most " + PARTS);
        }
        return new Part(counter, wanted, about, version, number, parts, content);
    }

    /**
     * Cuts a table into pieces for {@link Part#content}, at least one. If the table is too long, it
     * loses first the settings of the last modules, then ids.
     */
    public static List<Bytes> split(MemberTable table) {
        int count = Math.min(table.modules().size(), MODULES);
        var buffer = ByteBuffer.allocate(PARTS * PART_MAX);
        var out = new Writer(buffer).u16(VERSION);
        MemberTable.Confinfo own = table.confinfo();
        out.raw(signature(own.signature())).u64(own.date()).flag(own.locked()).u16(count);
        for (int i = 0; i < count; i++) {
            MemberTable.Module module = table.modules().get(i);
            int at = out.begin16();
            out.text(module.name(), NAME).code(module.mode()).u16(module.id());
            out.u64(module.date()).raw(signature(module.signature()));
            out.flag(table.behind().contains(module.name()));
            out.u8(table.peers().getOrDefault(module.name(), NO_PEER) + 1);
            int others = (count - i - 1) * (3 + MODULE) + 10;
            settings(out, module, buffer.remaining() - others);
            out.end16(at);
        }
        // Each section leaves two bytes for its own count and for that of each later section.
        int maxIds = Math.min(MODULES, (buffer.remaining() - 10) / (4 + NAME));
        writeSection(out, table.installed(), maxIds, out::u16);
        int maxConditions = Math.min(CONDITIONS, (buffer.remaining() - 8) / (4 + NAME + CONDITION));
        writeSection(out, table.conditions(), maxConditions, text -> out.text(text, CONDITION));
        int maxVersions = Math.min(MODULES, (buffer.remaining() - 6) / (2 + NAME + Long.BYTES));
        writeSection(out, table.configVersions(), maxVersions, out::u64);
        problems(out, table.problems(), buffer.remaining() - 4);
        maintenance(out, table.maintenance(), buffer.remaining() - 2);
        buffer.flip();
        var pieces = new ArrayList<Bytes>();
        while (buffer.hasRemaining()) {
            var piece = new byte[Math.min(PART_MAX, buffer.remaining())];
            buffer.get(piece);
            pieces.add(Bytes.copyOf(piece));
        }
        return pieces;
    }

    private static void settings(Writer out, MemberTable.Module module, int room) {
        int maxBytes = 1 + module.shared().size() * (4 + SETTING_NAME + SETTING_VALUE);
        Map<String, String> sent = maxBytes <= room ? new TreeMap<>(module.shared()) : Map.of();
        out.u8(sent.size());
        sent.forEach((name, value) -> out.text(name, SETTING_NAME).text(value, SETTING_VALUE));
    }

    /** Writes a count, then the name and value of each of the first {@code max} modules. */
    private static <V> void writeSection(
            Writer out, Map<String, V> all, int max, Consumer<V> writeValue) {
        var entries = new TreeMap<>(all).entrySet().stream().limit(max).toList();
        out.u16(entries.size());
        for (Map.Entry<String, V> entry : entries) {
            out.text(entry.getKey(), NAME);
            writeValue.accept(entry.getValue());
        }
    }

    private static Map<String, String> conditions(Reader in) throws Refused {
        var conditions = new TreeMap<String, String>();
        for (int count = in.count16("conditions", CONDITIONS); count > 0; count--) {
            conditions.put(moduleName(in), printable(in, in.text("condition", CONDITION)));
        }
        return conditions;
    }

    private static Map<String, Long> configVersions(Reader in) throws Refused {
        var numbers = new TreeMap<String, Long>();
        for (int count = in.count16("editions", MODULES); count > 0; count--) {
            numbers.put(moduleName(in), in.positive64("edition"));
        }
        return numbers;
    }

    /**
     * Writes the acknowledgements, then the worst problems. Once half the room is used, only
     * summaries follow.
     */
    private static void problems(Writer out, List<Problem> all, int room) {
        int limit = Math.min(room, PROBLEM_BYTES);
        var worstFirst = new ArrayList<>(all);
        worstFirst.sort(
                Comparator.comparing((Problem each) -> each.code() != ProblemCode.ACKNOWLEDGED)
                        .thenComparing(Problem::severity, Comparator.reverseOrder()));
        var lines = new ArrayList<String>();
        int used = 0;
        for (Problem problem : worstFirst) {
            String line = ProblemCodec.print(problem);
            if (used + size(line) > limit / 2) {
                line = ProblemCodec.printSummary(problem);
            }
            if (used + size(line) <= limit) {
                lines.add(line);
                used += size(line);
            }
        }
        out.u16(lines.size());
        lines.forEach(line -> out.text(line, PROBLEM_BYTES));
    }

    private static int size(String text) {
        return 2 + text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static List<Problem> problems(Reader in) throws Refused {
        var lines = new ArrayList<String>();
        for (int count = in.u16("problems"); count > 0; count--) {
            lines.add(in.text("problem", PROBLEM_BYTES));
        }
        return ProblemCodec.parseAll(lines);
    }

    private static void maintenance(Writer out, Map<String, String> all, int room) {
        var sent = new TreeMap<String, String>();
        int left = room;
        for (Map.Entry<String, String> each : new TreeMap<>(all).entrySet()) {
            left -= size(each.getKey()) + size(each.getValue());
            if (left >= 0) {
                sent.put(each.getKey(), each.getValue());
            }
        }
        writeSection(out, sent, sent.size(), text -> out.text(text, ANNOUNCEMENT));
    }

    private static Map<String, String> maintenance(Reader in) throws Refused {
        var all = new TreeMap<String, String>();
        for (int count = in.u16("announcements"); count > 0; count--) {
            all.put(moduleName(in), printable(in, in.text("maintenance", ANNOUNCEMENT)));
        }
        return all;
    }

    private static byte[] signature(String hex) {
        Check.that(hex.length() == 2 * SIGNATURE, "a signature is a SHA-256");
        return HexFormat.of().parseHex(hex);
    }

    /** Puts the table together from its pieces, which must be in order. */
    public static MemberTable join(String node, List<Bytes> pieces) throws Refused {
        var all = ByteBuffer.allocate(pieces.stream().mapToInt(Bytes::length).sum());
        pieces.forEach(piece -> all.put(piece.toArray()));
        all.flip();
        // The node that relays the table may have an older version than the one that wrote it, so
        // the table has its own version.
        int version = new Reader(all, false).u16("version");
        if (version < VERSION) {
            throw Mismatch.protocolTooOld(version, VERSION);
        }
        var in = new Reader(all, version > VERSION);
        int _ = in.u16("version");
        var confinfo = new MemberTable.Confinfo(node, signature(in), date(in), in.flag("lock"));
        int count = in.count16("modules", MODULES);
        var modules = new ArrayList<MemberTable.Module>();
        var behind = new HashSet<String>();
        var peers = new HashMap<String, Integer>();
        for (int i = 0; i < count; i++) {
            modules.add(module(in.block("module", Short.MAX_VALUE), behind, peers));
        }
        var table =
                new MemberTable(
                        confinfo,
                        modules,
                        behind,
                        peers,
                        installed(in),
                        conditions(in),
                        configVersions(in),
                        problems(in),
                        maintenance(in));
        in.end("table");
        return table;
    }

    private static Map<String, Integer> installed(Reader in) throws Refused {
        var ids = new TreeMap<String, Integer>();
        for (int count = in.count16("installed modules", MODULES); count > 0; count--) {
            ids.put(moduleName(in), in.u16("module id"));
        }
        return ids;
    }

    private static String moduleName(Reader in) throws Refused {
        String name = in.text("module name", NAME);
        if (!Names.isValid(name)) {
            throw in.malformed("module name", name.length() + " characters", Names.EXPECTED);
        }
        return name;
    }

    private static Map<String, String> settings(Reader in) throws Refused {
        var settings = new TreeMap<String, String>();
        for (int count = in.count8("settings", SETTINGS); count > 0; count--) {
            settings.put(
                    printable(in, in.text("setting", SETTING_NAME)),
                    printable(in, in.text("value", SETTING_VALUE)));
        }
        return settings;
    }

    /** Refuses characters that cannot be printed, because the text is shown on terminals. */
    private static String printable(Reader in, String text) throws Refused {
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw in.malformed("setting", "text with control characters", "plain text");
        }
        return text;
    }

    private static MemberTable.Module module(
            Reader in, Set<String> behind, Map<String, Integer> peers) throws Refused {
        String name = moduleName(in);
        Mode mode = in.oneOf("mode", Mode.values());
        int id = in.u16("module id");
        long date = date(in);
        String signature = signature(in);
        if (in.flag("behind")) {
            behind.add(name);
        }
        int peer = in.u8("peer") - 1;
        if (peer != NO_PEER) {
            peers.put(name, peer);
        }
        Map<String, String> shared = settings(in);
        var module = new MemberTable.Module(name, mode, id, date, signature, shared);
        in.end("module");
        return module;
    }

    private static String signature(Reader in) throws Refused {
        return HexFormat.of().formatHex(in.exactly("signature", SIGNATURE));
    }

    private static long date(Reader in) throws Refused {
        long date = in.positive64("date");
        if (date > MAX_DATE) {
            throw in.malformed("date", "" + date, "at most " + MAX_DATE);
        }
        return date;
    }
}
