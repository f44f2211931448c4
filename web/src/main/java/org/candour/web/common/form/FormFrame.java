package org.candour.web.common.form;

/**
 * What surrounds a form that has a page to itself.
 *
 * @param action the form's own URL
 * @param back where Cancel leads
 */
public record FormFrame(String caption, String heading, String action, String back) {}
