package org.candour.web.cases.access;

import org.candour.web.common.form.ErrorSummary;

/** View model of the form that declares a conflict of interest in a case. */
public record ConflictPage(
    String caseTitle, String action, String back, String reason, String key, ErrorSummary errors) {}
