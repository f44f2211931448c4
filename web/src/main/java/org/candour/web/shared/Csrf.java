package org.candour.web.shared;

/** The hidden field that holds a form's CSRF token. */
public record Csrf(String name, String token) {}
