package org.candour.domain.framework;

import java.util.Optional;

/**
 * An event that triggers a duty outside any review, even if it occurs within one.
 *
 * @param name a description of the event, such as "a course ended"
 * @param review the review type whose opening is the event; empty if a user records it
 * @param step the step of that review whose completion is the event, instead of the opening
 */
public record Occasion(String id, String name, Optional<String> review, Optional<String> step) {}
