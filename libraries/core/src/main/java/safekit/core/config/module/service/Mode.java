package safekit.core.config.module.service;

import safekit.core.config.Word;

/**
 * The kind of a module. The positions of the constants are sent to other nodes: add new ones at the
 * end.
 */
public enum Mode implements Word {
    MIRROR,
    FARM,
    LIGHT
}
