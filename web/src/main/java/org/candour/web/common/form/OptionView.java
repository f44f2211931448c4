package org.candour.web.common.form;

import java.util.List;
import java.util.Set;
import org.candour.engine.assessment.Offer;
import org.candour.web.common.ReasonView;

/**
 * An option with any reasons why it is refused. A refused option is shown greyed out, never hidden.
 */
public record OptionView(
    String id, String label, String note, boolean open, boolean picked, List<ReasonView> refused) {
  /** Builds the option, selected if its id is the one picked. */
  public static OptionView of(Offer.Choice choice, String picked) {
    boolean open = choice.refused().stream().allMatch(ReasonView::isOverridable);
    return new OptionView(
        choice.id(),
        choice.label(),
        choice.note().orElse(""),
        open,
        choice.id().equals(picked),
        ReasonView.of(choice.refused()));
  }

  /** The engine's field names for the choice of an option, an outcome or an answer. */
  public static final Set<String> FIELDS = Set.of("option", "outcome", "answer");
}
