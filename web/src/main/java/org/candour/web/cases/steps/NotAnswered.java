package org.candour.web.cases.steps;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.Offer.Act;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Owner;

/** Lists the agencies with outstanding returns, as a warning before a decision. */
public final class NotAnswered {
  private static final Set<Act> DECIDES = Set.of(Act.DECIDE, Act.SETTLE_DISAGREEMENT);

  private NotAnswered() {}

  static List<String> of(CaseView view, String review, Act act) {
    return DECIDES.contains(act) ? of(view, review) : List.of();
  }

  /** Returns each such agency with what it was asked for. */
  public static List<String> of(CaseView view, String review) {
    return view.assessment().review(review).stream()
        .map(ReviewStanding::steps)
        .flatMap(List::stream)
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .filter(step -> step.state() == StepStanding.State.OPEN)
        .flatMap(NotAnswered::open)
        .distinct()
        .toList();
  }

  private static Stream<String> open(StepStanding step) {
    return step.due().stream()
        .filter(due -> due.isOpen() && due.owes().startsWith("agency:"))
        .map(Due::owesName)
        .map(agency -> agency + ": “" + step.step().name() + "”");
  }
}
