package org.candour.application.common.store;

import java.util.Optional;

/** An agenda item of a meeting: the case, and the review and step it concerns. */
public record MeetingItemRow(
    String body,
    String meeting,
    String item,
    String caseId,
    Optional<String> review,
    Optional<String> step,
    String state) {}
