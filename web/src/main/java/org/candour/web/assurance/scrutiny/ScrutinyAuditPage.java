package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.FigureWords;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of one audit.
 *
 * @param sample how the sample was drawn, for its author
 * @param sampleForm the form for drawing it
 * @param eligible how many cases the form would draw from; may be empty
 * @param matter the URL of the audit's matter, where the board's answer is recorded
 */
public record ScrutinyAuditPage(
    ScrutinyAuditView audit,
    String url,
    String matter,
    List<AnswerLine> sample,
    List<Row> cases,
    SampleForm sampleForm,
    String eligible,
    List<ScrutinyAuditListPage.Recommendation> recommendations,
    List<ScrutinyAuditListPage.Recommendation> previous) {

  /** A sampled case. One that is left out has no URL. */
  public record Row(Link worksheet, String status, String colour) {}

  static ScrutinyAuditPage of(ScrutinyAuditView audit, SampleForm form, String eligible) {
    Caller caller = audit.caller();
    String url = WorkspaceUrls.audit(caller, audit.reference());
    return new ScrutinyAuditPage(
        audit,
        url,
        CaseHeader.url(caller, audit.reference()),
        audit.work().map(work -> sample(audit, work.sample())).orElse(List.of()),
        audit.work().stream()
            .flatMap(work -> work.cases().stream())
            .map(sampled -> row(url, sampled))
            .toList(),
        form,
        eligible,
        ScrutinyAuditListPage.Recommendation.of(caller, audit.recommendations()),
        ScrutinyAuditListPage.Recommendation.of(caller, audit.previous()));
  }

  private static List<AnswerLine> sample(
      ScrutinyAuditView audit, ScrutinyAuditEvent.ScrutinySampleTaken sample) {
    SamplingFrame frame = new SamplingFrame(sample.from(), sample.to(), sample.concept());
    return List.of(
        new AnswerLine(
            "Chosen from",
            audit
                    .joint()
                    .map(
                        joint ->
                            sample.population()
                                + " "
                                + new FigureWords(joint.figure()).cases(sample.population()))
                    .orElse(frame.decided(sample.population()))
                + ". "
                + SamplingFrame.NOT_AUDITABLE),
        new AnswerLine("Seed", sample.seed()),
        new AnswerLine(
            "Method",
            "The cases with the lowest SHA-256 hash of the seed, a space and the case reference"),
        new AnswerLine("Hash of the eligible references", sample.populationHash()));
  }

  private static Row row(String url, ScrutinyAuditView.Case sampled) {
    return new Row(
        worksheet(url, sampled.reference(), sampled.position()),
        sampled.challenge().orElse(sampled.state().label()),
        sampled.challenge().isPresent() ? "grey" : colour(sampled.state()));
  }

  static Link worksheet(String auditUrl, Optional<String> reference, int position) {
    return reference
        .map(found -> Link.to(found, auditUrl + "/worksheets/" + position))
        .orElse(Link.to("A case that you can no longer audit", ""));
  }

  static String colour(ScrutinyAuditView.CaseState state) {
    return switch (state) {
      case COMPLETED -> "green";
      case IN_PROGRESS, BLIND -> "blue";
      case NOT_STARTED, LEFT_OUT -> "grey";
    };
  }

  /** Returns the page of the joint audit that this is part of, for its author. */
  public Optional<Link> joint() {
    return JointAuditUrls.of(audit);
  }
}
