package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.Genogram;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.reports.ReviewAnswer;

/**
 * Drafts the tables of a report from the record's dates, names and choices. They are changed by
 * correcting the record. The API returns them, and reports before layout 5 print them.
 *
 * @param datesEachEvent whether it gives every notice, death and decision, unlike earlier layouts
 * @param datesStatements whether it dates even a lone answer about proceedings, and names no one in
 *     a notice about everyone
 * @param plain see {@link ReportLayout#isPlain}
 */
record ReportDrafter(
    ReviewRecord record,
    ReportTemplate template,
    ReportLayout layout,
    boolean tabulatesDeaths,
    boolean datesEachEvent,
    boolean datesStatements,
    boolean plain) {

  private static final String NOT_RECORDED = "Not recorded";

  private static final String REFERRAL_RECEIVED = "Referral received";

  /** Returns the tables that come before the section's text. */
  List<Passage.Table> leadingTables(ReportTemplate.Section section) {
    List<List<String>> details = new ArrayList<>();
    List<Passage.Table> tables = new ArrayList<>();
    for (ReportTemplate.Listing listing : section.shows()) {
      switch (listing) {
        case CASE_DETAILS -> details.addAll(caseDetails());
        case DECISION -> {
          details.addAll(decisions());
          decided().forEach(step -> details.addAll(decisionMakers().disagreements(step)));
        }
        case FAMILY -> {
          if (record.family().subjects().size() > 1) {
            tables.add(subjects());
          } else {
            details.addAll(subject());
          }
          tables.add(relatives());
        }
        case AGENCIES -> tables.addAll(Contributions.inReport(record, template).tables(layout));
        case DECISION_MAKERS -> tables.add(decisionMakers().table(decided()));
        case ACTIONS -> {} // they follow the learning that they respond to
      }
    }
    List<ReviewAnswer> answers =
        record.answers().in(section, template).stream()
            .filter(answer -> !answer.isNarrative() && !isInSubjectsTable(answer))
            // the table of relatives replaces a referral's own list of them
            .filter(answer -> !listsRelatives(section) || answer.field().kind() != FieldKind.GROUP)
            .toList();
    details.addAll(
        positionOfAnswers(details),
        answers.stream()
            .map(
                answer ->
                    List.of(SectionTextDrafter.label(answer, answers), forEachSubject(answer)))
            .toList());
    tables.add(0, new Passage.Table(section.name(), ReportSection.DETAIL_COLUMNS, details));
    return tables.stream().filter(table -> !table.rows().isEmpty()).toList();
  }

  private boolean isInSubjectsTable(ReviewAnswer answer) {
    return tabulatesDeaths
        && answer.field().meaning() == Meaning.SUBJECT_DIED
        && record.family().subjects().size() > 1
        && template.sections().stream()
            .anyMatch(section -> section.shows().contains(ReportTemplate.Listing.FAMILY));
  }

  /** A fact that is each subject's own, or that differs between them, is given for each of them. */
  String forEachSubject(ReviewAnswer answer) {
    if (answer.field().meaning() == Meaning.SUBJECT_DEATH
        && record.family().subjects().stream().noneMatch(FamilyMember::hasDied)) {
      return SubjectView.NO_DEATH;
    }
    if (answer.origin() != ReviewAnswer.Origin.FACT
        || !record.answers().facts().hasSeveralSubjects()) {
      return answer.text();
    }
    Field fact = answer.field();
    Facts facts = record.answers().facts();
    if (!datesStatements
        && fact.meaning() == Meaning.SUBJECT_BIRTH
        && facts.isAnsweredForEach(fact.id())) {
      // Earlier layouts give a due date bare.
      return SubjectView.forEach(
          SubjectView.all(record.family(), facts), own -> fact.displayText(own.of(fact.id())));
    }
    return SubjectView.answerTo(fact, record.family(), facts);
  }

  /** The case's own dates, such as the incident's, come before those of the review. */
  private int positionOfAnswers(List<List<String>> details) {
    int referral = details.stream().map(row -> row.get(0)).toList().indexOf(REFERRAL_RECEIVED);
    return layout == ReportLayout.NARRATIVE && referral >= 0 ? referral : details.size();
  }

  /** Returns the genogram with ages on a day, if the section lists a family with relatives. */
  Optional<Drawing> genogram(ReportTemplate.Section section, LocalDate day) {
    return listsRelatives(section)
        ? Optional.of(Genogram.of(record.family(), day).drawing())
        : Optional.empty();
  }

  private boolean listsRelatives(ReportTemplate.Section section) {
    return section.shows().contains(ReportTemplate.Listing.FAMILY)
        && record.family().members().size() > 1;
  }

  /** Returns the tables that come after the section's text. */
  List<Passage.Table> trailingTables(
      ReportTemplate.Section section, List<ChronologyEvent> events, List<ActionStatus> actions) {
    List<Passage.Table> tables = new ArrayList<>();
    if (layout == ReportLayout.NARRATIVE && template.listsKeyEvents(section)) {
      tables.add(keyEvents(events));
    }
    if (section.shows().contains(ReportTemplate.Listing.ACTIONS)) {
      tables.add(actions(actions));
    }
    return tables.stream().filter(table -> !table.rows().isEmpty()).toList();
  }

  private static Passage.Table keyEvents(List<ChronologyEvent> events) {
    return new Passage.Table(
        "Key events",
        List.of("Date", "Agency", "Event"),
        events.stream()
            .map(
                event ->
                    List.of(
                        event.text(Chronology.DAY),
                        event.agencyName(),
                        event.text(Chronology.EVENT)))
            .toList());
  }

  Passage.Table actions(List<ActionStatus> actions) {
    return new Passage.Table(
        "Actions",
        List.of("Action", "Owner", "Due date"),
        actions.stream()
            .map(
                action ->
                    List.of(
                        action.description().displayText(),
                        action.person().map(person -> record.personName(person) + ", ").orElse("")
                            + action
                                .sharedBy()
                                .map(Value::displayText)
                                .orElseGet(() -> record.agencyName(action.agency())),
                        LondonTime.format(action.by())))
            .toList());
  }

  private List<List<String>> caseDetails() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Partnership", record.view().framework().name()));
    rows.add(List.of("Our reference", record.view().reference()));
    if (template.referenceQuestion().isPresent()) {
      rows.add(
          List.of(
              template.recipient() + " reference",
              record.recipientReference(template, datesEachEvent).orElse(NOT_RECORDED)));
    }
    dates(true)
        .forEach(date -> rows.add(List.of(date.getKey(), LondonTime.format(date.getValue()))));
    if (layout == ReportLayout.NARRATIVE) {
      List<ReviewAnswer> proceedings = record.answers().proceedings(template);
      // Answers that were given at different times can contradict each other.
      boolean cited = datesStatements || (datesEachEvent && proceedings.size() > 1);
      for (ReviewAnswer answer : proceedings) {
        rows.add(
            List.of(
                "Parallel proceedings",
                cited ? record.answers().attribution(answer).after(answer.text()) : answer.text()));
      }
    }
    return rows;
  }

  /**
   * Returns the review's own dates, each after its label.
   *
   * @param withDecision whether to include the meeting that decided
   */
  List<Map.Entry<String, LocalDate>> dates(boolean withDecision) {
    List<Map.Entry<String, LocalDate>> rows = new ArrayList<>();
    rows.add(Map.entry(REFERRAL_RECEIVED, record.review().opened().day()));
    for (StepStatus step : record.review().steps()) {
      if (step.step() instanceof Step.Obligation notice
          && notice.recipientNames().contains(template.recipient())
          && template.drawsOn(record.review().type(), notice.id())) {
        for (StepStatus given : printed(step)) {
          String label =
              notice.doneName()
                  + SubjectView.aboutNotice(given, record.family())
                      .filter(about -> datesEachEvent && !(datesStatements && coversEveryone(step)))
                      .orElse("");
          given.knownDate().ifPresent(met -> rows.add(Map.entry(label, met.day())));
        }
      }
    }
    for (StepStatus step : decided()) {
      record.review().retired().stream()
          .filter(sentBack -> sentBack.step().id().equals(step.step().id()))
          .filter(sentBack -> !sentBack.sequence().equals(step.sequence()))
          .forEach(
              sentBack -> meetingRow("Date of an earlier meeting", sentBack).ifPresent(rows::add));
      decisionMakers().stages(step).stream()
          .filter(stage -> stage.disagreement().sitting().isPresent())
          .forEach(stage -> rows.add(Map.entry("Date of the meeting", stage.day())));
      if (withDecision) {
        meetingRow("Date of the meeting", step).ifPresent(rows::add);
      }
    }
    return rows;
  }

  /** Whether a step had one notice, which was about every subject. */
  private boolean coversEveryone(StepStatus step) {
    List<StepStatus> notices = printed(step);
    return notices.size() == 1
        && notices.get(0).schedule().deaths().isEmpty()
        && record.family().subjects().stream()
            .map(FamilyMember::id)
            .allMatch(notices.get(0).subjects()::contains);
  }

  /** Earlier layouts give the latest notice, and did not wait for a further subject's. */
  private List<StepStatus> printed(StepStatus step) {
    List<StepStatus> notices =
        (datesEachEvent ? record.notices(step) : step.occurrences())
            .filter(notice -> notice.isDone() || !notice.schedule().deaths().isEmpty())
            .toList();
    return datesEachEvent || notices.isEmpty() ? notices : List.of(notices.get(notices.size() - 1));
  }

  private List<List<String>> subject() {
    FamilyMember subject = record.family().subjects().get(0);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Name", subject.name().orElse(NOT_RECORDED)));
    subject.otherNames().ifPresent(names -> rows.add(List.of("Also known as", names)));
    rows.add(List.of("Date of birth", birth(subject)));
    subject
        .diedOn()
        .filter(died -> datesEachEvent)
        .ifPresent(died -> rows.add(List.of("Date of death", died.displayText())));
    rows.add(
        List.of(
            "Sex",
            subject
                .sex()
                .map(sex -> Sentence.capitalise(sex.name().toLowerCase(Locale.ROOT)))
                .orElse(NOT_RECORDED)));
    rows.add(List.of("Ethnicity", subject.ethnicity().orElse(NOT_RECORDED)));
    rows.add(List.of("Disability", subject.disability().orElse(NOT_RECORDED)));
    return rows;
  }

  /** Reports that were signed in an earlier layout give a due date bare, and must not change. */
  private String birth(FamilyMember subject) {
    return (datesStatements
            ? subject.birthDate(Value::displayText)
            : subject.born().map(Value::displayText))
        .orElse(NOT_RECORDED);
  }

  private Passage.Table subjects() {
    return new Passage.Table(
        "Subjects of the review",
        List.of("Name", "Date of birth", "Harm", "Sex", "Ethnicity", "Disability"),
        SubjectView.all(record.family(), record.view().assessment().facts()).stream()
            .map(this::row)
            .toList());
  }

  private List<String> row(SubjectView subject) {
    FamilyMember member = subject.member();
    return List.of(
        subject.name()
            + member.otherNames().map(names -> " (also known as " + names + ")").orElse("")
            + tiesToOtherSubjects(member),
        birth(member),
        subject.harm().orElse(NOT_RECORDED),
        member.sex().map(sex -> sex.label()).orElse(NOT_RECORDED),
        member.ethnicity().orElse(NOT_RECORDED),
        member.disability().orElse(NOT_RECORDED));
  }

  private String tiesToOtherSubjects(FamilyMember subject) {
    return ties(record.family()).tiesOf(subject).map(", "::concat).orElse("");
  }

  private Relatives ties(Family family) {
    return datesStatements ? new Relatives(family) : Relatives.namingEveryTie(family);
  }

  /** Addresses and the business unit's notes on relatives are left out. */
  private Passage.Table relatives() {
    Family family = record.family();
    return new Passage.Table(
        "Family and household",
        List.of("Family member", "Relationship", "Date of birth", "In the household"),
        family.householdFirst().stream()
            .map(
                member ->
                    List.of(
                        member.displayName() + (member.hasDied() ? " (died)" : ""),
                        family.relationshipOf(member, this::ties),
                        member.birthDate(Value::displayText).orElse("Not known"),
                        inHousehold(member)))
            .toList());
  }

  private static String inHousehold(FamilyMember member) {
    if (member.inHousehold()) {
      return "Yes";
    }
    return member.livesElsewhere() ? "No" : "Not known";
  }

  List<StepStatus> decided() {
    return template.decisions().stream()
        .flatMap(id -> record.review().step(id).stream())
        .filter(step -> step.outcomeLabel().isPresent() && step.met().isPresent())
        .toList();
  }

  private Optional<Map.Entry<String, LocalDate>> meetingRow(String label, StepStatus decision) {
    return record
        .answers()
        .completion(decision)
        .filter(entry -> entry.event().basedOnSitting().isPresent())
        .map(entry -> Map.entry(label, entry.happened().day()));
  }

  DecisionMakers decisionMakers() {
    return new DecisionMakers(record, layout, plain);
  }

  private List<List<String>> decisions() {
    return decided().stream()
        .flatMap(step -> datesEachEvent ? step.attributed() : Stream.of(step))
        .map(
            step ->
                List.of(
                    step.step().name(),
                    step.outcomeLabel().orElseThrow()
                        + " ("
                        + LondonTime.format(step.met().orElseThrow().day())
                        + ")"))
        .toList();
  }
}
