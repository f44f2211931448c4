package org.candour.api.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.Section;
import org.candour.domain.journal.ScrutinyAuditEvent;

/**
 * A scrutineer's audit.
 *
 * @param work the sample and the draft; absent for anyone but their author
 * @param previous the recommendations of earlier audits, with their answers
 */
public record ScrutinyAuditResponse(
    String reference,
    String type,
    LocalDate opened,
    String status,
    Optional<String> author,
    boolean abandoned,
    boolean canSample,
    Optional<Work> work,
    Optional<LocalDate> submitted,
    List<ScrutinyAuditView.Recommendation> recommendations,
    List<ScrutinyAuditView.Recommendation> previous,
    Optional<String> joint)
    implements JsonResponse {

  static ScrutinyAuditResponse of(ScrutinyAuditView audit) {
    return new ScrutinyAuditResponse(
        audit.reference(),
        audit.type().id(),
        audit.opened(),
        audit.status(),
        audit.author(),
        audit.abandoned(),
        audit.canSample(),
        audit.work().map(Work::of),
        audit.submitted(),
        audit.recommendations(),
        audit.previous(),
        audit
            .work()
            .flatMap(work -> audit.joint())
            .map(ScrutinyAuditEvent.JointAuditJoined::joint));
  }

  /** The author's sample and draft. */
  public record Work(
      LocalDate from,
      LocalDate to,
      Optional<String> concept,
      String seed,
      int population,
      String populationHash,
      boolean blind,
      List<ScrutinyAuditView.Case> cases,
      String assembledFindings,
      String findings,
      String conclusions,
      String findingsMarkdown,
      String conclusionsMarkdown,
      List<String> recommendations,
      long revision) {

    static Work of(ScrutinyAuditView.Work work) {
      ScrutinyAuditEvent.ScrutinySampleTaken sample = work.sample();
      return new Work(
          sample.from(),
          sample.to(),
          sample.concept(),
          sample.seed(),
          sample.population(),
          sample.populationHash(),
          sample.blind(),
          work.cases(),
          work.assembledFindings(),
          work.findings().asPlain(),
          work.conclusions().asPlain(),
          work.findings().asMarkdown(),
          work.conclusions().asMarkdown(),
          work.recommendations(),
          work.revision());
    }
  }

  /** The submitted report, or the caller's own draft. */
  public record Report(String byline, List<Section> sections, List<String> unprintable)
      implements JsonResponse {}
}
