package org.candour.domain.tenancy;

import java.util.Map;

/**
 * Looks people up in a partnership's names, which are keyed by id because the journal stores only
 * ids.
 */
public final class PersonNames {
  private PersonNames() {}

  /** Returns the name, or the id of someone who has none, such as the operator. */
  public static String nameOf(Map<String, String> names, PersonId person) {
    return nameOf(names, person, person.value());
  }

  /** Returns the name, or a description where the reader should not see an id. */
  public static String nameOf(Map<String, String> names, PersonId person, String otherwise) {
    return names.getOrDefault(person.value(), otherwise);
  }
}
