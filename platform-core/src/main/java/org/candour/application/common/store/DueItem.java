package org.candour.application.common.store;

import java.util.Optional;
import org.candour.domain.criteria.CaseSubject;

/**
 * A deadline in a list that spans journals, with the case reference if it belongs to a case.
 *
 * @param kind the id of the type of review or matter; empty if it belongs to neither
 */
public record DueItem(
    String subject, Optional<String> caseReference, String kind, CaseSubject about, DueRow row) {
  /** Creates an item without a named case subject. */
  public DueItem(String subject, Optional<String> caseReference, DueRow row) {
    this(subject, caseReference, "", CaseSubject.unknown(), row);
  }

  /** The page size, in rows. */
  public static final int PAGE = 25;
}
