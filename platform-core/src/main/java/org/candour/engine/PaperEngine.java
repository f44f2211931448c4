package org.candour.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Paper;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperAccessPolicy;
import org.candour.engine.access.PaperCompiler;
import org.candour.engine.access.PaperSource;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.validation.Journal;

/**
 * Says what a review's papers are compiled from, and who may see each. Like those of {@link
 * Engine}, its functions are pure.
 */
public final class PaperEngine {
  private PaperEngine() {}

  /**
   * Returns the reasons why a person may not see a paper of a review now, or none if they may. A
   * paper is unrestricted if the framework does not say who sees it.
   */
  public static List<Reason> paperRestrictions(
      CaseFile caseFile, String review, String paper, PersonId person, Instant now) {
    return papers(caseFile, review, now)
        .flatMap(policy -> policy.find(paper).map(found -> policy.restrictions(found, person)))
        .orElseGet(
            () -> List.of(Reason.integrity("paper", "This document is not part of this review.")));
  }

  /** Returns the entries that a paper of a review is compiled from, in order of occurrence. */
  public static List<PaperSource> paperSources(
      CaseFile caseFile, String review, String paper, Instant now) {
    return papers(caseFile, review, now)
        .flatMap(
            policy ->
                policy
                    .find(paper)
                    .map(found -> policy.compiler(found).sources(caseFile.frameworks().versions())))
        .orElse(List.of());
  }

  /**
   * Returns the entries that a paper is compiled from, in order of occurrence, given the journal as
   * one user sees it.
   */
  public static List<PaperSource> paperSources(
      List<JournalEntry> seen,
      ReviewStatus review,
      Paper paper,
      Instant now,
      SeenSubjects subjects,
      FrameworkHistory frameworks) {
    return new PaperCompiler(paper, review, Journal.of(seen), now, subjects)
        .sources(frameworks.versions());
  }

  /**
   * Returns the rows that a paper of a review merges into one sequence, or empty if it merges none.
   */
  public static Optional<MergedTable> mergedRows(
      CaseFile caseFile, String review, String paper, Instant now) {
    return papers(caseFile, review, now)
        .flatMap(policy -> policy.find(paper).flatMap(found -> policy.compiler(found).merged()));
  }

  /**
   * Returns the rows that a paper merges into one sequence, given the journal as one user sees it.
   */
  public static Optional<MergedTable> mergedRows(
      List<JournalEntry> seen,
      ReviewStatus review,
      Paper paper,
      Instant now,
      SeenSubjects subjects) {
    return new PaperCompiler(paper, review, Journal.of(seen), now, subjects).merged();
  }

  /** Returns the ids of a review's papers that are currently drafts. */
  public static Set<String> draftPapers(CaseFile caseFile, String review, Instant now) {
    return papers(caseFile, review, now).map(PaperAccessPolicy::drafts).orElse(Set.of());
  }

  private static Optional<PaperAccessPolicy> papers(CaseFile caseFile, String review, Instant now) {
    Assessment assessment = Engine.assess(caseFile, now, now);
    return assessment
        .review(review)
        .flatMap(
            status ->
                caseFile
                    .frameworkOf(status)
                    .map(f -> new PaperAccessPolicy(caseFile, f, assessment, status, now)));
  }
}
