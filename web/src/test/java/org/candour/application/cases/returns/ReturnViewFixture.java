package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;

/** Builds views of a return that has not been sent. */
public final class ReturnViewFixture {
  private ReturnViewFixture() {}

  /** Returns the first step that agencies answer. */
  public static Optional<StepStatus> agencyStep(CaseView view) {
    return view.assessment().reviews().get(0).steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .findFirst();
  }

  /** Returns a request to the police in any case. */
  public static ReturnView any(Saved... saved) {
    CaseView view = CasePageFixture.advancedView(each -> agencyStep(each).isPresent());
    return of(view, agencyStep(view).orElseThrow(), "police", saved);
  }

  public static ReturnView of(CaseView view, StepStatus step, String agency, Saved... saved) {
    return new ReturnView(
        view,
        new ReturnLocator(view.reference(), "review-1", step.step().id(), agency),
        "The " + agency,
        step,
        step.step().questions(),
        Optional.of("Look at <March> first."),
        List.of(saved),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}
