package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How root runs commands on a source that is another machine. */
public record SshLogin(String user, String host) {
    private static final Pattern LOGIN =
            Pattern.compile("(?:(\\w[\\w.-]*)@)?([A-Za-z0-9:][\\w.:-]*)");
    private static final String SSH =
            "ssh -o BatchMode=yes -o ConnectTimeout=15 -o ServerAliveInterval=10 -o ServerAliveCountMax=6";

    /** Reads HOST or USER@HOST. */
    public static Optional<SshLogin> parse(String text) {
        Matcher found = LOGIN.matcher(text);
        return found.matches()
                ? Optional.of(
                        new SshLogin(
                                found.group(1) == null ? "root" : found.group(1), found.group(2)))
                : Optional.empty();
    }

    public String target() {
        return user + "@" + host;
    }

    /** The local command that runs this one there as root. */
    public List<String> command(List<String> words) {
        var command = new ArrayList<>(List.of(SSH.split(" ", -1)));
        String quoted =
                words.stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" "));
        command.addAll(List.of("--", target(), sudo() + quoted));
        return command;
    }

    public List<String> rsyncOptions() {
        return List.of("--rsh=" + SSH, "--rsync-path=" + sudo() + "rsync");
    }

    public String rsyncPath(String path) {
        return (host.contains(":") ? user + "@[" + host + "]" : target()) + ":" + path;
    }

    private String sudo() {
        return user.equals("root") ? "" : "sudo -n ";
    }
}
