package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.quorum.vote.Electorate;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.KnownEntry;

/**
 * Drafts what a report says of who decided, who disagreed and who settled a disagreement.
 *
 * @param plain see {@link ReportLayout#isPlain}
 */
record DecisionMakers(ReviewRecord record, ReportLayout layout, boolean plain) {
  private static final String DEPUTY = "Deputy";

  /** Fills the table's column for someone with no post. A line of text leaves it out. */
  private static final String MEMBER = "Member";

  /** Returns the stages of the disagreement that a decision settled, if the layout shows them. */
  List<DisagreementAccount> stages(StepStatus step) {
    return layout == ReportLayout.QUESTIONS ? List.of() : record.disagreements(step);
  }

  /** Returns the rows that follow the decision in the table of details. */
  List<List<String>> disagreements(StepStatus step) {
    if (layout == ReportLayout.QUESTIONS) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    List<DisagreementAccount> stages = stages(step);
    for (DisagreementAccount stage : stages) {
      rows.add(List.of("Disagreement", stage.summary()));
      stage.proposed().ifPresent(label -> rows.add(List.of("Proposed outcome", label)));
      if (!stage.dissenters().isEmpty()) {
        rows.add(List.of("Who disagreed", Sentence.and(stage.dissenters())));
      }
      if (!stage.reasons().isEmpty()) {
        rows.add(List.of("Reasons for the disagreement", stage.reasons()));
      }
    }
    if (!stages.isEmpty()) {
      rows.add(List.of("Who settled it", settler(step)));
    }
    if (plain) {
      record.dissenters(step).ifPresent(names -> rows.add(List.of("Who disagreed", names)));
      record
          .dissentReasons(step)
          .ifPresent(reasons -> rows.add(List.of("Reasons for the disagreement", reasons)));
    } else {
      record.dissent(step).ifPresent(dissent -> rows.add(List.of("Who disagreed", dissent)));
    }
    return rows;
  }

  private String settler(StepStatus step) {
    return record
            .answers()
            .completion(step)
            .filter(entry -> isDecidedByAuthor(step, entry))
            .map(entry -> record.personName(entry.entry().metadata().by().person()) + ", ")
            .orElse("")
        + Sentence.capitalise(owner(step).name());
  }

  /** Lists the members of any meeting that could not agree, then those who decided. */
  Passage.Table table(List<StepStatus> decided) {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (StepStatus step : decided) {
      List<List<String>> people = new ArrayList<>();
      List<DisagreementAccount> stages = stages(step);
      for (DisagreementAccount stage : stages) {
        List<PersonId> dissenters = stage.disagreement().dissenters();
        stage.disagreement().sitting().ifPresent(held -> people.addAll(members(held, dissenters)));
      }
      String note = stages.isEmpty() ? "" : " (settled the disagreement)";
      record.answers().completion(step).stream()
          .flatMap(entry -> deciders(step, entry).stream())
          .forEach(row -> people.add(List.of(row.get(0) + note, row.get(1), row.get(2))));
      people.forEach(row -> rows.putIfAbsent(row.get(0), row));
    }
    return new Passage.Table(
        "Who decided", List.of("Name", "Role", "Agency"), List.copyOf(rows.values()));
  }

  /** Names the agencies of those who decided. */
  List<String> agencies(List<StepStatus> decided) {
    return table(decided).rows().stream().map(row -> row.get(2)).toList();
  }

  /** Returns a row for each decision, after any for a meeting that could not agree on it. */
  List<Passage.Labelled.Row> rows(List<StepStatus> decided) {
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (StepStatus step : decided) {
      for (DisagreementAccount stage : stages(step)) {
        String note = LondonTime.formatShort(stage.day()) + "\nDid not agree";
        stage
            .disagreement()
            .sitting()
            .ifPresent(
                held ->
                    rows.add(
                        row(body(held), note, members(held, stage.disagreement().dissenters()))));
      }
      String day = step.knownDate().map(when -> LondonTime.formatShort(when.day())).orElse("");
      for (KnownEntry entry : record.answers().completion(step).stream().toList()) {
        String label = entry.event().basedOnSitting().map(this::body).orElse(step.step().name());
        rows.add(row(label, day, deciders(step, entry)));
        entry
            .event()
            .basedOnSitting()
            .filter(meeting -> plain)
            .ifPresent(meeting -> rows.addAll(others(meeting)));
      }
    }
    return rows;
  }

  /** Returns rows for the members who were at a meeting, but had no part in its decision. */
  private List<Passage.Labelled.Row> others(Sitting meeting) {
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    Set<PersonId> deciding = deciding(record.view().framework(), meeting);
    List<List<String>> without =
        meeting.present().stream()
            .filter(attendee -> isMember(attendee) && !deciding.contains(attendee.person()))
            .map(attendee -> person(attendee, ""))
            .toList();
    if (!without.isEmpty()) {
      rows.add(row("Present without a vote", "", without));
    }
    if (meeting.withdrawn() > 0) {
      rows.add(Passage.Labelled.Row.named("Withdrew", new Passage.Words(withdrawals(meeting))));
    }
    return rows;
  }

  /** The decision records the agencies of those who withdrew, but not their names. */
  private String withdrawals(Sitting meeting) {
    List<String> agencies =
        meeting.aside().stream()
            .filter(turn -> !turn.post())
            .map(turn -> record.agencyName(turn.id()))
            .sorted()
            .toList();
    return (meeting.withdrawn() == 1 ? "One person" : meeting.withdrawn() + " people")
        + " declared an interest and withdrew."
        + (agencies.isEmpty() ? "" : " They represented " + Sentence.and(agencies) + ".");
  }

  private static boolean isMember(Attendee attendee) {
    return attendee.as().seated() && attendee.terms().countsOrVotes();
  }

  /** Returns a meeting's chair and those who had a vote. If no one had, every member decided. */
  static Set<PersonId> deciding(Framework framework, Sitting meeting) {
    Set<PersonId> people = new HashSet<>();
    Optional.ofNullable(framework.bodies().get(meeting.body()))
        .map(rules -> rules.voting().electorate())
        .orElse(Electorate.members())
        .among(meeting.present())
        .heads()
        .forEach(head -> people.add(head.seats().get(0).person()));
    if (people.isEmpty()) {
      meeting.present().stream()
          .filter(DecisionMakers::isMember)
          .forEach(member -> people.add(member.person()));
    }
    meeting.chair().ifPresent(people::add);
    return people;
  }

  private String body(Sitting meeting) {
    return FrameworkNames.body(record.view().framework(), meeting.body());
  }

  /** Someone who holds several seats is listed once. */
  private Passage.Labelled.Row row(String label, String note, List<List<String>> people) {
    Map<String, Passage> lines = new LinkedHashMap<>();
    people.forEach(person -> lines.putIfAbsent(person.get(0), line(person)));
    return new Passage.Labelled.Row(label, true, note, List.copyOf(lines.values()));
  }

  /** Only the name is bold, without any "(chair)" that follows it. */
  private Passage line(List<String> person) {
    String name = person.get(0).split(" \\(", 2)[0];
    // A role may already name its agency.
    String agency = person.get(1).contains(person.get(2)) ? "" : person.get(2);
    boolean deputy = plain && person.get(1).equals(DEPUTY);
    String role = deputy || person.get(1).equals(MEMBER) ? "" : person.get(1);
    int comma = role.lastIndexOf(", ");
    if (plain && comma > 0 && agency.endsWith(role.substring(comma + 1))) {
      role = role.substring(0, comma); // it ends with a short form of the agency's name
    }
    String line =
        Stream.of(person.get(0), role, agency)
            .filter(cell -> !cell.isEmpty())
            .collect(Collectors.joining(", "));
    return new Passage.RunIn(
        name, line.substring(name.length()) + (deputy ? " (attended as a deputy)" : ""));
  }

  private List<List<String>> deciders(StepStatus step, KnownEntry entry) {
    Optional<Sitting> meeting = entry.event().basedOnSitting();
    if (meeting.isPresent()) {
      return members(meeting.get(), List.of());
    }
    if (entry.event() instanceof DecisionEvent.DecisionMade made && !made.agreedBy().isEmpty()) {
      return made.agreedBy().stream()
          .map(
              member ->
                  List.of(
                      record.personName(member.person()),
                      role(member),
                      member.agency().map(record::agencyName).orElse("")))
          .toList();
    }
    EntryMetadata metadata = entry.entry().metadata();
    return isDecidedByAuthor(step, entry)
        ? List.of(List.of(record.personName(metadata.by().person()), metadata.by().capacity(), ""))
        : List.of(
            List.of(
                Sentence.capitalise(owner(step).name()),
                entry.isOutside() ? Provenance.LABEL : "Names not recorded",
                ""));
  }

  /** The author of a reported decision, or of a body's, only recorded it. */
  private boolean isDecidedByAuthor(StepStatus step, KnownEntry entry) {
    return entry.entry().metadata().basis() != EntryBasis.REPORT
        && !(owner(step) instanceof Owner.OfBody);
  }

  private Owner owner(StepStatus step) {
    return step.original().takenBy(record.view().assessment().facts()).orElse(step.step().owner());
  }

  private List<List<String>> members(Sitting meeting, List<PersonId> dissenters) {
    Predicate<Attendee> chairs = attendee -> meeting.chair().equals(Optional.of(attendee.person()));
    Set<PersonId> deciding = deciding(record.view().framework(), meeting);
    return meeting.present().stream()
        .filter(chairs.or(DecisionMakers::isMember))
        .filter(attendee -> !plain || deciding.contains(attendee.person()))
        .sorted(Comparator.comparing(attendee -> !chairs.test(attendee)))
        .map(
            attendee ->
                person(
                    attendee,
                    (chairs.test(attendee) ? " (chair)" : "")
                        + (dissenters.contains(attendee.person()) ? " (disagreed)" : "")))
        .toList();
  }

  private List<String> person(Attendee attendee, String afterName) {
    return List.of(
        record.personName(attendee.person()) + afterName,
        role(attendee),
        attendee.agency().map(record::agencyName).orElse(""));
  }

  /** The agency has its own column, so it is dropped from the end of the role. */
  private String role(Attendee attendee) {
    if (attendee.posts().isEmpty() && attendee.as().seated()) {
      return attendee.as() == AttendanceClass.DEPUTY ? DEPUTY : MEMBER;
    }
    return attendee
        .agency()
        .map(agency -> attendee.shownAs().replace(" (" + record.agencyName(agency) + ")", ""))
        .orElse(attendee.shownAs());
  }
}
