package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.domain.pathway.SkipReason;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.SkippedWork;

/**
 * A possible next act, with every reason why it would be refused.
 *
 * @param open whether no rule refuses it
 */
public record OfferResponse(
    Offer.Act act,
    String step,
    String label,
    boolean open,
    List<ReasonResponse> refused,
    List<ChoiceResponse> options,
    List<QuestionResponse> asks,
    List<SkipResponse> skips) {

  /** A step that the decision would close undone, and the ID of the answer that can say why. */
  public record SkipResponse(String step, String name, String answer) {}

  /** An option, with every reason why it cannot be chosen. */
  public record ChoiceResponse(
      String id, String label, boolean open, List<ReasonResponse> refused, Optional<String> note) {
    static ChoiceResponse of(Offer.Choice choice) {
      return new ChoiceResponse(
          choice.id(),
          choice.label(),
          choice.refused().isEmpty(),
          ReasonResponse.all(choice.refused()),
          choice.note());
    }
  }

  public static OfferResponse of(Offer offer) {
    return of(offer, List.of());
  }

  static OfferResponse of(Offer offer, SkippedWork work) {
    boolean decides =
        offer.act() == Offer.Act.DECIDE || offer.act() == Offer.Act.SETTLE_DISAGREEMENT;
    return of(offer, decides ? work.by(offer.step()) : List.of());
  }

  private static OfferResponse of(Offer offer, List<SkipReason> skips) {
    return new OfferResponse(
        offer.act(),
        offer.step(),
        offer.label(),
        offer.open(),
        ReasonResponse.all(offer.refused()),
        offer.options().stream().map(ChoiceResponse::of).toList(),
        offer.questions().stream().map(QuestionResponse::of).toList(),
        skips.stream()
            .map(skip -> new SkipResponse(skip.step().id(), skip.work(), skip.key()))
            .toList());
  }
}
