package org.candour.application.meetings.business;

import java.util.List;

/** One heading of what was passed to a body with an agenda item, after the disclosure check. */
public record ItemContent(String heading, List<String> lines) {}
