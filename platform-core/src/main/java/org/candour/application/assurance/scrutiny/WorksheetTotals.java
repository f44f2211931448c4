package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.FigureWords;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AuditFigure;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * Totals an audit's completed worksheets. A case that is still blind is never among them.
 *
 * @param others the unnamed total of the other partnerships in a joint audit
 */
record WorksheetTotals(
    ScrutinyAudit audit, ScrutinyAuditView.Work work, Optional<Verdicts> others) {
  // Submitted reports store these labels, and their summaries find the totals by them.
  static final String SAMPLE = "Sample";
  static final String AUDITED = "Cases audited";
  static final String AGREED = "Decisions that the auditor fully agreed with";
  static final String PARTLY_AGREED = "Decisions that the auditor partly agreed with";
  static final String DISAGREED = "Decisions that the auditor disagreed with";
  static final String OTHERS_AGREED = "Other partnerships together: fully agreed";
  static final String OTHERS_PARTLY_AGREED = "Other partnerships together: partly agreed";
  static final String OTHERS_DISAGREED = "Other partnerships together: disagreed";
  static final String SAME_BLIND = "Same decision reached blind";
  static final String TIMELINESS = "Timeliness of all referrals in the period";

  /** A report without this total keeps the wording in which an earlier release submitted it. */
  static final String WRITTEN_FOR = "Written for";

  /**
   * Words the verdict on a single case, unless it is full agreement. An earlier release's reports
   * lack it.
   */
  static final String ONLY_VERDICT = "View of the only decision";

  /** Only reports that an earlier release submitted have this total. */
  static final String DECIDED_ON_TIME = "Decided within the time limit";

  /**
   * The totals that the summary or the comparison states, and that the table therefore leaves out.
   */
  static final Set<String> SUMMARISED =
      Set.of(
          WRITTEN_FOR,
          ONLY_VERDICT,
          SAMPLE,
          AUDITED,
          AGREED,
          PARTLY_AGREED,
          DISAGREED,
          OTHERS_AGREED,
          OTHERS_PARTLY_AGREED,
          OTHERS_DISAGREED,
          SAME_BLIND,
          TIMELINESS,
          DECIDED_ON_TIME);

  List<Section.Line> lines() {
    ScrutinyAuditEvent.ScrutinySampleTaken sample = work.sample();
    List<Section.Line> lines = new ArrayList<>();
    lines.add(
        new Section.Line(
            "Type of review", sample.concept().map(Sentence::capitalise).orElse("All types")));
    lines.add(new Section.Line(WRITTEN_FOR, audit.recipient()));
    audit
        .joint()
        .map(joint -> new FigureWords(joint.figure()))
        .ifPresentOrElse(
            figure -> lines.add(new Section.Line("Figure audited", figure.label())),
            () ->
                timeliness().stream()
                    .map(PolicyWords.Share::sentence)
                    .reduce((first, next) -> first + ". " + next)
                    .ifPresent(text -> lines.add(new Section.Line(TIMELINESS, text))));
    if (sample.drawn().isEmpty()) {
      lines.add(new Section.Line(SAMPLE, "There were no decided reviews to audit."));
      return lines;
    }
    ReviewType type = audit.review().type();
    List<SampledCase> done =
        audit.cases().stream()
            .flatMap(Optional::stream)
            .filter(sampled -> sampled.state(type) == ScrutinyAuditView.CaseState.COMPLETED)
            .toList();
    lines.add(
        new Section.Line(
            SAMPLE,
            (sample.population() == 1
                    ? "the only eligible case"
                    : sample.drawn().size()
                        + " of the "
                        + sample.population()
                        + " eligible cases, chosen at random")
                + audit.joint().map(joint -> ". " + sizeOf(joint.figure())).orElse("")
                + ". Imported reviews, and decisions that were not yet final, were not eligible"));
    long leftOut = work.count(ScrutinyAuditView.CaseState.LEFT_OUT);
    lines.add(
        new Section.Line(
            AUDITED,
            done.size()
                + " of "
                + sample.drawn().size()
                + (leftOut == 0
                    ? ""
                    : ". "
                        + leftOut
                        + " left out, because of a conflict of interest or because the record was no longer available")));
    addShare(lines, AGREED, done, verdict("agree"));
    addShare(lines, PARTLY_AGREED, done, verdict("partly"));
    addShare(lines, DISAGREED, done, verdict("disagree"));
    if (done.size() == 1 && !verdict("agree").test(done.get(0))) {
      lines.add(
          new Section.Line(
              ONLY_VERDICT, verdict("partly").test(done.get(0)) ? "partly agreed" : "disagreed"));
    }
    others.ifPresent(
        total -> {
          lines.add(new Section.Line(OTHERS_AGREED, total.agree() + " of " + total.total()));
          lines.add(
              new Section.Line(OTHERS_PARTLY_AGREED, total.partly() + " of " + total.total()));
          lines.add(new Section.Line(OTHERS_DISAGREED, total.disagree() + " of " + total.total()));
        });
    addShare(lines, "Cases in which the auditor had taken part", done, SampledCase::tookPart);
    addShare(
        lines,
        SAME_BLIND,
        done.stream().filter(sampled -> sampled.ownOption().isPresent()).toList(),
        sampled -> sampled.ownOption().equals(sampled.decision().status().outcome()));
    for (PathwayQuestion question : ScrutinyRules.of(type).questions()) {
      Field field = question.field();
      if (!done.isEmpty()
          && (field.kind() == FieldKind.CHOICE || field.kind() == FieldKind.YES_NO)) {
        lines.add(new Section.Line(field.label(), tally(field, done)));
      }
    }
    return lines;
  }

  /** Says how many rows the figure had when the sample was drawn, and how many were passed over. */
  private String sizeOf(AuditFigure figure) {
    FigurePopulation then =
        FigurePopulation.of(
            audit.request(), figure, audit.request().person(), audit.sampledAt().orElseThrow());
    int ineligible = then.count() - then.reviews().size();
    return "The figure had "
        + Plural.count(
            work.sample().population() + ineligible,
            figure.outcome().isPresent() ? "decision" : "late referral")
        + (ineligible == 0
            ? ""
            : ", of which " + Plural.count(ineligible, "was", "were") + " not eligible");
  }

  /**
   * Applies the board's measure to every referral, because a review that is stuck is never sampled.
   */
  private List<PolicyWords.Share> timeliness() {
    ScrutinyAuditEvent.ScrutinySampleTaken sample = work.sample();
    return ComparisonService.timeliness(
        audit.request(),
        new InclusiveDateRange(sample.from(), sample.to()),
        sample.concept().orElse(Comparison.ALL_TYPES));
  }

  private static Predicate<SampledCase> verdict(String option) {
    return sampled ->
        new Value.Choice(option).equals(sampled.answers().get(ScrutinyRules.VERDICT_ID));
  }

  private static void addShare(
      List<Section.Line> lines,
      String label,
      List<SampledCase> cases,
      Predicate<SampledCase> test) {
    if (!cases.isEmpty()) {
      lines.add(
          new Section.Line(label, cases.stream().filter(test).count() + " of " + cases.size()));
    }
  }

  /** Lists the answers with their counts, the commonest first. */
  private static String tally(Field field, List<SampledCase> cases) {
    return cases.stream()
        .map(
            sampled ->
                Optional.ofNullable(sampled.answers().get(field.id()))
                    .map(field::displayText)
                    .orElse("Not answered"))
        .collect(Collectors.groupingBy(answer -> answer, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(count -> count.getKey() + ": " + count.getValue())
        .collect(Collectors.joining(". "));
  }
}
