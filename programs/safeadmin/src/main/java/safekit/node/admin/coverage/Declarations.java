package safekit.node.admin.coverage;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.ObservedService.Evidence;
import safekit.core.replication.coverage.UsedFiles;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

/** What the units of a service declare. */
public record Declarations(List<SystemdUnit> units) {
    private static final String PATHS =
            "FragmentPath,DropInPaths,EnvironmentFiles,Environment,ExecStartPre,ExecStart,WorkingDirectory";
    private static final String PROPERTIES =
            PATHS
                    + ",Id,LoadState,SubState,UnitFileState"
                    + ",User,DynamicUser,StateDirectory,ConfigurationDirectory,ReadWritePaths,Listen,Triggers";
    private static final String USUAL_PATHS =
            "/var/lib/NAME /var/spool/NAME /srv/NAME /etc/NAME /etc/NAME.conf /etc/default/NAME /etc/sysconfig/NAME";

    /** systemctl quotes the members of a list that contain spaces. */
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");

    public static Declarations of(List<String> units) throws IOException {
        return new Declarations(Systemctl.SYSTEM.show(units, PROPERTIES));
    }

    /** The real name of a service, without its suffix. */
    public static String name(ResolvedService service) {
        return service.realName().replaceFirst("\\.service$", "");
    }

    /** Commas separate the names of the properties. */
    public Stream<String> values(String names) {
        return Stream.of(names.split(",", -1))
                .flatMap(name -> units.stream().flatMap(unit -> unit.property(name).lines()));
    }

    public Stream<String> words(String names) {
        return values(names)
                .flatMap(value -> WORD.matcher(value).results())
                .map(word -> word.group().replace("\"", ""));
    }

    /** The paths for which the units, or the service's name, give this evidence. */
    public Stream<String> paths(Evidence evidence, String service) {
        return switch (evidence) {
            case STATE_DIRECTORY -> words("StateDirectory").map("/var/lib/"::concat);
            case CONFIGURATION_DIRECTORY -> words("ConfigurationDirectory").map("/etc/"::concat);
            case READ_WRITE_PATH -> pathsIn(words("ReadWritePaths"));
            case MENTIONED ->
                    pathsIn(
                            Stream.concat(
                                    values("WorkingDirectory"),
                                    words("EnvironmentFiles,ExecStart")));
            case SAME_NAME ->
                    ObservedService.fileNames(service).stream()
                            .flatMap(name ->
                                    Stream.of(USUAL_PATHS.replace("NAME", name).split(" ", -1)));
            case OPEN_FOR_WRITING, ABOVE_OPEN_FILE -> Stream.empty();
        };
    }

    /** The units' own files, their programs and their settings. */
    List<String> files(String service) {
        return Stream.concat(
                        Stream.of(Evidence.SAME_NAME, Evidence.CONFIGURATION_DIRECTORY)
                                .flatMap(evidence -> paths(evidence, service))
                                .filter(each -> each.startsWith("/etc/")),
                        values(PATHS).flatMap(each -> UsedFiles.pathsIn(each).stream()))
                .toList();
    }

    /** Removes what precedes a path: an option such as --data=, or one of systemd's prefixes. */
    public static Stream<String> pathsIn(Stream<String> words) {
        return words.map(word -> word.replaceFirst("^([^/]*=|[-+!]+)", ""))
                .filter(word -> word.startsWith("/") && !word.startsWith("/etc/init.d/"));
    }
}
