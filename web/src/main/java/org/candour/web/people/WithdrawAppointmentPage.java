package org.candour.web.people;

import org.candour.web.common.form.ErrorSummary;

/**
 * View model of the confirmation for withdrawing an appointment entry.
 *
 * @param title the entry's title
 * @param ofAnEnd whether the entry ends an appointment, which then continues
 */
public record WithdrawAppointmentPage(
    String title,
    String place,
    boolean ofAnEnd,
    String action,
    String back,
    String reason,
    String reasonError,
    String seen,
    String key,
    ErrorSummary errors) {}
