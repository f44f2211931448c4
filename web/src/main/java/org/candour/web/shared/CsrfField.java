package org.candour.web.shared;

/** The hidden field that holds a form's CSRF token. */
public record CsrfField(String name, String token) {}
