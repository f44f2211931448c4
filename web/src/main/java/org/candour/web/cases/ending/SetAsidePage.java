package org.candour.web.cases.ending;

import java.util.List;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;

/**
 * View model of the form and preview for closing a case that was opened by mistake.
 *
 * @param lines the answers to check
 */
public record SetAsidePage(
    String caseTitle,
    String action,
    String back,
    String instead,
    String reason,
    List<AnswerLine> lines,
    List<HiddenField> carried,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
