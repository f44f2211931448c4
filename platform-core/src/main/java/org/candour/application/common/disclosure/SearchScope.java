package org.candour.application.common.disclosure;

import java.util.Map;
import java.util.Set;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.store.CaseRow;

/**
 * What a text is searched for.
 *
 * @param own the cases that it is tied to, with the details of which any part is a match
 * @param linked the cases that are linked to its own, which its author may be unable to open
 * @param added further details, which the user is always told of
 * @param others whether the distinctive details of the partnership's other cases count
 * @param exempt the ids of the cases that all its readers read
 */
public record SearchScope(
    Map<CaseRow, CaseIdentifiers> own,
    Map<CaseRow, CaseIdentifiers> linked,
    CaseIdentifiers added,
    Others others,
    Set<String> exempt) {
  /** How much of the other cases is searched for. */
  public enum Others {
    NONE,
    /** Partners may refer to a case by its reference. */
    PEOPLE,
    PEOPLE_AND_REFERENCES
  }

  public static SearchScope of(Map<CaseRow, CaseIdentifiers> own, Others others) {
    return new SearchScope(own, Map.of(), CaseIdentifiers.none(), others, Set.of());
  }

  /** For what is, or may become, public. */
  public static SearchScope ofPublic(CaseIdentifiers own) {
    return new SearchScope(Map.of(), Map.of(), own, Others.PEOPLE_AND_REFERENCES, Set.of());
  }

  boolean hasAddedOrRestrictedDetails() {
    return !added.equals(CaseIdentifiers.none())
        || own.values().stream().anyMatch(details -> !details.restricted().isEmpty());
  }

  /** Returns the details of another case, or of a referral, that are searched for. */
  CaseIdentifiers soughtIn(String reference, CaseIdentifiers details) {
    return others == Others.PEOPLE ? details.ofPeople(reference) : details;
  }
}
