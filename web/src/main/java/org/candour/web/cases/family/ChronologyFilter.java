package org.candour.web.cases.family;

/**
 * The events that the user asked to list.
 *
 * @param show {@code key}, {@code all}, {@code agency} or {@code person}; anything else gives the
 *     default
 * @param agency the id of the agency, when listing by agency
 * @param member the id of the family member, when listing by person
 */
record ChronologyFilter(String show, String agency, String member, int page) {
  static ChronologyFilter none() {
    return new ChronologyFilter("", "", "", 1);
  }
}
