package safekit.replication.tree;

/** A tree whose directories can change while it is in use. */
public final class SwitchedTree extends ForwardingTree {
    public SwitchedTree(TreeAccess first) {
        super(first);
    }

    /** The directories that both trees have must be at the same positions. */
    public void switchTo(TreeAccess next) {
        below = next;
    }
}
