package org.candour.config.form;

/** A validation error on one field of a policy form. */
public record PolicyFieldError(String name, String message) {}
