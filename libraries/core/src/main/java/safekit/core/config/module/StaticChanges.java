package safekit.core.config.module;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Declaration;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlText;

/**
 * Finds the changes that a running module cannot take over; the column "live" in
 * docs/manual/userconfig.md says which can be. Two configurations are compared as complete XML.
 * Elements with the same name are paired by their identity, or else by their order.
 */
public final class StaticChanges {
    private static final List<String> DYNAMIC =
            Stream.concat(Stream.of("safe/macro"), livePaths("safe/service", ModuleConfig.class))
                    .toList();

    /**
     * The elements whose children have names, and an order that does not matter to a running
     * module.
     */
    private static final List<String> LISTS = List.of("safe/service/check", "safe/service/errd");

    private final List<StaticChange> changes = new ArrayList<>();

    private StaticChanges() {}

    /** The changes that the running module cannot take over; often none. */
    public static List<StaticChange> between(ModuleConfig before, ModuleConfig after) {
        return all(before, after).stream().filter(each -> !isLive(each, before, after)).toList();
    }

    /** The other changes, which it applies live. A macro counts only where it is used. */
    public static List<StaticChange> live(ModuleConfig before, ModuleConfig after) {
        return all(before, after).stream()
                .filter(each ->
                        isLive(each, before, after) && !each.path().startsWith("safe/macro"))
                .toList();
    }

    private static boolean isLive(StaticChange change, ModuleConfig before, ModuleConfig after) {
        return isDynamic(change.path())
                || (change.path().equals("safe/service/rfs/replicated")
                        && !appended(before, after).isEmpty());
    }

    /**
     * The directories that follow the former ones, if a running module can mount them all. The
     * former ones must keep their positions, by which the replication identifies them.
     */
    public static List<String> appended(ModuleConfig before, ModuleConfig after) {
        List<String> old = paths(before.directories());
        List<ReplicatedDirectory> all = after.directories();
        if (old.isEmpty()
                || all.size() < old.size()
                || !paths(all.subList(0, old.size())).equals(old)) {
            return List.of();
        }
        List<ReplicatedDirectory> added = all.subList(old.size(), all.size());
        return added.stream().anyMatch(ReplicatedDirectory::hasImage) ? List.of() : paths(added);
    }

    private static List<String> paths(List<ReplicatedDirectory> directories) {
        return directories.stream().map(ReplicatedDirectory::directory).toList();
    }

    private static List<StaticChange> all(ModuleConfig before, ModuleConfig after) {
        StaticChanges comparison = new StaticChanges();
        comparison.compare("safe", ModuleXml.tree(before), ModuleXml.tree(after));
        return List.copyOf(comparison.changes);
    }

    /**
     * Whether a running module can take over a change of this element or attribute. The path is
     * that of {@link StaticChange}.
     */
    static boolean isDynamic(String path) {
        return DYNAMIC.stream()
                .anyMatch(each ->
                        path.equals(each)
                                || path.startsWith(each + "/")
                                || path.startsWith(each + "@"));
    }

    /** The paths of the attributes and elements that a record and its children declare as live. */
    private static Stream<String> livePaths(String path, Class<?> type) {
        if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses()).flatMap(each -> livePaths(path, each));
        }
        Child named = type.getAnnotation(Child.class);
        String own = named == null ? path : below(path, named.name());
        return type.isRecord()
                ? Declaration.of(type).stream().flatMap(each -> livePaths(own, each))
                : Stream.empty();
    }

    private static Stream<String> livePaths(String path, Declaration declared) {
        Setting setting = declared.setting();
        if (setting != null && setting.live()) {
            return Stream.of(below(path, setting.in()) + "@" + setting.name());
        }
        Child child = declared.child();
        if (child != null) {
            String inner = below(below(path, child.in()), child.name());
            return child.live() ? Stream.of(inner) : livePaths(inner, declared.type());
        }
        return declared.isGroup() ? livePaths(path, declared.type()) : Stream.empty();
    }

    private static String below(String path, String name) {
        return name.isEmpty() ? path : path + "/" + name;
    }

    private void compare(String path, XmlElement before, XmlElement after) {
        Set<String> names = new LinkedHashSet<>();
        before.attributes().forEach(attribute -> names.add(attribute.name()));
        after.attributes().forEach(attribute -> names.add(attribute.name()));
        for (String name : names) {
            attribute(path + "@" + name, before, after, name);
        }
        Set<String> children = new LinkedHashSet<>();
        before.children().forEach(child -> children.add(child.name()));
        after.children().forEach(child -> children.add(child.name()));
        for (String child : children) {
            children(path + "/" + child, before.children(child), after.children(child));
        }
        String oldText = text(before);
        String newText = text(after);
        if (!oldText.equals(newText)) {
            changes.add(new StaticChange(path, oldText, newText, after.at()));
        }
    }

    private void attribute(String path, XmlElement before, XmlElement after, String name) {
        String oldValue = before.value(name);
        String newValue = after.value(name);
        if (!oldValue.equals(newValue)) {
            changes.add(new StaticChange(path, oldValue, newValue, after.placeOf(name)));
        }
    }

    private void children(String path, List<XmlElement> before, List<XmlElement> after) {
        boolean byOrder =
                before.size() == after.size()
                        && LISTS.stream().noneMatch(list -> path.matches(list + "/\\w+"));
        var added = new ArrayList<>(after);
        for (XmlElement old : before) {
            int index =
                    byOrder
                            ? 0
                            : added.stream()
                                    .map(StaticChanges::identity)
                                    .toList()
                                    .indexOf(identity(old));
            if (index < 0) {
                whole(path, old, false);
            } else {
                compare(path, old, added.remove(index));
            }
        }
        added.forEach(each -> whole(path, each, true));
    }

    /** Reports an element that is added or removed; for a list, its entries. */
    private void whole(String path, XmlElement element, boolean isAdded) {
        if (LISTS.contains(path) && !element.children().isEmpty()) {
            element.children().forEach(each -> whole(path + "/" + each.name(), each, isAdded));
        } else {
            String label = label(element);
            changes.add(
                    new StaticChange(
                            path, isAdded ? "" : label, isAdded ? label : "", element.at()));
        }
    }

    /** A process and a service can have the same name. */
    private static List<String> identity(XmlElement element) {
        return List.of(label(element), element.value("service"));
    }

    /**
     * The text that distinguishes an element from its neighbours: its first attribute, else its
     * name.
     */
    private static String label(XmlElement element) {
        return element.attributes().isEmpty()
                ? "<" + element.name() + ">"
                : element.attributes().getFirst().value();
    }

    private static String text(XmlElement element) {
        return String.join("\n", element.texts().stream().map(XmlText::text).toList()).strip();
    }
}
