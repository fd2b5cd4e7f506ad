package safekit.node.script;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.StaticChanges;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.script.Family;
import safekit.core.ha.script.RestartScope;
import safekit.linux.mount.DirectoryUsers;
import safekit.linux.mount.DirectoryUsers.Access;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessEntry;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;

/** Finds out on a primary what other directories or services interrupt there. */
public final class RestartSurvey {
    private static final Set<String> SAFEKIT =
            Set.of("safekit.node.admin.Main", "safekit.node.module.Main", "safekit.cli.Main");
    private static final Pattern DOCKER = Pattern.compile("/docker[-/](\\p{XDigit}{12})");

    private final ModuleHome module;
    private final List<DirectoryUsers> directories = new ArrayList<>();
    private final List<String> before;
    private final List<String> after;

    /**
     * @param changed the directories that are mounted or unmounted
     * @param services the module's services from now on
     */
    public RestartSurvey(
            ModuleHome module, ModuleConfig active, List<String> changed, List<String> services)
            throws IOException {
        this.module = module;
        for (String each : changed) {
            directories.add(new DirectoryUsers(Path.of(each)));
        }
        boolean selects = selectsServices(module, active);
        before = selects ? ModuleServices.managed(active.user()) : List.of();
        after = selects ? services : List.of();
    }

    public static RestartSurvey of(ModuleHome module, ModuleConfig active, ModuleConfig next)
            throws IOException {
        var changed = new ArrayList<>(StaticChanges.appended(active, next));
        changed.addAll(StaticChanges.appended(next, active));
        return new RestartSurvey(module, active, changed, ModuleServices.managed(next.user()));
    }

    /** Whether this is a mirror with the templates' scripts, which can handle single services. */
    public static boolean selectsServices(ModuleHome module, ModuleConfig config)
            throws IOException {
        return config.mode() == Mode.MIRROR
                && config.service().escalates()
                && scriptHas(module, Family.prim.stop(), "services \"$@\"");
    }

    private static boolean scriptHas(ModuleHome module, String name, String text)
            throws IOException {
        Path script = Scripts.find(module.userBin(), name);
        return script != null
                && Files.readString(script, StandardCharsets.ISO_8859_1).contains(text);
    }

    public RestartScope scope() throws IOException {
        if (before.equals(after)) {
            return directoryUsers();
        }
        // An alias is no other service.
        List<String> former = realNames(before);
        List<String> next = realNames(after);
        List<String> all = Stream.concat(former.stream(), next.stream()).distinct().toList();
        return RestartScope.of(uses(all), former, next);
    }

    /** After the mount, these have opened a directory in the meantime, and so bypass it. */
    public RestartScope directoryUsers() throws IOException {
        return RestartScope.of(uses(after), after, after);
    }

    /** The processes that no restart concerns, such as a shell that works in a directory. */
    public List<String> bystanders() throws IOException {
        return users().stream()
                .filter(each -> !mayBeApplication(each))
                .map(each -> name(each.getKey()))
                .distinct()
                .toList();
    }

    private static List<String> realNames(List<String> names) throws IOException {
        return Systemctl.SYSTEM.isBooted()
                ? ModuleServices.resolve(names).stream().map(ResolvedService::realName).toList()
                : names;
    }

    private List<Map.Entry<ProcessEntry, Access>> users() throws IOException {
        var users = new ArrayList<Map.Entry<ProcessEntry, Access>>();
        for (DirectoryUsers each : directories) {
            users.addAll(each.find().entrySet());
        }
        users.removeIf(each -> !Collections.disjoint(each.getKey().arguments(), SAFEKIT));
        return users;
    }

    private List<RestartScope.Use> uses(List<String> names) throws IOException {
        var users = users().stream().filter(this::mayBeApplication).toList();
        if (users.isEmpty()) {
            return List.of();
        }
        List<ResolvedService> services =
                Systemctl.SYSTEM.isBooted() ? ModuleServices.resolve(names) : List.of();
        // An update may have kept one of the two, because it was edited.
        boolean selectsContainers =
                scriptHas(module, Family.prim.stop(), RestartScope.CONTAINERS)
                        && scriptHas(module, Family.prim.start(), RestartScope.CONTAINERS);
        var uses = new ArrayList<RestartScope.Use>();
        for (var each : users) {
            ControlGroup group = ControlGroup.of(each.getKey().id());
            Matcher container =
                    DOCKER.matcher(group != null && group.isContainerOrGuest() ? group.path() : "");
            uses.add(
                    new RestartScope.Use(
                            name(each.getKey()),
                            servicesOf(group, services),
                            selectsContainers && container.find() ? container.group(1) : ""));
        }
        return uses;
    }

    /** A socket or a timer would start its service again before the mount. */
    private static List<String> servicesOf(
            @Nullable ControlGroup group, List<ResolvedService> services) {
        var units = new ArrayList<String>();
        for (ResolvedService each : services) {
            if (group != null && each.allIds().contains(group.unit())) {
                units.add(group.unit());
                units.addAll(each.triggers());
            }
        }
        return services.stream()
                .filter(each -> !Collections.disjoint(each.allIds(), units))
                .map(ResolvedService::name)
                .toList();
    }

    /** The scripts may have started any service or container, and a writer in any session. */
    private boolean mayBeApplication(Map.Entry<ProcessEntry, Access> user) {
        ControlGroup group = ControlGroup.of(user.getKey().id());
        if (user.getValue() == Access.HOLDS || group == null) {
            return true;
        }
        ControlGroup scripts = ModuleGroup.of(module.name());
        return scripts == null
                || group.isWithin(scripts)
                || group.isContainerOrGuest()
                || group.unit().matches("(?!safeadmin\\.|user@).*\\.service");
    }

    private static String name(ProcessEntry process) {
        return "%s (pid %d)".formatted(process.name().replaceAll("\\p{Cc}", "?"), process.id());
    }
}
