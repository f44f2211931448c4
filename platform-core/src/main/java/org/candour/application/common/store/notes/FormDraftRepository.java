package org.candour.application.common.store.notes;

import java.time.Instant;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Stores the saved forms that are private drafts. They are deleted on expiry with all other saved
 * forms.
 */
public interface FormDraftRepository {

  /** Creates or replaces a draft, unless it has been {@linkplain #close closed}. */
  void put(PartnershipId partnership, FormDraftRow draft);

  /** Deletes a draft, and ignores any attempt to save it again until the marker expires. */
  void close(PartnershipId partnership, PersonId person, String id, Instant now, Instant until);

  /** Deletes a draft. Returns false if the person has none with this id. */
  boolean delete(PartnershipId partnership, PersonId person, String id);

  /** Returns a person's unexpired drafts, newest first. */
  List<FormDraftRow> of(PartnershipId partnership, PersonId person, Instant now);

  /** Returns everyone's drafts about a journal, for erasure only. */
  List<FormDraftRow> about(PartnershipId partnership, String subject);

  /** Returns the people who have unexpired drafts. */
  List<PersonId> authors(PartnershipId partnership, Instant now);

  /** Notes that a form was saved, if anyone has a draft whose id starts with {@code form}. */
  void markSaved(
      PartnershipId partnership, PersonId person, String form, Instant now, Instant until);

  /** Returns the times noted by {@link #markSaved}: the latest for each person. */
  List<Instant> savesOf(PartnershipId partnership, String form);
}
