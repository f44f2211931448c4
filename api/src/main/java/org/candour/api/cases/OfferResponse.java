package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.engine.assessment.Offer;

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
    List<QuestionResponse> asks) {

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
    return new OfferResponse(
        offer.act(),
        offer.step(),
        offer.label(),
        offer.open(),
        ReasonResponse.all(offer.refused()),
        offer.options().stream().map(ChoiceResponse::of).toList(),
        offer.questions().stream().map(QuestionResponse::of).toList());
  }
}
