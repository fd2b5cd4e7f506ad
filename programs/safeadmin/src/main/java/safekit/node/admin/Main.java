package safekit.node.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import safekit.linux.client.HttpCaller;
import safekit.linux.clock.SystemZone;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.OomProtection;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.platform.Daemon;
import safekit.node.admin.platform.Housekeeping;
import safekit.node.admin.platform.firewall.FirewallRepair;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.proxy.StoppedModules;
import safekit.node.admin.platform.proxy.StoredRecords;
import safekit.node.admin.platform.supervision.Launcher;
import safekit.node.admin.web.WebFeature;
import safekit.node.disk.ProcessLock;
import safekit.node.home.Home;
import safekit.node.local.LocalServer;
import safekit.node.setup.ModuleSetup;
import safekit.node.socket.HostNames;
import safekit.node.store.SqliteLibrary;
import safekit.node.systemd.ServiceManager;
import safekit.node.web.PublicPages;

/**
 * The program safeadmin. It stays in the foreground; its arguments are SAFE and SAFEVAR. SIGTERM
 * makes it stop the modules in order and end with exit code 0.
 */
public final class Main {
    private static final System.Logger LOG = System.getLogger(Main.class.getName());
    private static final int BROKEN = 70;

    private Main() {}

    /**
     * Runs until SIGTERM. Ends at once with exit code 1 when another safeadmin uses this SAFEVAR.
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            System.err.println("usage: safeadmin SAFE SAFEVAR");
            System.exit(2);
        }
        // Disable the DNS cache, so that each lookup finds the current address.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        HttpCaller.allowHostHeader();
        Home home = new Home(Path.of(arguments[0]), Path.of(arguments[1]));
        HostNames.storeIn(home.cluster());
        Files.createDirectories(home.var());
        SpaceReserve.cover(home.var());
        try (ProcessLock alone = ProcessLock.acquire(home.lock(), ProcessIdentity.own().print())) {
            if (alone == null) {
                System.err.println("Error: another safeadmin runs on " + home.var());
                System.exit(1);
            }
            Thread.setDefaultUncaughtExceptionHandler(Main::broken);
            SystemZone.follow();
            run(home);
        }
    }

    /**
     * Ends safeadmin when one of its threads fails, because it would work only in part. systemd
     * starts another one, which takes over the modules. Exceptions in commands do not get here: see
     * {@link safekit.node.local.CommandGuard}.
     */
    private static void broken(Thread thread, Throwable bug) {
        LOG.log(System.Logger.Level.ERROR, "internal error in thread " + thread.getName(), bug);
        Runtime.getRuntime().halt(BROKEN);
    }

    private static void run(Home home) throws IOException {
        try {
            OomProtection.enable();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "SafeKit is not protected from the OOM killer: " + e.getMessage());
        }
        SqliteLibrary.prepare(home.var().resolve("native"));
        Housekeeping.start(home);
        Daemon daemon = new Daemon(home, parts(home));
        WebFeature web = Features.addTo(daemon);
        LocalServer server = daemon.open();
        FirewallRepair.start(home);
        Path htdocs = home.safe().resolve("web/htdocs");
        PublicPages pages = PublicPages.open(PublicPages.PORT, htdocs, daemon, web::route);
        web.control(pages);
        ServiceManager systemd = ServiceManager.ofThisProcess();
        Thread hook = Threads.unstarted("shutdown", () -> end(systemd, daemon, server, pages));
        Runtime.getRuntime().addShutdownHook(hook);
        systemd.ready(daemon::awaitDecision);
        System.err.println("safeadmin answers on " + home.controlSocket());
        Interrupts.run(() -> Thread.currentThread().join());
    }

    private static Daemon.Parts parts(Home home) {
        var stopped = new StoppedModules(new Modules(home), Main::anchorHolds);
        return new Daemon.Parts(Launcher.java(), stopped, stopped, new StoredRecords(home));
    }

    /**
     * Whether the directories carry the mark of their data. safeadmin does not open the directories
     * and says yes. When the mark is wrong, the module process finds that out and tells its peer.
     */
    private static boolean anchorHolds(ModuleSetup setup) {
        return setup.config().rfs() != null;
    }

    private static void end(
            ServiceManager systemd, Daemon daemon, LocalServer server, PublicPages pages) {
        systemd.stopping();
        int code = 0;
        try {
            daemon.shutdown(System.err::println);
            pages.close();
            server.close();
            daemon.close();
        } catch (IOException e) {
            System.err.println("safeadmin: " + e.getMessage());
            code = 1;
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }
}
