package org.candour.web.cases;

import java.util.List;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question;

/**
 * View model of a {@link CommandForm}.
 *
 * @param fingerprints the stored answers that the form shows, for detecting concurrent edits
 */
public record CommandFormPage(
    String caseTitle,
    String heading,
    List<String> notes,
    String action,
    String back,
    List<Question> questions,
    boolean dated,
    CommandOptionFields options,
    String fingerprints,
    ErrorSummary errors) {}
