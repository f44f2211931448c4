package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.problem.ReasonBody;
import org.candour.engine.progress.Offer;

/**
 * A possible next act, with every reason why it would be refused.
 *
 * @param open whether no rule refuses it
 */
public record OfferBody(
    Offer.Act act,
    String step,
    String label,
    boolean open,
    List<ReasonBody> refused,
    List<ChoiceBody> options,
    List<AskBody> asks) {

  /** An option, with every reason why it cannot be chosen. */
  public record ChoiceBody(
      String id, String label, boolean open, List<ReasonBody> refused, Optional<String> note) {
    static ChoiceBody of(Offer.Choice choice) {
      return new ChoiceBody(
          choice.id(),
          choice.label(),
          choice.refused().isEmpty(),
          ReasonBody.all(choice.refused()),
          choice.note());
    }
  }

  public static OfferBody of(Offer offer) {
    return new OfferBody(
        offer.act(),
        offer.step(),
        offer.label(),
        offer.open(),
        ReasonBody.all(offer.refused()),
        offer.options().stream().map(ChoiceBody::of).toList(),
        offer.asks().stream().map(AskBody::of).toList());
  }
}
