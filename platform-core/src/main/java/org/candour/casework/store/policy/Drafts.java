package org.candour.casework.store.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.tenancy.PartnershipId;

/** Stores policy drafts with all their revisions, and the examples of published versions. */
public interface Drafts {
  /** Returns all drafts, newest first. */
  List<DraftRow> all(PartnershipId p);

  /** Adds a draft. A second open draft or a duplicate id is a write conflict. */
  void begin(PartnershipId p, DraftRow draft);

  /** Updates a draft. Returns false if it does not exist. */
  boolean change(PartnershipId p, DraftRow draft);

  /** Deletes a draft and all its revisions. Returns false if it does not exist. */
  boolean forgetDraft(PartnershipId p, String draft);

  /** Adds a revision. A duplicate revision number is a write conflict. */
  void revise(PartnershipId p, String draft, RevisionRow revision, PolicyText text);

  /** Returns a draft's revisions, oldest first. */
  List<RevisionRow> revisions(PartnershipId p, String draft);

  Optional<PolicyText> text(PartnershipId p, String draft, int revision);

  /**
   * Deletes the revisions of published drafts written before an instant, and returns the number
   * deleted.
   */
  int forget(PartnershipId p, Instant before);

  /** Stores the examples that a published version was approved with. */
  void keepExamples(PartnershipId p, int framework, String examples);

  /** Returns a version's examples, or empty if none were stored. */
  Optional<String> examples(PartnershipId p, int framework);
}
