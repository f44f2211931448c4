package org.candour.domain.form;

/**
 * A question asked of each member of a group.
 *
 * @param needed whether every member needs an answer; "not known" counts as one
 */
public record GroupSubfield(Field field, boolean needed) {}
