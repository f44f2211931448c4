package org.candour.web.people;

import org.candour.web.common.form.ErrorSummary;

/**
 * View model of the form and preview for a person's name.
 *
 * @param renaming whether an existing person is being renamed
 * @param before their current name
 * @param who their sign-in identifier
 * @param address their work email address; empty if there is none
 */
public record PersonNamePage(
    String action,
    String back,
    boolean renaming,
    String before,
    String who,
    String name,
    String address,
    String whoError,
    String nameError,
    String addressError,
    String key,
    ErrorSummary errors) {}
