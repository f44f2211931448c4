package org.candour.web.cases.family;

import java.util.List;
import org.candour.web.common.form.Question;

/**
 * View model of the form that makes a relative a subject, or changes their facts.
 *
 * @param adding whether they are not yet a subject
 * @param own the questions about the person
 * @param shared the questions about the incident, which start from the case's answers
 * @param fingerprints the stored answers that the form shows, for detecting concurrent edits
 * @param queriedDates the dates that the user is asked to confirm
 */
public record SubjectPage(
    String name,
    String action,
    String cancelUrl,
    boolean adding,
    boolean withdrawable,
    List<Question> own,
    List<Question> shared,
    boolean sharedOpen,
    String fingerprints,
    String queriedDates) {}
