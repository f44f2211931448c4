package org.candour.engine.assessment;

import java.time.Instant;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;

/**
 * The answer assumed when there is no response in time. It is derived from the journal and never
 * stored.
 *
 * @param decided the sequence number of the unanswered decision
 * @param outcome the id of the assumed outcome
 * @param when the end of the time allowed
 * @param since the first instant that was too late to answer
 * @param why an explanation, including how the time was calculated
 */
public record DeemedAnswer(
    long decided, String outcome, EventTime when, Instant since, Reason why) {}
