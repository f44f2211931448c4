package org.candour.application.reviews.actions;

/** A row of the one list of actions. */
public sealed interface ListedAction permits ActionView, ImportedAction {}
