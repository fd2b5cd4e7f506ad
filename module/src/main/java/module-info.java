import org.jspecify.annotations.NullMarked;

/** The process that runs one module. */
@NullMarked
module safekit.node.module {
    requires safekit.node;
    requires safekit.replication;
}
