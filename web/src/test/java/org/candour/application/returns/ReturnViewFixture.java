package org.candour.application.returns;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.ReturnReaders;
import org.candour.engine.assessment.StepStatus;
import org.candour.application.returns.ReturnView.Colleague;
import org.candour.application.returns.ReturnView.Approval;
import org.candour.application.returns.ReturnView.Saved;
import org.candour.application.returns.ReturnView.Sent;

/** Creates {@link ReturnView} values for tests, with defaults for the other components. */
public final class ReturnViewFixture {
private ReturnViewFixture() {}

/** Creates a view of a return that needs no approval. */
public static ReturnView of(
      CaseView inCase,
      ReturnLocator at,
      String agencyName,
      StepStatus standing,
      List<PathwayQuestion> asks,
      Optional<String> words,
      List<Saved> saved,
      Optional<Sent> sent) { return new ReturnView(
        inCase,
        at,
        agencyName,
        standing,
        asks,
        words,
        saved,
        sent,
        Optional.empty(),
        List.of(),
        Optional.empty()); }
}
