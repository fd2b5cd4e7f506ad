package safekit.core.config.module.service;

import safekit.core.config.Word;

/** What a module does when restarts do not help. */
public enum RecoveryMode implements Word {
    /** It stops on this node, as in SafeKit 8. */
    MAXLOOP,
    /** It fails over if that can help, and otherwise keeps retrying. */
    ESCALATE
}
