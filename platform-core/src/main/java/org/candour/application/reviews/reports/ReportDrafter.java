package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.family.Genogram;
import org.candour.document.drawing.Drawing;
import org.candour.document.pdf.Passage;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.KnownEntry;

/**
 * Drafts the sections of a report from the record. Narrative answers become text that can be
 * edited. Dates, names and choices become tables, which are changed by correcting the record.
 */
record ReportDrafter(ReviewRecord record, ReportTemplate template, String partnership) {

  private static final String NOT_RECORDED = "Not recorded";

  /** Returns the narrative answers, each under its question unless there is only one. */
  String text(ReportTemplate.Section section) {
    List<ReviewRecord.Answer> answers =
        answers(section).filter(ReviewRecord.Answer::isNarrative).toList();
    if (answers.size() == 1 && !answers.get(0).fromAgency() && section.shows().isEmpty()) {
      return answers.get(0).text();
    }
    return answers.stream()
        .map(answer -> subheading(answer, answers) + "\n" + answer.text())
        .collect(Collectors.joining("\n\n"));
  }

  private static String subheading(ReviewRecord.Answer answer, List<ReviewRecord.Answer> all) {
    String label = label(answer, all);
    return ReportText.isSubheading(label) ? label : label + ":";
  }

  private static String label(ReviewRecord.Answer answer, List<ReviewRecord.Answer> all) {
    boolean repeated =
        all.stream().filter(other -> other.field().id().equals(answer.field().id())).count() > 1;
    return (answer.fromAgency() || repeated ? answer.source() + ": " : "") + answer.field().label();
  }

  private Stream<ReviewRecord.Answer> answers(ReportTemplate.Section section) {
    return section.answers().stream().flatMap(id -> record.answers(id, template).stream());
  }

  /** Returns the tables that come before the section's text. */
  List<Passage.Table> leadingTables(ReportTemplate.Section section) {
    List<List<String>> details = new ArrayList<>();
    List<Passage.Table> tables = new ArrayList<>();
    for (ReportTemplate.Listing listing : section.shows()) {
      switch (listing) {
        case CASE_DETAILS -> details.addAll(caseDetails());
        case DECISION -> details.addAll(decisions());
        case FAMILY -> {
          details.addAll(subject());
          tables.add(relatives());
        }
        case AGENCIES ->
            tables.addAll(
                Contributions.of(
                        record, step -> template.drawsOn(record.review().type(), step.step().id()))
                    .tables());
        case DECISION_MAKERS -> tables.add(decisionMakers());
        case ACTIONS -> {} // they follow the learning that they respond to
      }
    }
    List<ReviewRecord.Answer> answers =
        answers(section)
            .filter(answer -> !answer.isNarrative())
            // the table of relatives replaces a referral's own list of them
            .filter(answer -> !listsRelatives(section) || answer.field().kind() != FieldKind.GROUP)
            .toList();
    answers.forEach(answer -> details.add(List.of(label(answer, answers), answer.text())));
    tables.add(0, new Passage.Table(section.name(), ReportSection.DETAIL_COLUMNS, details));
    return tables.stream().filter(table -> !table.rows().isEmpty()).toList();
  }

  /** Returns the genogram with ages on a day, if the section lists a family with relatives. */
  Optional<Drawing> genogram(ReportTemplate.Section section, LocalDate day) {
    return listsRelatives(section)
        ? Optional.of(Genogram.of(record.family(), day).drawing())
        : Optional.empty();
  }

  private boolean listsRelatives(ReportTemplate.Section section) {
    return section.shows().contains(ReportTemplate.Listing.FAMILY)
        && !record.family().relatives().isEmpty();
  }

  /** Returns the tables that come after the section's text. */
  List<Passage.Table> trailingTables(ReportTemplate.Section section) {
    List<List<String>> actions =
        record.view().assessment().plan().actions().stream()
            .filter(action -> action.review().equals(record.review().review()))
            .filter(
                action ->
                    action
                        .step()
                        .map(step -> template.drawsOn(record.review().type(), step))
                        .orElse(true))
            .map(
                action ->
                    List.of(
                        action.description().displayText(),
                        action.person().map(person -> record.personName(person) + ", ").orElse("")
                            + record.agencyName(action.agency()),
                        LondonTime.format(action.by())))
            .toList();
    return section.shows().contains(ReportTemplate.Listing.ACTIONS) && !actions.isEmpty()
        ? List.of(new Passage.Table("Actions", List.of("Action", "Owner", "Due date"), actions))
        : List.of();
  }

  private List<List<String>> caseDetails() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Partnership", partnership));
    rows.add(List.of("Our reference", record.view().reference()));
    if (template.referenceQuestion().isPresent()) {
      rows.add(
          List.of(
              template.recipient() + " reference",
              record.recipientReference(template).orElse(NOT_RECORDED)));
    }
    rows.add(List.of("Referral received", LondonTime.format(record.review().opened().day())));
    for (StepStatus step : record.review().steps()) {
      if (step.step() instanceof Step.Obligation notice
          && notice.recipientNames().contains(template.recipient())
          && template.drawsOn(record.review().type(), notice.id())) {
        step.met()
            .ifPresent(met -> rows.add(List.of(notice.doneName(), LondonTime.format(met.day()))));
      }
    }
    for (StepStatus step : decided()) {
      record
          .completion(step)
          .filter(entry -> entry.event().basedOnSitting().isPresent())
          .ifPresent(
              entry ->
                  rows.add(
                      List.of("Date of the meeting", LondonTime.format(entry.happened().day()))));
    }
    return rows;
  }

  private List<List<String>> subject() {
    FamilyMember subject = record.family().subject();
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Name", subject.name().orElse(NOT_RECORDED)));
    subject.otherNames().ifPresent(names -> rows.add(List.of("Also known as", names)));
    rows.add(List.of("Date of birth", subject.born().map(Value::displayText).orElse(NOT_RECORDED)));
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
                        family.relationshipOf(member),
                        member
                            .born()
                            .map(born -> (member.isUnborn() ? "Due " : "") + born.displayText())
                            .orElse("Not known"),
                        inHousehold(member)))
            .toList());
  }

  private static String inHousehold(FamilyMember member) {
    if (member.inHousehold()) {
      return "Yes";
    }
    return member.livesElsewhere() ? "No" : "Not known";
  }

  private List<StepStatus> decided() {
    return template.decisions().stream()
        .flatMap(id -> record.review().step(id).stream())
        .filter(step -> step.outcomeLabel().isPresent() && step.met().isPresent())
        .toList();
  }

  private List<List<String>> decisions() {
    return decided().stream()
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

  private Passage.Table decisionMakers() {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (StepStatus step : decided()) {
      record
          .completion(step)
          .ifPresent(
              entry ->
                  decisionMakers(step, entry).forEach(row -> rows.putIfAbsent(row.get(0), row)));
    }
    return new Passage.Table(
        "Who decided", List.of("Name", "Role", "Agency"), List.copyOf(rows.values()));
  }

  /** The agency has its own column, so it is dropped from the end of the role. */
  private String role(Attendee attendee) {
    if (attendee.posts().isEmpty() && attendee.as().seated()) {
      return attendee.as() == AttendanceClass.DEPUTY ? "Deputy" : "Member";
    }
    return attendee
        .agency()
        .map(agency -> attendee.shownAs().replace(" (" + record.agencyName(agency) + ")", ""))
        .orElse(attendee.shownAs());
  }

  private List<List<String>> decisionMakers(StepStatus step, KnownEntry entry) {
    Optional<Sitting> meeting = entry.event().basedOnSitting();
    if (meeting.isPresent()) {
      Predicate<Attendee> chairs =
          attendee -> meeting.get().chair().equals(Optional.of(attendee.person()));
      return meeting.get().present().stream()
          .filter(chairs.or(attendee -> attendee.as().seated() && attendee.terms().countsOrVotes()))
          .sorted(Comparator.comparing(attendee -> !chairs.test(attendee)))
          .map(
              attendee ->
                  List.of(
                      record.personName(attendee.person())
                          + (chairs.test(attendee) ? " (chair)" : ""),
                      role(attendee),
                      attendee.agency().map(record::agencyName).orElse("")))
          .toList();
    }
    EntryMetadata metadata = entry.entry().metadata();
    Owner owner = step.takenBy(record.view().assessment().facts()).orElse(step.step().owner());
    // The author of a reported decision only recorded it.
    return metadata.basis() == EntryBasis.REPORT || owner instanceof Owner.OfBody
        ? List.of(List.of(Sentence.capitalise(owner.name()), "Names not recorded", ""))
        : List.of(List.of(record.personName(metadata.by().person()), metadata.by().capacity(), ""));
  }
}
