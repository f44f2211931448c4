package org.candour.application.common.store.actions;

/**
 * An action in a cross-case list, with its case reference.
 *
 * @param assignedToCaller whether it is assigned to the caller
 */
public record ActionItem(String reference, ActionRow row, boolean assignedToCaller) {}
