package safekit.node.admin.platform;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a class of safeadmin in a process of its own. */
public final class OwnJava {
    private OwnJava() {}

    /** The command, with the Java of this process. */
    public static List<String> command(Class<?> main, List<String> arguments) {
        String classPath = System.getProperty("java.class.path");
        Path archive = Path.of(classPath.split(":", 2)[0]).resolveSibling("node.jsa");
        Stream<String> java =
                Stream.of(
                        "env",
                        "LC_ALL=C.UTF-8",
                        "SAFEKIT_LC_ALL=",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-Xms16m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-XX:SharedArchiveFile=" + archive,
                        "-Xlog:disable",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classPath,
                        main.getName());
        return Stream.concat(java, arguments.stream()).toList();
    }
}
