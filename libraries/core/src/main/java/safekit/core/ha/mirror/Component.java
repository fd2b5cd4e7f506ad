package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;

/**
 * One part of the state machine. It keeps its fields private, and reaches the other parts through
 * its {@link Node}.
 *
 * <p>Each step works on a copy of all components, so the previous state never changes. The copy is
 * shallow: a field must hold an immutable value, or a component that {@link #copyParts} copies.
 */
abstract class Component implements Cloneable {
    /** The author of the state machine's log lines and resources. */
    static final String HEART = "heart";

    Node node;

    Component(Node node) {
        this.node = node;
    }

    @SuppressWarnings("unchecked") // A clone has the class of its original.
    static <C extends Component> C copy(C original, Node owner) {
        Component copy = ((Component) original).shallowCopy();
        copy.node = owner;
        copy.copyParts();
        return (C) copy;
    }

    private Component shallowCopy() {
        try {
            return (Component) clone();
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Called on a new copy, which replaces the components that it contains by copies. */
    void copyParts() {}

    /** The running time of this process in nanoseconds; see {@link ProcessClock}. */
    final long now() {
        return node.clock.runningNanos();
    }

    final long since(long time) {
        return now() - time;
    }

    /** The heartbeat timeout in nanoseconds. */
    final long timeout() {
        return settings().timeoutNanos();
    }

    final Settings settings() {
        return node.settings();
    }

    final boolean obeys(SafetyRule rule) {
        return settings().obeys(rule);
    }

    final GenerationRecord generation() {
        return node.localCopy.record();
    }

    /** Writes this generation record to disk before any later effect, if it has changed. */
    final void persist(GenerationRecord next) {
        node.localCopy.store(next);
    }

    final void emit(Effect effect) {
        node.transition.add(effect);
    }

    /** Explains the decision of this step in the verbose log. */
    final void because(String reason) {
        node.transition.explain(reason);
    }

    final void log(LogLine line) {
        emit(new Effect.Log(line));
    }

    final void log(String text) {
        log(logLine(text));
    }

    static LogLine logLine(String text) {
        return Message.PRINT_EVENT.line(text).from(HEART);
    }

    static String upOrDown(boolean up) {
        return up ? Resources.UP : Resources.DOWN;
    }

    final void setResource(String name, String value, String by) {
        emit(new Effect.SetResource(name, value, by));
    }
}
