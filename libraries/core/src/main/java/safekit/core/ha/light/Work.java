package safekit.core.ha.light;

import safekit.core.ha.script.ScriptCall;

/** One step of a change of state. Steps run one after the other, never two at a time. */
public sealed interface Work {
    /** Runs a script of the module. */
    record Script(ScriptCall call) implements Work {}

    /** Sets the virtual IP addresses. The kernel does not let any client in yet. */
    record TakeAddresses() implements Work {}

    /** Removes the virtual IP addresses and the rules that share out their traffic. */
    record DropAddresses() implements Work {}

    /** Takes this node's share of the traffic. Ends when the node has it, or after a while. */
    record OpenTraffic() implements Work {}

    /**
     * Gives new connections to the other nodes. Ends when those of this node are over, or after a
     * while.
     */
    record CloseTraffic() implements Work {}

    /**
     * Leaves the farm for good. Ends when clients have learnt to send to the other nodes, a moment
     * after the addresses are gone.
     */
    record Retire() implements Work {}
}
