package safekit.core.config.module;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import safekit.core.config.DurationUnit;
import safekit.core.config.Finding;
import safekit.core.config.Fixtures;
import safekit.core.config.SchemaWriter;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.Vocabulary.Element;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Declaration;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.XmlAttribute;
import safekit.core.config.xml.XmlElement;

/**
 * The tables of cluster.xml and userconfig.xml in the manual have exactly the elements and
 * attributes that the readers know, with their values and defaults. {@code -Drewrite=true} writes
 * the tables anew, and with them the console's vocabulary and the XML Schemas.
 */
class ManualTest {
    private static final Path MANUAL =
            Path.of(System.getProperty("repository.root"), "docs/manual");

    private static final String CLUSTER =
            """
            <cluster><lans><lan name="default">
            <node name="node1" addr="10.0.0.1"/><node name="node2" addr="10.0.0.2"/>
            </lan></lans></cluster>
            """;

    /** Each element once, with the attributes that it must have. */
    static final String MODULE =
            """
            <safe>
            <macro name="M" value="1"/>
            <service mode="MODE">
            <heart><heartbeat name="lan1"/>
              <heartbeat><server addr="10.0.0.1"/></heartbeat>
              <witness/>
              <arbiter node="node3"/>
              <fencing><device node="node1" agent="fence_dummy"><param name="p"/></device></fencing>
              <watchdog/></heart>
            <farm><lan name="lan1"/><lan><node name="node1" addr="10.0.0.1"/></lan></farm>
            <vip>
              <interface_list><interface>
                <real_interface><virtual_addr addr="10.0.0.7" where="one_side_alias"/>
                </real_interface>
                <virtual_interface><virtual_addr addr="10.0.0.8" where="alias"/>
                </virtual_interface>
              </interface></interface_list>
              <loadbalancing_list><group name="g">
                <cluster><host name="node1"/></cluster>
                <rule proto="tcp" filter="on_addr"/>
              </group></loadbalancing_list>
            </vip>
            <rfs>
              <flow name=""><server addr="10.0.0.1"/></flow>
              <replicated dir="/d"><tocheck path="f"/><notreplicated/></replicated>
              <local path="/l"/>
              <unencrypted node="n"/>
            </rfs>
            <user><var name="V" value="1"/></user>
            <vhost><virtualhostname name="h" envfile="f"/></vhost>
            <drill/>
            <errd><proc name="p" class="prim"/><services names="s" class="prim"/></errd>
            <check>
              CHECKERS
              <check/>
            </check>
            <failover/>
            </service>
            </safe>
            """
                    .replace("CHECKERS", CheckerKindsTest.EXAMPLES);

    /** Defaults that depend on something else. */
    private static final Map<String, String> DERIVED = derived();

    @Test
    void the_tables_of_userconfig_xml_are_those_of_the_code() {
        var vocabulary = new Vocabulary(MODULE, List.of(module("mirror"), module("farm")));
        List<Element> elements = vocabulary.elements();
        assertComplete(vocabulary, elements);
        Map<List<String>, XmlElement> printed = printed();
        var table =
                new ManualTable(
                        elements,
                        ManualTest::part,
                        List.of(
                                new ManualTable.Column(
                                        "default", (e, name) -> byDefault(e, name, printed)),
                                new ManualTable.Column("live", ManualTest::live)));
        compare("userconfig.xml", elements, table);
    }

    @Test
    void the_table_of_cluster_xml_is_that_of_the_code() {
        Function<String, List<Finding>> reader =
                text -> ClusterReader.read("cluster.xml", text).findings();
        var vocabulary = new Vocabulary(CLUSTER, List.of(reader));
        List<Element> elements = vocabulary.elements();
        assertComplete(vocabulary, elements);
        ClusterConfig cluster = ClusterReader.read("cluster.xml", CLUSTER).usable();
        Map<String, String> defaults =
                Map.of(
                        "port", String.valueOf(cluster.port()),
                        "pulse", DurationUnit.MILLISECOND.format(cluster.pulse()),
                        "mlost_count", String.valueOf(cluster.mlostCount()),
                        "slost_count", String.valueOf(cluster.slostCount()),
                        "command", cluster.lans().getFirst().command() ? "on" : "off");
        ManualTable.Cell cell =
                (e, name) ->
                        e.required().contains(name) ? "required" : defaults.getOrDefault(name, "");
        compare(
                "cluster.xml",
                elements,
                new ManualTable(
                        elements,
                        _ -> "cluster",
                        List.of(new ManualTable.Column("default", cell))));
    }

    private static void compare(String file, List<Element> elements, ManualTable table) {
        Path page = MANUAL.resolve(file.replace(".xml", ".md"));
        String corrected = table.corrected(Fixtures.text(page));
        Fixtures.golden(page, corrected);
        assertThat(ManualTable.withoutMeaning(corrected)).as("rows that say nothing").isEmpty();
        List<String> rows = table.vocabulary(corrected);
        compareVocabulary(file.replace(".xml", "").toUpperCase(Locale.ROOT), rows);
        var ignored = new HashMap<String, List<String>>();
        elements.forEach(each -> ignored.put(String.join("/", each.path()), each.ignored()));
        Fixtures.golden(
                MANUAL.resolve("../../packaging/tree/schema/" + file.replace(".xml", ".xsd")),
                new SchemaWriter(rows, ignored).text());
    }

    /** Both tests of this class may rewrite the file. */
    private static synchronized void compareVocabulary(String constant, List<String> rows) {
        Path source =
                MANUAL.resolve(
                        "../../libraries/core/src/main/java/safekit/core/config/VocabularyTables.java");
        String text = Fixtures.text(source);
        String quotes = "\"\"\"";
        int start = text.indexOf(quotes, text.indexOf("String " + constant)) + quotes.length();
        String block = String.join("\n", rows).replace("\\", "\\\\").indent(12);
        Fixtures.golden(
                source,
                text.substring(0, start)
                        + "\n"
                        + block
                        + " ".repeat(12)
                        + text.substring(text.indexOf(quotes, start)));
    }

    /** Checks that the sample has each element that a reader accepts. */
    private static void assertComplete(Vocabulary vocabulary, List<Element> elements) {
        for (Element element : elements) {
            Set<String> below = new TreeSet<>();
            for (Element other : elements) {
                List<String> path = other.path();
                if (path.subList(0, path.size() - 1).equals(element.path())) {
                    below.add(path.getLast());
                }
            }
            Set<String> told = Vocabulary.childrenTold(vocabulary.withUnknownChild(element.path()));
            told.remove(element.path().getLast());
            assertThat(below).as("children of %s", element.path()).isEqualTo(told);
        }
    }

    private static Function<String, List<Finding>> module(String mode) {
        return text ->
                ModuleReader.read("userconfig.xml", text.replace("MODE", mode), Map.of())
                        .findings();
    }

    // ---- what the code says about userconfig.xml

    /**
     * The part of the page that an element belongs to: the child of {@code <service>} that contains
     * it, else {@code safe}.
     */
    private static String part(Element element) {
        return element.path().size() < 3 ? "safe" : element.path().get(2);
    }

    private static String live(Element element, String attribute) {
        String path = String.join("/", element.path());
        boolean ignored = Vocabulary.IGNORED.equals(element.attributes().get(attribute));
        if (ignored
                || path.equals("safe")
                || (path.equals("safe/service") && attribute.isEmpty())) {
            return "";
        }
        String what = attribute.isEmpty() ? path : path + "@" + attribute;
        return StaticChanges.isDynamic(what) ? "yes" : "no";
    }

    private static String byDefault(
            Element element, String attribute, Map<List<String>, XmlElement> printed) {
        if (attribute.isEmpty() || Vocabulary.IGNORED.equals(element.attributes().get(attribute))) {
            return "";
        }
        if (element.required().contains(attribute)) {
            return "required";
        }
        String last = element.path().getLast() + "@" + attribute;
        String derived = DERIVED.get(last);
        XmlElement complete = printed.get(element.path());
        XmlAttribute found = complete == null ? null : complete.attribute(attribute);
        return derived != null ? derived : found == null ? "" : found.value();
    }

    private static ModuleConfig config() {
        return requireNonNull(
                ModuleReader.read("userconfig.xml", MODULE.replace("MODE", "mirror"), Map.of())
                        .value());
    }

    /** All defaults that have a value of their own. */
    private static Map<List<String>, XmlElement> printed() {
        var printed = new HashMap<List<String>, XmlElement>();
        collect(ModuleXml.tree(config()), List.of(), printed);
        return printed;
    }

    private static void collect(
            XmlElement element, List<String> above, Map<List<String>, XmlElement> all) {
        var path = new ArrayList<>(above);
        path.add(element.name());
        all.putIfAbsent(List.copyOf(path), element);
        element.children().forEach(child -> collect(child, path, all));
    }

    private static Map<String, String> derived() {
        ModuleConfig config = config();
        Rfs.PacketSizes sizes = requireNonNull(config.rfs()).sizes();
        int heart = ModulePorts.heartbeat(1) - 1;
        int step = ModulePorts.farm(2) - ModulePorts.farm(1);
        int farm = ModulePorts.farm(1) - step;
        var derived =
                new HashMap<>(
                        Map.of(
                                "heart@port",
                                heart + " + *n*",
                                "farm@port",
                                farm + " + " + step + "*n*",
                                "heartbeat@ident",
                                "that of `name`",
                                "heartbeat@pulse",
                                "that of `<heart>`",
                                "heartbeat@timeout",
                                "that of `<heart>`",
                                "rfs@packetsize",
                                String.valueOf(sizes.packetBytes()),
                                "rfs@reipacketsize",
                                String.valueOf(sizes.resyncBytes()),
                                "rfs@ruzone_blocksize",
                                String.valueOf(sizes.zoneBytes()),
                                "module@ident",
                                "*name*_*address*"));
        // The complete configuration has a <proc> for each of these services.
        derived.put("fencing@heartbeat_timeout", "that of `<heart>`");
        derived.put("fencing@timeout", "depends on the agent");
        derived.put(
                "services@action", requireNonNull(config.errd()).processes().getLast().action());
        addOmittedDefaults("service", ModuleConfig.class, derived);
        return derived;
    }

    /** Adds the declared defaults that safeconf.xml leaves out. */
    private static void addOmittedDefaults(String element, Class<?> type, Map<String, String> all) {
        if (type.isSealed()) {
            for (Class<?> each : type.getPermittedSubclasses()) {
                Child named = each.getAnnotation(Child.class);
                addOmittedDefaults(named == null ? element : named.name(), each, all);
            }
        }
        for (Declaration each : type.isRecord() ? Declaration.of(type) : List.<Declaration>of()) {
            Setting setting = each.setting();
            if (setting != null && setting.omitDefault()) {
                String unit = each.type() == Duration.class ? setting.unit().symbol() : "";
                String owner = setting.in().isEmpty() ? element : setting.in();
                all.put(owner + "@" + each.name(), setting.byDefault() + unit);
            } else if (each.child() != null || each.isGroup()) {
                addOmittedDefaults(each.isGroup() ? element : each.name(), each.type(), all);
            }
        }
    }
}
