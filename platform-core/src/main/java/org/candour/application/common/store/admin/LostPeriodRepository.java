package org.candour.application.common.store.admin;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores what restores cost a partnership: periods of work, and reference numbers. */
public interface LostPeriodRepository {
  void add(PartnershipId partnership, LostPeriod period, Set<LostPeriod.Item> items);

  /** Returns the periods that the business unit has yet to deal with, oldest first. */
  List<LostPeriod> open(PartnershipId partnership);

  /** Returns a period's items, by reference. */
  List<LostPeriod.Item> items(PartnershipId partnership, String restore);

  void complete(PartnershipId partnership, String restore, PersonId by, Instant at);

  /** Leaves out the next numbers of a year, for cases and for every type of matter. */
  void skipReferences(PartnershipId partnership, int year, long count);
}
