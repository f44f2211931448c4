package org.candour.application.cases;

import java.util.List;
import java.util.function.Function;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.UnheldWork;
import org.candour.engine.tasks.UnheldWorkFinder;

/** Reads the work in a case that no one can do, which only the business unit is told of. */
public final class UnheldCaseWork {
  private UnheldCaseWork() {}

  /** Returns it for the caller, given all the case's tasks. */
  public static List<UnheldWork> of(
      RequestContext request, CaseFile caseFile, Assessment whole, List<Task> tasks) {
    if (!request.caller().canChangeCases()) {
      return List.of();
    }
    Function<PersonId, AccessDecision> access = AccessEngine.accessChecker(caseFile, whole);
    return new UnheldWorkFinder(caseFile, whole, request.framework())
        .among(tasks, person -> access.apply(person).open());
  }
}
