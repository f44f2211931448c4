package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command that opens a review, records facts or sets the case aside. */
public sealed interface ReviewCommand extends CaseCommand {
  /**
   * Opens another review in a case and records any new facts.
   *
   * @param replaces the reviews that it ends; empty leaves that to the policy
   */
  @Stored("OpenReview")
  @CommandLabel("Open another review in a case")
  record OpenReview(
      String type,
      String agency,
      Map<String, Value> facts,
      Map<String, Value> answers,
      Optional<Set<String>> replaces)
      implements ReviewCommand {
    public OpenReview(
        String type, String agency, Map<String, Value> facts, Map<String, Value> answers) {
      this(type, agency, facts, answers, Optional.empty());
    }

    /** Returns the command that ends exactly these reviews. */
    public OpenReview replacing(Set<String> reviews) {
      return new OpenReview(type, agency, facts, answers, Optional.of(reviews));
    }
  }

  /**
   * Ends one review of several.
   *
   * @param instead the review that replaces it; empty if it was opened by mistake
   */
  @Stored("SetAsideReview")
  @CommandLabel("End a review that was replaced or opened by mistake")
  record EndReviewEarly(String review, Optional<String> instead, String reason)
      implements ReviewCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  @Stored("RecordFacts")
  @CommandLabel("Update case details")
  record RecordFacts(Map<String, Value> facts) implements ReviewCommand {}

  /**
   * Sets aside a case that was opened by mistake.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  @Stored("SetAside")
  @CommandLabel("Close a case that was opened by mistake")
  record VoidCase(Optional<String> instead, String reason) implements ReviewCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /** Closes a case that another area has agreed to lead. Nothing is sent to that area. */
  @Stored("PassOn")
  @CommandLabel("Close a case that was passed to another area")
  record PassOn(String area, Optional<String> theirReference, LocalDate agreed)
      implements ReviewCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
