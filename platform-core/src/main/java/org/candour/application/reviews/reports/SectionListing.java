package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.DecisionSentence;
import org.candour.application.cases.papers.FamilyTables;
import org.candour.application.cases.papers.OpeningSentences;
import org.candour.application.cases.papers.PaperAnswer;
import org.candour.application.cases.papers.PaperChronology;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Relatives;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReviewAnswer;

/** Lays out what a section takes from the record with no box: its listings and short answers. */
record SectionListing(ReportMaterial material, ReportSection section) {

  /**
   * Returns what comes before the section's text.
   *
   * @param onPageOne the answers that have moved to the summary
   * @param afterOutcome what follows the first outcome, such as where its reasons are
   */
  List<Passage> leading(Predicate<ReviewAnswer> onPageOne, String afterOutcome) {
    OpeningSentences opening = new OpeningSentences(material.subjects());
    List<PaperAnswer> answers = new ArrayList<>();
    material.record().answers().in(section.template(), material.template()).stream()
        .filter(answer -> !answer.isNarrative() && answer.field().kind() != FieldKind.CHRONOLOGY)
        .filter(answer -> section.boxes().find(ReportBoxIds.ofStatement(answer)).isEmpty())
        .filter(answer -> !opening.replaces(answer.field()) && !onPageOne.test(answer))
        .forEach(answer -> answers.add(material.cite(asPoint(answer))));

    List<Passage> before = new ArrayList<>();
    List<Passage.Facts.Fact> facts = new ArrayList<>();
    List<Passage> after = new ArrayList<>();
    // The family record holds these details even if the policy declares no meanings.
    List<SubjectView> subjects =
        SubjectView.all(material.record().family(), material.record().answers().facts());
    for (ReportTemplate.Listing listing : section.template().shows()) {
      switch (listing) {
        case CASE_DETAILS -> answers.addAll(dates());
        case FAMILY -> {
          if (subjects.size() == 1) {
            facts.addAll(FamilyTables.details(subjects.get(0), material.subjects().complete()));
          } else if (opening.needsTable()) {
            before.add(new Passage.Note("The subjects are listed in the summary."));
          } else {
            before.add(subjects(subjects));
          }
          FamilyTables.relatives(material.record().family()).ifPresent(after::add);
          section.genogram().map(this::genogram).ifPresent(after::addAll);
        }
        case DECISION -> before.add(decisions(afterOutcome));
        case AGENCIES -> {} // they have boxes
        case DECISION_MAKERS -> before.add(decisionMakers());
        case ACTIONS -> {} // they follow the learning that they respond to
      }
    }
    return Stream.of(
            before,
            material.layout().passages(facts, answers).stream().map(this::besideLabels).toList(),
            after)
        .flatMap(List::stream)
        .toList();
  }

  /** Among narrative, a lone fact would sit in the margin with nothing beside it. */
  private Passage besideLabels(Passage passage) {
    List<ReportTemplate.Listing> shows = section.template().shows();
    if (!material.isPlain()
        || shows.contains(ReportTemplate.Listing.CASE_DETAILS)
        || shows.contains(ReportTemplate.Listing.FAMILY)
        || !(passage instanceof Passage.Facts facts)) {
      return passage;
    }
    return new Passage.Labelled(
        facts.rows().stream()
            .flatMap(List::stream)
            .map(fact -> Passage.Labelled.Row.named(fact.label(), new Passage.Words(fact.value())))
            .toList());
  }

  /** Returns the events and actions, which follow the section's text. */
  List<Passage> trailing(List<ActionStatus> actions) {
    List<Passage> passages = new ArrayList<>();
    if (material.template().listsKeyEvents(section.template())) {
      List<ChronologyEvent> events = material.events().printed();
      material.events().note().map(Passage.Note::new).ifPresent(passages::add);
      if (!events.isEmpty()) {
        PaperChronology chronology =
            new PaperChronology(
                material.subjects(),
                material.record().view().seenSubjects(),
                material.restricted(),
                material.record().eventOrder());
        passages.add(
            material.isPlain()
                ? chronology.withDaysMarked("Events", events)
                : chronology.withoutNotes("Events", events));
      }
    }
    if (section.template().shows().contains(ReportTemplate.Listing.ACTIONS) && !actions.isEmpty()) {
      passages.add(new Passage.Subheading("Actions"));
      passages.add(material.tables().actions(actions));
    }
    return passages;
  }

  private List<Passage> genogram(Drawing drawing) {
    return List.of(
        new Passage.Picture(drawing),
        new Passage.Note("Ages are as at " + LondonTime.format(material.dayOfAges()) + "."));
  }

  /** A policy may keep a decision's yes or no answers among the facts of the case. */
  private ReviewAnswer asPoint(ReviewAnswer answer) {
    return answer.origin() == ReviewAnswer.Origin.FACT
            && section.template().shows().equals(List.of(ReportTemplate.Listing.DECISION))
        ? new ReviewAnswer(answer.field(), answer.value(), ReviewAnswer.Origin.DECISION, "", 0)
        : answer;
  }

  /** Returns the table of subjects, with how they are related to each other. */
  private Passage subjects(List<SubjectView> subjects) {
    Passage.Table table =
        FamilyTables.subjects(
            new PaperSubjects(
                subjects, material.subjects().meanings(), material.subjects().complete()));
    Relatives relatives = new Relatives(material.record().family());
    List<List<String>> rows = new ArrayList<>();
    for (SubjectView subject : subjects) {
      List<String> cells = new ArrayList<>(table.rows().get(rows.size()));
      relatives
          .tiesOf(subject.member())
          .ifPresent(ties -> cells.set(0, cells.get(0) + ", " + ties));
      rows.add(cells);
    }
    return new Passage.Table(table.name(), table.heads(), rows);
  }

  /** The review's own dates are set among the answers, so that all are in date order. */
  private List<PaperAnswer> dates() {
    List<PaperAnswer> dates = new ArrayList<>();
    for (Map.Entry<String, LocalDate> date : material.tables().dates(false)) {
      Value day = new Value.Moment(new OnDate(date.getValue()));
      dates.add(
          new PaperAnswer(
              Field.ofPersonal("_date-" + dates.size(), date.getKey(), FieldKind.DAY),
              day,
              day.displayText(),
              ReviewAnswer.Origin.OTHER_STEP,
              new Attribution("", "")));
    }
    return dates;
  }

  private Passage decisions(String afterOutcome) {
    List<StepStatus> decided = material.tables().decided();
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (StepStatus step : decided.stream().flatMap(StepStatus::attributed).toList()) {
      String outcome = Sentence.withFullStop(step.outcomeLabel().orElseThrow());
      List<Passage> passages = new ArrayList<>();
      passages.add(new Passage.RunIn(outcome, rows.isEmpty() ? afterOutcome : ""));
      new LaterCorrection(material).after(step).ifPresent(passages::add);
      rows.add(new Passage.Labelled.Row(step.step().name(), true, "", passages));
    }
    decided.stream()
        .flatMap(step -> material.tables().decisionMakers().disagreements(step).stream())
        .forEach(
            row -> rows.add(Passage.Labelled.Row.named(row.get(0), new Passage.Words(row.get(1)))));
    return orUndecided(rows);
  }

  private Passage decisionMakers() {
    return orUndecided(material.tables().decisionMakers().rows(material.tables().decided()));
  }

  private static Passage orUndecided(List<Passage.Labelled.Row> rows) {
    return rows.isEmpty()
        ? new Passage.Words(DecisionSentence.UNDECIDED)
        : new Passage.Labelled(rows);
  }
}
