package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.application.cases.returns.ReturnView.Sent;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.assessment.StepStatus;

/** Creates {@link ReturnView} values for tests, with defaults for the other components. */
public final class ReturnViewFixture {
  private ReturnViewFixture() {}

  /** Creates a view of a return that needs no approval. */
  public static ReturnView of(
      CaseView inCase,
      ReturnLocator locator,
      String agencyName,
      StepStatus status,
      List<PathwayQuestion> questions,
      Optional<String> text,
      List<Saved> saved,
      Optional<Sent> sent) {
    return new ReturnView(
        inCase,
        locator,
        agencyName,
        status,
        questions,
        text,
        saved,
        sent,
        Optional.empty(),
        List.of(),
        Optional.empty());
  }
}
