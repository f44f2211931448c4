package org.candour.web.common;

/** The hidden field that holds a form's CSRF token. */
public record CsrfField(String name, String token) {}
