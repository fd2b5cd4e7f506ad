package safekit.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The product has one mechanism for each of these jobs. Each test lists the classes that may use
 * what lies beneath it: first the mechanism, then the exceptions with their reasons.
 */
class MechanismsTest {
    /** Test tools, and the web service, which must not depend on the linux library. */
    private static final String EXEMPT = "safekit\\.(lab|sim|bench|web)\\b.*";

    /** The write path must not allocate, and wakes its threads directly. */
    private static final String WRITE_PATH = "safekit\\.(replication|linux\\.fuse)\\b.*";

    private static final List<JavaClass> PRODUCT =
            ArchitectureTest.ALL.stream().filter(type -> !type.getName().matches(EXEMPT)).toList();

    private static final List<JavaClass> OUTSIDE_WRITE_PATH =
            PRODUCT.stream().filter(type -> !type.getName().matches(WRITE_PATH)).toList();

    @Test
    void waiting_uses_poll() {
        assertThat(usersOf("LockSupport.parkNanos|(Thread|TimeUnit).sleep", OUTSIDE_WRITE_PATH))
                .containsOnly(
                        "Poll",
                        // A change of the cluster ends its pause.
                        "LifeCheck");
    }

    @Test
    void threads_and_executors_come_from_threads() {
        assertThat(usersOf("Thread.(ofPlatform|<init>)|Executors.new.*", PRODUCT))
                .containsOnly(
                        "Threads",
                        // Every safekit command would load more classes.
                        "Client",
                        "SocketWarmUp",
                        // The demo application is not a part of SafeKit.
                        "notes.Main");
    }

    @Test
    void programs_are_run_by_program_or_script_runner() {
        assertThat(usersOf("ProcessBuilder.<init>|Runtime.exec", PRODUCT))
                .containsOnly(
                        "Program",
                        "ScriptRunner",
                        // These children outlive the call: modules, services and a reboot.
                        "Launcher",
                        "ChildProcess",
                        "Receivers",
                        "module.Main",
                        // They exchange messages with the collector while it runs.
                        "Collector",
                        "SupportFeature",
                        // It streams archives and patches of any size.
                        "PipedProgram",
                        // An interrupt must not kill the check or resize of an image.
                        "ImageScript",
                        // Its timeout(1) must survive a cancellation, to end the agent.
                        "FenceAgent",
                        // Waiting for a pipe to close would add to the measured outage.
                        "DrillProbe");
    }

    @Test
    void files_are_replaced_by_durable_file() {
        assertThat(usersOf("StandardCopyOption.ATOMIC_MOVE", OUTSIDE_WRITE_PATH))
                .containsOnly(
                        "DurableFile",
                        // They move directories, or files that are already complete.
                        "ActiveTree",
                        "ApplicationMark",
                        "Delivery",
                        "Installation",
                        "PendingRollback",
                        "PointStore",
                        "Rollback",
                        "Snapshots",
                        "Userlogs",
                        "VirtualHosts",
                        // They check something between writing and renaming.
                        "ClusterFileHandlers",
                        "EditableFiles",
                        // Frequent writes that deliberately sync less.
                        "Collector",
                        "SnmpFeature",
                        // safenotif makes no native calls.
                        "SpoolFiles");
    }

    /** It follows every link, also one that the application's account has placed. */
    @Test
    void links_are_resolved_by_pinned_path() {
        assertThat(usersOf("Path.toRealPath|File.getCanonical(Path|File)", PRODUCT))
                .containsOnly(
                        // Only root can change these paths: SafeKit's own, units and devices.
                        "ApplicationLog",
                        "CopyOnWriteView",
                        "DiskEncryption",
                        "EncryptionFeature",
                        "ModuleContexts",
                        "ResolvedService",
                        "SystemZone",
                        "WatchdogDriver",
                        // They only compare the result, in order to refuse something.
                        "NewDirectory",
                        "OpenPaths",
                        "PointArchive",
                        "QuarantineHandlers",
                        "StoreVolume",
                        // They report where an application's files are, and change nothing.
                        "Findings",
                        "ModuleDataHandlers",
                        // It accepts the result only if it belongs to the account of the link.
                        "ExportedFile",
                        // An administrator may link to the files of an ACME client.
                        "PemFile");
    }

    /** By path, the owner of any parent directory could have root change another file. */
    @Test
    void owners_and_modes_are_set_through_descriptors() {
        String byPath =
                "Files.set(Attribute|Owner|PosixFilePermissions)"
                        + "|\\w*FileAttributeView.set(Owner|Group|Permissions)"
                        + "|FileOwnerAttributeView.setOwner|File.set(Readable|Writable|Executable)";
        assertThat(usersOf(byPath, PRODUCT))
                .containsOnly(
                        // Helpers for SafeKit's own files.
                        "DurableFile",
                        "FileTree",
                        "PrivateFile",
                        // Their files are in directories of root, below SAFEVAR or /run.
                        "ClusterFileHandlers",
                        "Collector",
                        "EntryStore",
                        "GatewaySocket",
                        "LocalServer",
                        "Quarantines",
                        "SnmpFeature",
                        "SocketGroup",
                        // Whoever can change a module's files can run its scripts as root anyway.
                        "EditableFiles",
                        "ModuleArchive",
                        "SecretVariables",
                        // It gives a new file to the administrator who has named it.
                        "ExportedFile");
    }

    /** The programs resolve their paths again, and follow links. */
    @Test
    void mounts_are_made_by_mount_calls() throws IOException {
        Pattern call =
                Pattern.compile("[(,]\\s*\"(u?mount2?|\\w+_mount|losetup|chown|chmod)\"\\s*,");
        var users = new TreeSet<String>();
        for (Path file : TidyTest.sources()) {
            if (file.toString().matches(".*/(libraries|programs)/[^/]+/src/main/.*")
                    && call.matcher(Files.readString(file)).find()) {
                users.add(String.valueOf(file.getFileName()).replace(".java", ""));
            }
        }
        assertThat(users)
                .containsOnly(
                        "MountCalls",
                        // It calls chmod(2) only on /proc/self/fd/N.
                        "AttributeCalls",
                        // It unmounts a path of root alone, in a private mount namespace.
                        "OpenImage",
                        // There, "mount" is a kind of difference.
                        "Rehearsal",
                        // It checks which file losetup has opened.
                        "StoreVolume");
    }

    /** Features ask it a named question, so that each says why the kind matters there. */
    @Test
    void the_kind_of_an_application_is_read_by_application_kind() throws IOException {
        Pattern test =
                Pattern.compile("SELF_CONTAINED|\\bSelfContained\\b|ApplicationKind\\.Native\\b");
        var users = new TreeSet<String>();
        for (Path file : TidyTest.sources()) {
            if (file.toString().matches(".*/(libraries|programs)/[^/]+/src/main/.*")
                    && test.matcher(Files.readString(file)).find()) {
                users.add(String.valueOf(file.getFileName()));
            }
        }
        assertThat(users).containsOnly("ApplicationKind.java");
    }

    @Test
    void certificates_are_read_by_tls_trust() {
        assertThat(usersOf("CertificateFactory.getInstance", PRODUCT)).containsOnly("TlsTrust");
    }

    @Test
    void safeadmin_asks_other_nodes_through_its_link_package() {
        List<JavaClass> others =
                PRODUCT.stream()
                        .filter(type ->
                                type.getName()
                                        .matches(
                                                "safekit\\.node\\.admin\\.(?!platform\\.link\\.).*"))
                        .toList();
        assertThat(usersOf("NodeClient.ask", others)).isNotEmpty();
        assertThat(usersOf("LinkConnection\\..*", others)).isEmpty();
    }

    /** The top-level classes that use a member which matches {@code Class.member}. */
    private static List<String> usersOf(String members, List<JavaClass> classes) {
        Pattern pattern = Pattern.compile(members);
        var users = new TreeSet<String>();
        for (JavaClass type : classes) {
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                String member = access.getTargetOwner().getSimpleName() + "." + access.getName();
                if (pattern.matcher(member).matches()) {
                    users.add(shortName(type));
                }
            }
        }
        return List.copyOf(users);
    }

    /** Each program has a class Main, so that name keeps its package. */
    private static String shortName(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "").replaceFirst(".*\\.(?!Main$)", "");
    }
}
