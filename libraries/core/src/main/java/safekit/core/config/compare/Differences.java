package safekit.core.config.compare;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import safekit.core.config.compare.Difference.Kind;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.farm.MemberTable;

/**
 * Compares what the nodes report about their modules and advises which nodes to change. The value
 * that most nodes have is taken as right. Without a majority it is the value that was configured
 * last, because that is what the administrator wants.
 */
public final class Differences {
    private final String modules;
    private final List<Difference> found = new ArrayList<>();

    private Differences(String modules) {
        this.modules = modules;
    }

    /** What one node reports about a module. */
    private record Report(String node, MemberTable.Module module) {}

    /** The nodes that have the same value, in the order in which they were given. */
    private record Group(String value, List<Report> nodes) {
        long date() {
            return nodes.stream().mapToLong(each -> each.module().date()).max().orElse(0);
        }

        Text describe() {
            return phrase("differs.value", Text.join(", ", names()), value);
        }

        List<String> names() {
            return nodes.stream().map(Report::node).toList();
        }
    }

    /**
     * All differences between the nodes, sorted by module.
     *
     * @param nodes what each known node reports, this node included, in the order of the cluster
     * @param modules the directory of the installed modules, the same on all nodes, for the advice
     */
    public static List<Difference> between(Collection<MemberTable> nodes, String modules) {
        return between(nodes, modules, _ -> true);
    }

    private static List<Difference> between(
            Collection<MemberTable> nodes, String modules, Predicate<String> wanted) {
        var all = new TreeMap<String, List<Report>>();
        for (MemberTable table : nodes) {
            for (MemberTable.Module module : table.modules()) {
                if (wanted.test(module.name())) {
                    all.computeIfAbsent(module.name(), _ -> new ArrayList<>())
                            .add(new Report(table.confinfo().node(), module));
                }
            }
        }
        var comparison = new Differences(modules);
        all.forEach(comparison::compare);
        return List.copyOf(comparison.found);
    }

    /** The differences of one module. */
    public static List<Difference> of(
            String module, Collection<MemberTable> nodes, String modules) {
        return between(nodes, modules, module::equals);
    }

    /** For each other node that cannot understand this node's module: the reason. */
    public static Map<String, String> apart(
            String module, MemberTable own, Collection<MemberTable> others, String modules) {
        var apart = new TreeMap<String, String>();
        for (MemberTable other : others) {
            of(module, List.of(own, other), modules).stream()
                    .filter(Difference::preventsCommunication)
                    .findFirst()
                    .ifPresent(found -> apart.put(other.confinfo().node(), found.text()));
        }
        return apart;
    }

    private void compare(String name, List<Report> all) {
        List<Group> modes = groups(all, report -> report.module().mode().word());
        if (modes.size() > 1) {
            Text advice =
                    phrase("align.reinstall", Text.join(", ", wrongNodes(modes)), rightNode(modes));
            add(name, Kind.MODE, modes, phrase("differs.mode", name, values(modes)), advice);
            return;
        }
        List<Group> ids = groups(all, report -> "" + report.module().id());
        if (ids.size() > 1) {
            add(name, Kind.ID, ids, phrase("differs.id", name, values(ids)), idAdvice(name, ids));
        }
        int before = found.size();
        settings(name, all);
        List<Group> signatures = groups(all, report -> report.module().signature());
        if (found.size() == before && signatures.size() > 1) {
            String sides =
                    signatures.stream()
                            .map(group -> String.join(", ", group.names()))
                            .collect(Collectors.joining(" | "));
            addExport(name, Kind.FILES, all, signatures, phrase("differs.files", name, sides));
        }
    }

    private void settings(String name, List<Report> all) {
        var settings = new TreeSet<String>();
        all.forEach(report -> settings.addAll(report.module().shared().keySet()));
        for (String setting : settings) {
            // A table that is too long lacks the settings.
            List<Report> reporting =
                    all.stream().filter(each -> !each.module().shared().isEmpty()).toList();
            if (setting.equals(SharedSettings.ORDER)
                    && reporting.stream()
                            .noneMatch(each ->
                                    SharedSettings.areReordered(
                                            reporting.getFirst().module().shared(),
                                            each.module().shared()))) {
                continue; // Other directories are reported as such.
            }
            boolean isCommit = setting.equals(SharedSettings.COMMIT);
            String absent = isCommit ? Rfs.Commit.WRITE.word() : "none";
            List<Group> groups =
                    groups(reporting, each -> each.module().shared().getOrDefault(setting, absent));
            if (groups.size() < 2) {
                continue;
            }
            if (setting.equals(SharedSettings.KEY)) {
                Text sentence = phrase("differs.key", name, values(groups));
                add(name, Kind.KEY, groups, sentence, keyAdvice(name, groups));
            } else if (isCommit
                    && groups(reporting, each -> each.module().signature()).size() == 1) {
                addIgnoredCommit(name, all, groups);
            } else {
                Text sentence = phrase("differs.setting", name, setting, values(groups));
                addExport(name, Kind.SETTING, all, groups, sentence);
            }
        }
    }

    /** The files are the same everywhere, but an older version has applied them on some node. */
    private void addIgnoredCommit(String name, List<Report> all, List<Group> groups) {
        boolean firstSyncs = groups.getFirst().value().equals(Rfs.Commit.SYNC.word());
        String source = groups.get(firstSyncs ? 0 : 1).names().getFirst();
        String older = String.join(", ", groups.get(firstSyncs ? 1 : 0).names());
        Text sentence = phrase("differs.commit", name, older);
        Text advice = phrase("align.upgrade", older, source);
        String command = exportCommand(name, all);
        found.add(new Difference(name, Kind.SETTING, List.of(source), sentence, advice, command));
    }

    /**
     * Advises how to give a module the same id on all nodes. {@code safekit config} takes over the
     * id that the other nodes have, so a node that serves need not be stopped for it.
     */
    private static Text idAdvice(String name, List<Group> groups) {
        boolean even = groups.get(0).nodes().size() == groups.get(1).nodes().size();
        return phrase(
                "align.run",
                even ? phrase("align.standby") : Text.join(", ", wrongNodes(groups)),
                "safekit stop -m " + name);
    }

    private Text keyAdvice(String name, List<Group> groups) {
        Text wrong = Text.join(", ", wrongNodes(groups));
        return groups.getFirst().value().equals(SharedSettings.NO_KEY)
                ? phrase("align.run", wrong, "safekit module delkey -m " + name)
                : phrase(
                        "align.copy",
                        modules + "/" + name + "/conf/modulekey.dat",
                        rightNode(groups),
                        wrong);
    }

    private static String rightNode(List<Group> groups) {
        return groups.getFirst().names().getFirst();
    }

    private static List<String> wrongNodes(List<Group> groups) {
        return groups.stream().skip(1).flatMap(group -> group.names().stream()).toList();
    }

    private static Text values(List<Group> groups) {
        return Text.join("; ", groups.stream().map(Group::describe).toList());
    }

    /** The nodes grouped by their value; the group with the right value comes first. */
    private static List<Group> groups(List<Report> all, Function<Report, String> value) {
        var nodes = new LinkedHashMap<String, List<Report>>();
        for (Report report : all) {
            nodes.computeIfAbsent(value.apply(report), _ -> new ArrayList<>()).add(report);
        }
        Comparator<Group> most = Comparator.comparingInt(group -> -group.nodes().size());
        return nodes.entrySet().stream()
                .map(each -> new Group(each.getKey(), each.getValue()))
                .sorted(most.thenComparingLong(group -> -group.date()))
                .toList();
    }

    /** Adds a difference whose repair ends with configuring the nodes outside the first group. */
    private void add(String name, Kind kind, List<Group> groups, Text sentence, Text advice) {
        String command = "safekit config -m " + name;
        found.add(new Difference(name, kind, wrongNodes(groups), sentence, advice, command));
    }

    /**
     * Adds a difference that is repaired by exporting the module from a node of the first group.
     */
    private void addExport(
            String name, Kind kind, List<Report> all, List<Group> groups, Text sentence) {
        String source = rightNode(groups);
        Text advice = phrase("align.export", source);
        String command = exportCommand(name, all);
        found.add(new Difference(name, kind, List.of(source), sentence, advice, command));
    }

    /** Lists the module's nodes, because "*" is refused for a mirror in a larger cluster. */
    private static String exportCommand(String name, List<Report> all) {
        String nodes = all.stream().map(Report::node).sorted().collect(Collectors.joining(","));
        return "safekit -H %s -E %s".formatted(nodes, name);
    }
}
