package safekit.node.admin.web.account;

import safekit.api.Role;

/** An authenticated user, or an API key by its name. */
public record Account(String user, Role role) {}
