package safekit.core.config.module.service;

import safekit.core.config.Word;

/** Whether a module starts with the machine. {@code AUTO}: if it ran before the reboot. */
public enum BootSetting implements Word {
    ON,
    OFF,
    AUTO,
    IGNORE
}
