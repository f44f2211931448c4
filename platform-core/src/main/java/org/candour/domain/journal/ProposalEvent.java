package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * An event about a recommendation or action that has yet to be agreed. It is not an {@link
 * ActionPlanEvent}, so nothing that counts or emails those can see it.
 */
public sealed interface ProposalEvent extends JournalEvent {
  /** The start of a proposal's id, which its number follows. */
  String ID_PREFIX = "proposal-";

  /** Returns the proposal's id within the case. */
  String proposal();

  String review();

  /**
   * A recommendation was proposed, or its proposal was changed. Its answers are those of {@link
   * ActionPlanEvent.Recommended}.
   *
   * @param supersedes the adopted recommendation that it will replace
   */
  @Stored("recommendation-proposed")
  record RecommendationProposed(
      String proposal, String review, Optional<String> supersedes, Map<String, Value> answers)
      implements ProposalEvent {
    public RecommendationProposed {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An action was proposed, or its proposal was changed. Its answers are those of {@link
   * ActionPlanEvent.ActionAgreed}.
   *
   * @param recommendation the id of the recommendation, or of the proposal, that it addresses
   */
  @Stored("action-proposed")
  record ActionProposed(
      String proposal,
      String review,
      Optional<String> recommendation,
      String agency,
      Optional<PersonId> person,
      LocalDate dueOn,
      Map<String, Value> answers)
      implements ProposalEvent {
    public ActionProposed {
      answers = Map.copyOf(answers);
    }
  }

  /** A proposal was removed without being adopted. */
  @Stored("proposal-removed")
  record ProposalRemoved(String proposal, String review) implements ProposalEvent {}

  /**
   * A proposal was adopted.
   *
   * @param adoptedAs the id of the recommendation or action that was recorded with this entry
   */
  @Stored("proposal-adopted")
  record ProposalAdopted(String proposal, String review, String adoptedAs)
      implements ProposalEvent {}
}
