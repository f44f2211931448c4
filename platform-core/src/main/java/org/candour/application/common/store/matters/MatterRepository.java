package org.candour.application.common.store.matters;

import java.util.List;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.tenancy.PartnershipId;

/** The matters among the rows of the case projection. */
public interface MatterRepository {
  /**
   * Returns the next number for references with this prefix in a year. Other new cases and matters
   * wait until the transaction ends, so no number is skipped or reused.
   */
  long nextNumber(PartnershipId partnership, String prefix, int year);

  /** Marks a new row as a matter, which removes it from the lists of cases. */
  void mark(PartnershipId partnership, String id);

  /** Returns the matters that the scope has access to, newest first. */
  List<CaseRow> accessibleTo(PartnershipId partnership, AccessScope scope);

  /** Returns every matter, without checking access. */
  List<CaseRow> all(PartnershipId partnership);

  /** Returns the matters of one type, oldest first, without checking access. */
  List<CaseRow> ofType(PartnershipId partnership, String type);
}
