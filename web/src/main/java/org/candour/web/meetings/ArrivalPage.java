package org.candour.web.meetings;

import java.util.List;
import org.candour.web.common.form.ErrorSummary;

/**
 * View model of the confirmation for withdrawing an arrival.
 *
 * @param decided the cases with a decision that depends on the attendance
 */
public record ArrivalPage(
    String meeting,
    String name,
    String message,
    List<String> decided,
    String action,
    String back,
    String seen,
    String key,
    ErrorSummary errors) {}
