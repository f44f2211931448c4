package org.candour.web.cases.corrections;

import java.util.List;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.Question;

/**
 * View model of the three stages of a correction.
 *
 * @param withdrawable whether the whole entry may be withdrawn
 * @param field the field to correct; empty until chosen
 * @param questions the question to answer again; empty when correcting the time or withdrawing
 * @param dependents the completed steps that relied on this entry
 * @param sure the dates that the user is asked to confirm
 */
public record CorrectionPage(
    String caseTitle,
    String entry,
    String place,
    String action,
    String back,
    List<Question.Pick> picks,
    boolean withdrawable,
    String field,
    String label,
    String before,
    String after,
    List<Question> questions,
    boolean happened,
    Question.Parts when,
    String whenError,
    boolean withdraws,
    List<String> dependents,
    List<HiddenField> carried,
    String sure,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
