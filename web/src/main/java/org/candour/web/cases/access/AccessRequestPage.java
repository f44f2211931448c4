package org.candour.web.cases.access;

import org.candour.web.common.form.ErrorSummary;

/** View model of the form that requests access to a case. */
public record AccessRequestPage(
    String action, String back, String reference, String reason, String key, ErrorSummary errors) {
  static final String REFERENCE = "reference";
  static final String REASON = "reason";
}
