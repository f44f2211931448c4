package org.candour.web.people;

import org.candour.web.common.form.ErrorSummary;

/**
 * View model of the form that moves a person to a new account.
 *
 * @param address the email address of the new account
 */
public record AccountChangePage(
    String name,
    String who,
    String action,
    String back,
    String address,
    String key,
    ErrorSummary errors) {}
