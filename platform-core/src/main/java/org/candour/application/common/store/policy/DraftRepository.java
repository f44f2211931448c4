package org.candour.application.common.store.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;

/** Stores policy drafts with all their revisions, and the examples of published versions. */
public interface DraftRepository {
  /** Returns all drafts, newest first. */
  List<DraftRow> all(PartnershipId partnership);

  /** Adds a draft. A second open draft or a duplicate id is a write conflict. */
  void begin(PartnershipId partnership, DraftRow draft);

  /** Updates a draft. Returns false if it does not exist. */
  boolean update(PartnershipId partnership, DraftRow draft);

  /** Deletes a draft and all its revisions. Returns false if it does not exist. */
  boolean deleteDraft(PartnershipId partnership, String draft);

  /** Adds a revision. A duplicate revision number is a write conflict. */
  void revise(PartnershipId partnership, String draft, RevisionRow revision, PolicyText text);

  /** Returns a draft's revisions, oldest first. */
  List<RevisionRow> revisions(PartnershipId partnership, String draft);

  Optional<PolicyText> text(PartnershipId partnership, String draft, int revision);

  /**
   * Deletes the revisions of published drafts written before an instant, and returns the number
   * deleted.
   */
  int purgeRevisions(PartnershipId partnership, Instant before);

  /** Stores the examples that a published version was approved with. */
  void saveExamples(PartnershipId partnership, int framework, String examples);

  /** Returns a version's examples, or empty if none were stored. */
  Optional<String> examples(PartnershipId partnership, int framework);
}
