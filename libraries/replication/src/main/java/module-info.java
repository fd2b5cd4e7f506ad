import org.jspecify.annotations.NullMarked;

/** Replicates directories between two nodes; the module process drives it. */
@NullMarked
module safekit.replication {
    requires static transitive org.jspecify;
    requires jdk.net;
    requires com.dynatrace.hash4j;
    requires com.github.luben.zstd_jni;
    requires transitive safekit.core;
    requires transitive safekit.linux;

    exports safekit.replication;
    exports safekit.replication.patch;
    exports safekit.replication.quarantine;
    exports safekit.replication.replica;
    exports safekit.replication.settings;
}
