package org.candour.application.common.request;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.PartnershipData.StoredJournal;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;

/** A case as loaded in one transaction. */
public final class LoadedCase {
  private final AssessedCase shared;
  private final Assessment assessment;

  LoadedCase(AssessedCase shared, Instant now) {
    this.shared = shared;
    this.assessment = shared.at(now);
  }

  public StoredJournal journal() {
    return new StoredJournal(caseFile().journal(), shared.inputs().head());
  }

  public CaseFile caseFile() {
    return shared.caseFile();
  }

  public Assessment assessment() {
    return assessment;
  }

  public DerivedCase derived() {
    return shared.derived(assessment);
  }

  List<StoredValue> values() {
    return shared.inputs().values();
  }

  /** Decides a person's access, once for as long as the assessment holds. */
  public AccessDecision accessOf(PersonId person) {
    return forReader(
        person,
        AccessDecision.class,
        () -> AccessEngine.checkAccess(caseFile(), assessment, person));
  }

  /**
   * Returns a reader's one result of a type, deriving it once for as long as the assessment holds.
   * The result must be small and immutable, and depend on nothing but the reader and this case.
   */
  public <T> T forReader(PersonId reader, Class<T> type, Supplier<T> derivation) {
    return shared.forReader(reader, type, assessment.about(), derivation);
  }
}
