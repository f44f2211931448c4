package org.candour.application.store.actions;

/** An action in a cross-case list, with its case reference. */
public record ActionItem(String reference, ActionRow row) {}
