package org.candour.web.cases.steps;

import java.util.List;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question;

/**
 * View model of the form for a case's facts.
 *
 * @param shown the fingerprints of the displayed values, used to detect concurrent edits
 * @param sure the dates that the user is asked to confirm
 */
public record FactsPage(
    String reference,
    String caseTitle,
    String action,
    String back,
    List<Question> questions,
    String shown,
    String sure,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
