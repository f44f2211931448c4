package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;

/**
 * View model of the form that begins a joint audit.
 *
 * @param partial an attempt that chose the samples in only some partnerships
 */
public record JointChoicePage(
    JointAuditChoice choice, String action, Optional<JointResult> partial) {

  /**
   * One partnership.
   *
   * @param types the types of audit to choose from; empty if there is no choice
   */
  public record Row(
      JointAuditChoice.Candidate candidate,
      String name,
      long percent,
      String typeField,
      List<Option> types) {

    /** Says which types of audit are not offered, and why. It is usually empty. */
    public String typeHint() {
      return candidate.unavailable().isEmpty()
          ? ""
          : String.join(" ", candidate.unavailable()) + " Another type has its own questions.";
    }

    /** Links to the audits that must be submitted first. */
    public List<Link> toSubmit() {
      return candidate.toSubmit().stream()
          .map(
              reference ->
                  Link.to(
                      "Open audit " + reference,
                      WorkspaceUrls.audit(candidate.caller(), reference)))
          .toList();
    }
  }

  static String typeField(String partnership) {
    return "audit-type-" + partnership;
  }

  public String heading() {
    return "Where do you want to audit “" + choice.words().label() + "”?";
  }

  public String shareHeading() {
    return choice.figure().outcome().isPresent() ? "Share of decisions" : "Share of referrals";
  }

  public List<Row> rows() {
    return choice.partnerships().stream().map(JointChoicePage::row).toList();
  }

  private static Row row(JointAuditChoice.Candidate candidate) {
    return new Row(
        candidate,
        PartnershipFigures.shortName(candidate.name()),
        Math.round(100.0 * candidate.count() / Math.max(1, candidate.outOf())),
        typeField(candidate.partnership()),
        candidate.canChoose() && candidate.needsType()
            ? candidate.types().stream().map(type -> new Option(type.id(), type.name())).toList()
            : List.of());
  }

  public boolean canChoose() {
    return choice.partnerships().stream().anyMatch(JointAuditChoice.Candidate::canChoose);
  }

  /** Says where that attempt succeeded, and links to the audit. */
  public Optional<Link> begun() {
    return partial.map(
        result ->
            Link.to(
                "Continue with the audit in " + Sentence.and(result.done()),
                JointAuditUrls.audit(result.audit().id())));
  }
}
