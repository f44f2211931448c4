package org.candour.api.reviews.documents;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.documents.FactCheckView;
import org.candour.engine.documents.FactChecks;

/** The fact checks of a document that the caller may see. */
public record FactCheckResponse(
    List<String> agencies,
    Optional<ProposalResponse> proposed,
    Optional<String> declined,
    List<CheckResponse> checks) {
  /** What the author has asked the business unit to send. */
  public record ProposalResponse(
      int version, List<String> agencies, LocalDate closes, Optional<String> message) {}

  /** One version with one agency. */
  public record CheckResponse(
      int version,
      String agency,
      LocalDate sent,
      LocalDate closes,
      Optional<String> message,
      boolean open,
      boolean replied) {}

  static FactCheckResponse of(FactCheckView view) {
    return new FactCheckResponse(
        view.agencies(),
        view.proposed().map(FactCheckResponse::of),
        view.declined(),
        view.checks().stream().map(FactCheckResponse::of).toList());
  }

  private static ProposalResponse of(FactChecks.Proposed proposed) {
    return new ProposalResponse(
        proposed.event().version(),
        List.copyOf(proposed.event().agencies()),
        proposed.event().closes(),
        Optional.of(proposed.message()).filter(text -> !text.isEmpty()));
  }

  private static CheckResponse of(FactCheckView.AgencyCheck shown) {
    FactChecks.Check check = shown.check();
    return new CheckResponse(
        shown.version(),
        check.agency(),
        check.sentOn(),
        check.event().closes(),
        Optional.of(check.message()).filter(text -> !text.isEmpty()),
        shown.closed().isEmpty(),
        shown.hasReplied());
  }
}
