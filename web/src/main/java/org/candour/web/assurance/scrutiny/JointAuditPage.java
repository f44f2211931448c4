package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView.CaseState;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/**
 * View model of a joint audit.
 *
 * @param notice says that a change succeeded in only some partnerships; otherwise empty
 */
public record JointAuditPage(JointAuditView audit, String notice) {

  /** One partnership's sample. */
  public record Group(String name, String sample, List<Row> rows) {}

  /**
   * A sampled case.
   *
   * @param exceptions empty if they are hidden
   * @param colour the colour of the tag for its state; empty once {@code view} is a verdict
   * @param answer the answer to a disagreement; empty if no challenge was raised
   */
  public record Row(
      Link worksheet,
      String decided,
      String exceptions,
      String view,
      String colour,
      boolean disagrees,
      String answer) {}

  /** A piece of the report. Its status is a tag if it is not {@code done}. */
  public record Piece(Link link, String about, String status, boolean done) {}

  public String url() {
    return JointAuditUrls.audit(audit.id());
  }

  public String caption() {
    return audit.words().caption() + ", in " + Plural.count(audit.parts().size(), "partnership");
  }

  public String progress() {
    return Plural.share(audit.completed(), audit.total(), "case");
  }

  /** Returns the next worksheet to do, or else the conclusions if they are still to be written. */
  public Optional<Link> next() {
    Optional<Link> worksheet =
        audit
            .next()
            .map(row -> worksheet(audit.part(row.partnership()).orElseThrow(), row))
            .map(link -> Link.to("Continue with " + link.text(), link.href()));
    return worksheet.or(
        () ->
            Optional.of(Link.to("Write your conclusions", url() + "/conclusions"))
                .filter(link -> !audit.unsubmitted().isEmpty() && !audit.hasConclusions()));
  }

  public String submitLabel() {
    return "Submit to " + Plural.count(audit.unsubmitted().size(), "board");
  }

  public List<Group> groups() {
    return audit.parts().stream()
        .map(
            part ->
                new Group(
                    name(part),
                    sample(part),
                    part.rows().stream().map(row -> row(part, row)).toList()))
        .toList();
  }

  private static String sample(JointAuditView.Part part) {
    int population = part.work().sample().population();
    return population == 1
        ? "The only eligible case"
        : Plural.share(part.rows().size(), population, "case") + ", chosen at random";
  }

  private static Row row(JointAuditView.Part part, JointAuditView.Row row) {
    return new Row(
        worksheet(part, row),
        row.decided().map(LondonTime::formatShort).orElse(""),
        row.exceptions().map(CaseExceptions::summary).orElse(""),
        row.verdict().map(Option::label).orElse(row.state().label()),
        row.verdict().isPresent() ? "" : ScrutinyAuditPage.colour(row.state()),
        row.verdict().filter(option -> option.id().equals("disagree")).isPresent(),
        row.answer().map("Answer: "::concat).orElse(row.challenged() ? "Not answered yet" : ""));
  }

  private static Link worksheet(JointAuditView.Part part, JointAuditView.Row row) {
    return ScrutinyAuditPage.worksheet(partUrl(part), row.reference(), row.position());
  }

  public List<VerdictBar> bars() {
    return audit.parts().stream()
        .map(part -> VerdictBar.of(name(part), part.verdicts(), part.work().total()))
        .toList();
  }

  /** Says what follows from any disagreement; empty if there is none. */
  public String disagreements() {
    int count = audit.verdicts().disagree();
    if (count == 0) {
      return "";
    }
    boolean submitted = audit.unsubmitted().isEmpty();
    return "You disagree with "
        + Plural.count(count, "decision")
        + (submitted ? ". Whoever" : ". Once you submit, whoever")
        + " made "
        + Plural.choose(count, "it", "each one")
        + " must answer you.";
  }

  /** Returns the conclusions, and then each partnership's part. */
  public List<Piece> pieces() {
    return Stream.concat(
            Stream.of(conclusions()), audit.parts().stream().map(JointAuditPage::piece))
        .toList();
  }

  private Piece conclusions() {
    Link link = Link.to("Conclusions", url() + "/conclusions");
    if (audit.hasConclusions()) {
      return new Piece(link, "Every board reads these", "Written", true);
    }
    return audit.conclusions().isEmpty()
        ? new Piece(link, "Every board reads these", CaseState.NOT_STARTED.label(), false)
        : new Piece(link, "Save them again, so that every board has them", "Not ready", false);
  }

  private static Piece piece(JointAuditView.Part part) {
    String name = name(part) + "’s part";
    if (part.isSubmitted()) {
      return new Piece(Link.to(name, partUrl(part)), contents(part), "Submitted", true);
    }
    Link editor = Link.to(name, partUrl(part) + "/report/sections/" + ScrutinyReport.FINDINGS);
    return part.isReady()
        ? new Piece(editor, contents(part), "Ready", true)
        : new Piece(
            editor, Plural.count(part.worksheetsLeft(), "worksheet") + " left", "Not ready", false);
  }

  private static String contents(JointAuditView.Part part) {
    int recommendations = part.work().recommendations().size();
    return (part.work().shownFindings().isEmpty() ? "No findings" : "Findings")
        + (recommendations == 0 ? "" : ", " + Plural.count(recommendations, "recommendation"));
  }

  /** Whether any board would be given, or was given, the others' total. */
  public boolean compares() {
    return audit.parts().stream().anyMatch(part -> audit.others(part).isPresent());
  }

  private static String name(JointAuditView.Part part) {
    return PartnershipFigures.shortName(part.name());
  }

  private static String partUrl(JointAuditView.Part part) {
    return WorkspaceUrls.audit(part.caller(), part.audit().reference());
  }
}
