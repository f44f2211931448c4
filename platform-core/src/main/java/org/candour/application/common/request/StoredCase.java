package org.candour.application.common.request;

import java.time.Instant;
import java.util.function.Function;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.jspecify.annotations.Nullable;

/** A case's reference with its engine input, for queries that span several cases. */
public final class StoredCase {
  private final String reference;
  private final CaseFile caseFile;
  private final @Nullable AssessedCase shared;

  /** Creates a case whose results are not kept. */
  public StoredCase(String reference, CaseFile caseFile) {
    this(reference, caseFile, null);
  }

  private StoredCase(String reference, CaseFile caseFile, @Nullable AssessedCase shared) {
    this.reference = reference;
    this.caseFile = caseFile;
    this.shared = shared;
  }

  static StoredCase cached(String reference, AssessedCase shared) {
    return new StoredCase(reference, shared.caseFile(), shared);
  }

  public String reference() {
    return reference;
  }

  public CaseFile caseFile() {
    return caseFile;
  }

  /** Returns the current assessment, from the {@link AssessmentCache} if the case is there. */
  public Assessment assessment(Instant now) {
    return shared == null ? Engine.assess(caseFile, now, now) : shared.at(now);
  }

  /**
   * Returns what the caller sees of the case, reusing their earlier result where possible.
   *
   * @param type identifies the view, so only one derivation may use it; it must be immutable
   * @param derivation may use only the case file, the assessment and the caller's id and access
   *     profile, and must not copy the time of day into its result
   */
  public <T> T view(RequestContext request, Class<T> type, Function<Assessment, T> derivation) {
    Assessment assessment = assessment(request.now());
    return shared == null || Engine.hasPendingBlindSteps(assessment)
        ? derivation.apply(assessment)
        : shared.forReader(
            request.person(), type, request.now(), () -> derivation.apply(assessment));
  }
}
