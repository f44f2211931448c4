package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event in commissioning, supervising or paying for the reviewer of one review. These are not
 * steps, because they go on after the appointing step is complete and have a narrower audience.
 */
public sealed interface CommissionEvent extends JournalEvent {
  /** The answer key for a candidate's name. */
  String NAME = "candidate-name";

  /** The answer key for a candidate's email address. */
  String ADDRESS = "candidate-email";

  /** The answer key for notes on a candidate's experience and interests. */
  String NOTES = "candidate-notes";

  /** The answer key for why a candidate was chosen, or why their appointment ended. */
  String REASON = "reason";

  /** The answer key for what a cost is for. */
  String DESCRIPTION = "cost-description";

  /** The answer key for the text of a written request or its reply. */
  String MESSAGE = "reviewer-message";

  String review();

  /** The kind of an amount. Amounts are never negative, so a credit is a kind of its own. */
  enum CostKind {
    /** Replaces any earlier budget. */
    BUDGET("Budget"),
    COMMITMENT("Commitment"),
    INVOICE("Invoice"),
    /** A refund, another area's contribution, or the part of a commitment that will not be used. */
    CREDIT("Credit");

    private final String label;

    CostKind(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * A candidate was recorded, with their quote and the answers to the step's criteria.
   *
   * @param answer which of the step's answers describes them, if it lists any
   */
  @Stored("candidate-recorded")
  record CandidateRecorded(
      String review, String step, Optional<String> answer, long pence, Map<String, Value> answers)
      implements CommissionEvent {
    public CandidateRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A candidate was appointed to this review.
   *
   * @param role the post
   * @param appointment the commission that their appointment in the partnership refers to
   * @param candidate the sequence number of the candidate's entry
   */
  @Stored("reviewer-appointed")
  record ReviewerAppointed(
      String review,
      String step,
      String role,
      String appointment,
      long candidate,
      Map<String, Value> answers)
      implements CommissionEvent {
    public ReviewerAppointed {
      answers = Map.copyOf(answers);
    }
  }

  /** A reviewer's appointment was ended, and with it their access. */
  @Stored("reviewer-removed")
  record ReviewerRemoved(String review, String appointment, Map<String, Value> answers)
      implements CommissionEvent {
    public ReviewerRemoved {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * An amount was recorded. No payment is made.
   *
   * @param commitment for an invoice, the sequence number of the commitment that it draws on
   */
  @Stored("cost-recorded")
  record CostRecorded(
      String review,
      CostKind costKind,
      long pence,
      Optional<Long> commitment,
      Map<String, Value> answers)
      implements CommissionEvent {
    public CostRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /** The reviewer was asked in writing for information or a draft. */
  @Stored("reviewer-asked")
  record ReviewerAsked(
      String review, @Stored("by") Optional<LocalDate> dueOn, Map<String, Value> answers)
      implements CommissionEvent {
    public ReviewerAsked {
      answers = Map.copyOf(answers);
    }
  }

  /** The reviewer replied to the request with this sequence number. */
  @Stored("reviewer-replied")
  record ReviewerReplied(String review, long request, Map<String, Value> answers)
      implements CommissionEvent {
    public ReviewerReplied {
      answers = Map.copyOf(answers);
    }
  }
}
