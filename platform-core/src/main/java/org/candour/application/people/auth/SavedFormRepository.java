package org.candour.application.people.auth;

import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Stores forms submitted after a session had ended, so that the user can resume them. */
public interface SavedFormRepository {
  void save(PartnershipId partnership, SavedFormRow form);

  /** Returns a person's unexpired forms other than drafts, oldest first. */
  List<SavedFormRow> of(PartnershipId partnership, PersonId person, Instant now);

  /** Deletes a form. Returns false if the person has none with this id. */
  boolean drop(PartnershipId partnership, PersonId person, String id);

  /** Deletes the expired forms of all users and returns the number deleted. */
  int dropExpired(PartnershipId partnership, Instant now);
}
