package org.candour.domain.form;

/** One option of a coded list. The journal stores the id; users see the label. */
public record Option(String id, String label) {}
