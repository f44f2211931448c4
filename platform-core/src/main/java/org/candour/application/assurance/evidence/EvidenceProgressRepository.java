package org.candour.application.assurance.evidence;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** How far each person's check or download of evidence has got. */
public interface EvidenceProgressRepository {
  void save(PartnershipId partnership, PersonId person, int percent, Instant now);

  /** Returns the share that is done, if it was saved after an instant. */
  Optional<Integer> find(PartnershipId partnership, PersonId person, Instant after);

  void remove(PartnershipId partnership, PersonId person);
}
