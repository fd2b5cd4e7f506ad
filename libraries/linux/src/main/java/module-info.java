import org.jspecify.annotations.NullMarked;

/**
 * Everything that needs the kernel or root, behind small interfaces. This part uses no other part
 * of the project.
 */
@NullMarked
module safekit.linux {
    requires transitive java.net.http;
    requires static transitive org.jspecify;
    // Only for the tests, which count what a reading of the clock allocates.
    requires static jdk.management;

    exports safekit.linux.client;
    exports safekit.linux.clock;
    exports safekit.linux.concurrent;
    exports safekit.linux.file;
    exports safekit.linux.fuse;
    exports safekit.linux.mount;
    exports safekit.linux.net;
    exports safekit.linux.process;
    exports safekit.linux.regex;
    exports safekit.linux.sys;
    exports safekit.linux.view;
    exports safekit.linux.watch;
}
