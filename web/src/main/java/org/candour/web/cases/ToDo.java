package org.candour.web.cases;

import org.candour.web.common.Badge;

/** A task that the user can do now. */
public record ToDo(String name, String href, String hint, Badge badge) {}
