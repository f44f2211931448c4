package org.candour.web.cases.ending;

import java.util.List;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.Line;
import org.candour.web.form.Submitted.Carried;
import org.candour.web.form.TermsFields;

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
    List<Line> lines,
    List<Carried> carried,
    TermsFields manner,
    ErrorSummary wrong) {}
