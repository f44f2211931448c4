package org.candour.application.reviews.documents;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.engine.documents.FactCheckSummary;
import org.candour.engine.documents.FactChecks;

/**
 * The fact checks of one document, as far as a user may see them.
 *
 * @param agencies those to which the user may send the latest version, or ask for it to be sent
 * @param sends whether the user sends it, rather than asking the business unit to
 * @param proposed what the business unit has yet to confirm; only for those who manage the document
 * @param declined why it did not send the last proposal; likewise
 * @param checks oldest first
 */
public record FactCheckView(
    List<String> agencies,
    boolean sends,
    Optional<FactChecks.Proposed> proposed,
    Optional<String> declined,
    List<AgencyCheck> checks) {
  /**
   * One version with one agency.
   *
   * @param closed why the agency can no longer comment; empty while it can
   * @param own whether the user speaks for that agency
   */
  public record AgencyCheck(
      FactChecks.Check check, FactCheckSummary.State state, Optional<String> closed, boolean own) {
    public int version() {
      return check.event().version();
    }

    /** Whether the agency has replied, even if the user can no longer read the reply. */
    public boolean hasReplied() {
      return state == FactCheckSummary.State.COMMENTED
          || state == FactCheckSummary.State.NO_COMMENTS;
    }
  }

  /** Returns the agency for which the user checks a version: one that has yet to reply, if any. */
  Optional<String> ownAgency(int version) {
    return checks.stream()
        .filter(shown -> shown.own() && shown.version() == version)
        .map(AgencyCheck::check)
        .min(Comparator.comparing(FactChecks.Check::hasReplied))
        .map(FactChecks.Check::agency);
  }
}
