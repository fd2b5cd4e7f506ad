package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;
import safekit.api.control.KeepFacts;
import safekit.api.control.KeepPlan;
import safekit.api.control.LoopStatus;
import safekit.api.control.ReachedState;

/** The operations that start and stop modules and change their roles. */
public final class ControlOperations {
    static final Subject SUBJECT = new Subject(Group.CONTROL);

    public static final Parameter<Boolean> FULLSYNC =
            Parameter.flag("fullsync").asWord().described("make the next resync compare all data");
    public static final Parameter<Boolean> NOSYNC =
            Parameter.flag("nosync")
                    .asWord()
                    .described("do not resync the new secondary until safekit second is run there");
    public static final Parameter<Boolean> DISCARD =
            Parameter.flag("discard")
                    .asWord()
                    .described(
                            "let the resync overwrite what the quarantine cannot take; the first resync then saves nothing");
    public static final Parameter<Boolean> DISCARD_OTHER =
            Parameter.flag("discard")
                    .asOption("--discard")
                    .described(
                            "with --source: replace the other node's files without saving them in its quarantine");
    public static final Parameter<String> SOURCE =
            Parameter.text("source")
                    .asOption("--source", "node")
                    .suggesting(Suggestions.NODES)
                    .described(
                            "for the first start of a mirror: the node whose data is copied to the other one");
    public static final Parameter<String> SINCE =
            Parameter.text("date")
                    .asOption("-d", "date")
                    .required()
                    .suggesting(Suggestions.DATES)
                    .described(
                            "the date of the backup: 2026-12-20, \"2026-12-20 03:10:00\" or 2026-12-20T03:10:00, in local time, or in UTC with a trailing Z");
    public static final Parameter<Integer> TIMEOUT =
            Parameter.number("seconds")
                    .asOption("-t", "seconds")
                    .withDefault(0)
                    .described("fail after this time; 0 means no limit");
    public static final Parameter<Integer> NODE_TIMEOUT =
            TIMEOUT.described("fail after waiting this long for one node; 0 means no limit");
    public static final Parameter<String> STATE =
            Parameter.choice("state", "STOP", "ALONE", "UP", "PRIM", "SECOND")
                    .asWord()
                    .required()
                    .described("the state to wait for");

    public static final Parameter<String> KEPT =
            Parameter.text("node")
                    .asWord("NODE")
                    .required()
                    .suggesting(Suggestions.NODES)
                    .described("the node whose data is kept");
    public static final Parameter<String> OTHER_STATE =
            Parameter.choice("otherstate", "STOP", "WAIT", "ALONE", "PRIM", "SECOND", "UNKNOWN")
                    .asOption("--other-state", "state")
                    .described(
                            "refuse unless the other node is in this state; UNKNOWN means unreachable");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("agree to the plan without being asked");

    public static final Operation<Done> START =
            SUBJECT.action("start", Role.CONTROL)
                    .summary("start a module")
                    .description(
                            "The module finds its role by itself. The command returns when the module has begun to start, or after 3 s; use waitstart to learn whether the application runs. If the module is still stopping, the command waits for that first.")
                    .withModuleAndAuthor()
                    .is(Trait.EVERYDAY)
                    .example("safekit start -m db", "start the module on this node")
                    .add();

    public static final Operation<Done> STOP =
            SUBJECT.action("stop", Role.CONTROL)
                    .summary("stop a module")
                    .description(
                            "If this node is the primary, the secondary takes over. The command returns when the module has accepted it. The module stays stopped until it is started again.")
                    .withModuleAndAuthor()
                    .is(Trait.EVERYDAY)
                    .example("safekit stop -m db", "stop the module on this node")
                    .add();

    public static final Operation<Done> MODULE_START =
            SUBJECT.action("module start", Role.CONTROL)
                    .summary("start a module on all its nodes")
                    .description(
                            "Run it on any node. The node of a mirror that has the up-to-date data becomes primary; the command is refused if that node is not known. At the first start, name it with --source. It returns when the module is Ready everywhere, which includes the resync. It also ends a repair. If a node is unreachable, the others start and the exit code is 1.")
                    .with(MODULE, SOURCE, DISCARD_OTHER, NODE_TIMEOUT)
                    .withAuthor()
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit module start -m db", "start the primary, then the secondary")
                    .example(
                            "safekit module start -m db --source node1",
                            "start a new mirror with the data of node1")
                    .add();

    public static final Operation<Done> MODULE_STOP =
            SUBJECT.action("module stop", Role.CONTROL)
                    .summary("stop a module on all its nodes, without a failover")
                    .description(
                            "Run it on any node. The secondary of a mirror stops first. The command returns when the module has stopped everywhere. If a node is unreachable, the others stop and the exit code is 1; a primary is not stopped while its unreachable secondary could take over.")
                    .with(MODULE, NODE_TIMEOUT)
                    .withAuthor()
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit module stop -m db", "stop the secondary, then the primary")
                    .add();

    public static final Operation<Done> RESTART =
            SUBJECT.action("restart", Role.CONTROL)
                    .summary("restart the application without a failover")
                    .description(
                            "Runs the stop scripts and then the start scripts. The node keeps its role and the virtual IP addresses.")
                    .withModuleAndAuthor()
                    .example("safekit restart -m db", "restart the application on this node")
                    .add();

    public static final Operation<Done> STOPSTART =
            SUBJECT.action("stopstart", Role.CONTROL)
                    .summary("stop a module completely and start it again")
                    .description(
                            "If this node is the primary, the secondary takes over in the meantime.")
                    .withModuleAndAuthor()
                    .example("safekit stopstart -m db", "fail over and rejoin as secondary")
                    .add();

    public static final Operation<Done> FORCESTOP =
            SUBJECT.action("forcestop", Role.CONTROL)
                    .summary("stop a module that does not react to stop")
                    .description("Whatever does not end in time is killed.")
                    .withModuleAndAuthor()
                    .example("safekit forcestop -m db", "end a stop script that hangs")
                    .add();

    public static final Operation<Done> SWAP =
            SUBJECT.action("swap", Role.CONTROL)
                    .summary("switch over: exchange the roles of primary and secondary")
                    .description(
                            "Run it on either node of a mirror while they are PRIM Ready and SECOND Ready. The command returns when the module has accepted it; on a terminal, it shows the outcome first.")
                    .withModuleAndAuthor(NOSYNC)
                    .is(Trait.EVERYDAY)
                    .example("safekit swap -m db", "move the application to the other node")
                    .add();

    public static final Operation<KeepPlan> KEEP =
            SUBJECT.action("keep", Role.CONTROL, KeepPlan.class)
                    .summary("choose the node of a mirror whose data is kept, and make it primary")
                    .description(
                            "Run it on either node when a mirror waits, as after a power failure or a split brain. It shows the facts about both nodes and asks. If the other node is active, it is stopped first and resyncs afterwards. Changes that only the other node has are moved to its quarantine. The command returns when the application has started.")
                    .withModuleAndAuthor(KEPT, OTHER_STATE, Common.DRY_RUN_OPTION, YES)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit keep node1 -m db", "continue with the data of node1")
                    .add();

    public static final Operation<KeepFacts> KEEP_FACTS =
            SUBJECT.peerQuery("keep facts", Role.CONTROL, KeepFacts.class)
                    .summary("report a mirror's state, data and use on this node")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> KEEP_HERE =
            SUBJECT.unauditedPeerAction("keep here")
                    .summary("make this node the primary of a mirror at once")
                    .withModuleAndAuthor(FULLSYNC)
                    .add();

    public static final Operation<Done> KEEP_YIELD =
            SUBJECT.unauditedPeerAction("keep yield")
                    .summary("mark the data of a stopped mirror on this node as outdated")
                    .withModuleAndAuthor()
                    .add();

    public static final Operation<Done> PRIM =
            SUBJECT.action("prim", Role.CONTROL)
                    .summary("start a mirror as primary")
                    .description(
                            "Use it for the first start. If the other node will not come back, keep is faster. It is refused while the other node is reachable and has newer data. The command returns when the module has accepted or refused the role; if the other node is unreachable, it reports after 3 s that the module is still waiting for it.")
                    .withModuleAndAuthor(FULLSYNC)
                    .example("safekit prim -m db", "start on the node that has the data")
                    .add();

    /** For a failback, whose records keep the other node from running the module. */
    public static final Parameter<Boolean> AT_ONCE = Parameter.flag("atonce");

    public static final Operation<Done> PRIMFORCE =
            SUBJECT.action("primforce", Role.CONTROL)
                    .summary("start a mirror as primary even if its data is inconsistent")
                    .description(
                            "Like prim, but also with outdated or partly resynced data. Changes that only the other node has are lost, or moved to its quarantine.")
                    .withModuleAndAuthor(AT_ONCE)
                    .example(
                            "safekit primforce -m db",
                            "start although the other node's data is newer")
                    .add();

    public static final Operation<Done> SECOND =
            SUBJECT.action("second", Role.CONTROL)
                    .summary("start a mirror as secondary")
                    .description(
                            "It is refused if the other node is not primary. With fullsync, this node gives up its own data. The command returns when the module has accepted or refused the role.")
                    .withModuleAndAuthor(DISCARD, FULLSYNC)
                    .example("safekit second -m db", "start and resync from the primary")
                    .add();

    public static final Operation<Done> SECONDFORCE =
            SUBJECT.action("secondforce", Role.CONTROL)
                    .summary("start as secondary and resync only files newer than a date")
                    .description(
                            "Like second, for a node on which a backup of that date has been restored.")
                    .withModuleAndAuthor(SINCE)
                    .example(
                            "safekit secondforce -m db -d 2026-12-19",
                            "copy only what has changed since the backup")
                    .add();

    public static final Operation<Done> SHUTDOWN =
            SUBJECT.action("shutdown", Role.CONTROL)
                    .summary("stop all modules on this node")
                    .description("The command returns when they have stopped.")
                    .withAuthor()
                    .example("safekit shutdown", "stop everything before working on the server")
                    .add();

    public static final Operation<ReachedState> WAITSTART =
            SUBJECT.query("waitstart", Role.MONITOR, ReachedState.class)
                    .summary("wait until a module has started")
                    .description(
                            "The exit code is 0 when the module is Ready, and 1 if it has stopped, is blocked in WAIT, or the time is up. With recovery=\"escalate\", as in the templates, the application must also pass its checks.")
                    .with(MODULE, TIMEOUT)
                    .example(
                            "safekit waitstart -m db -t 60",
                            "wait up to a minute for the application")
                    .add();

    /** Nodes of protocol level 1 know it by this name. */
    public static final Operation<Done> SERVING =
            SUBJECT.unauditedPeerAction("replica serving")
                    .summary("wait until the application passes its checks on this node")
                    .with(MODULE)
                    .add();

    public static final Operation<ReachedState> WAITSTOP =
            SUBJECT.query("waitstop", Role.MONITOR, ReachedState.class)
                    .summary("wait until a module has stopped")
                    .description("The exit code is 1 if the time is up.")
                    .with(MODULE, TIMEOUT)
                    .example("safekit waitstop -m db", "wait until the application has stopped")
                    .add();

    public static final Operation<ReachedState> WAITSTATE =
            SUBJECT.query("waitstate", Role.MONITOR, ReachedState.class)
                    .summary("wait until a module has reached a state")
                    .description(
                            "Except for STOP, the module must also be Ready. The exit code is 1 if the module has stopped or the time is up.")
                    .with(MODULE, TIMEOUT, STATE)
                    .example(
                            "safekit waitstate SECOND -m db -t 600", "wait for the end of a resync")
                    .add();

    public static final Operation<LoopStatus> INCLOOP =
            SUBJECT.action("incloop", Role.CONTROL, LoopStatus.class)
                    .summary("increment the restart loop counter")
                    .description(
                            "Counts one automatic repair. The exit code is 1 if that is more than maxloop allows.")
                    .withModuleAndAuthor()
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit incloop -m db -i repair.sh",
                            "count a repair that a script has made")
                    .add();

    public static final Operation<Done> RESETLOOP =
            SUBJECT.action("resetloop", Role.CONTROL)
                    .summary("reset the restart loop counter")
                    .withModuleAndAuthor()
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .example("safekit resetloop -m db", "set the counter to 0")
                    .add();

    public static final Operation<LoopStatus> CHECKLOOP =
            SUBJECT.query("checkloop", Role.MONITOR, LoopStatus.class)
                    .summary("check whether the restart limit is reached")
                    .description("The exit code is 1 if maxloop has been exceeded.")
                    .withModuleAndAuthor()
                    .in(Group.SCRIPTING)
                    .example("safekit checkloop -m db", "test whether another repair is allowed")
                    .add();

    private ControlOperations() {}
}
