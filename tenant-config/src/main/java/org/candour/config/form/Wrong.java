package org.candour.config.form;

/** A validation error on one field of a policy form. */
public record Wrong(String name, String says) {}
