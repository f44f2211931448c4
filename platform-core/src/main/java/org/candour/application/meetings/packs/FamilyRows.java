package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.FamilyTables;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.family.Sex;
import org.candour.engine.validation.Journal;

/** The rows of a case summary that give each subject's details and family. */
record FamilyRows(Family family, List<SubjectView> subjects, boolean complete) {

  /**
   * Reads the family with the pack's meanings. If they do not say which answer is the subject's
   * name, the family record is taken as the case shows it.
   */
  static FamilyRows of(CaseView view, Instant made, PaperSubjects subjects) {
    if (!subjects.meanings().declares(Meaning.SUBJECT_NAME)) {
      return new FamilyRows(view.family(), SubjectView.all(view), false);
    }
    Family family =
        Family.of(Journal.of(view.history()).asOf(made), Instant.MAX)
            .withFacts(subjects.meanings().applyTo(view.assessment().facts()), view.framework());
    return new FamilyRows(
        family,
        subjects.all(),
        subjects.complete() && subjects.meanings().declares(Meaning.SUBJECT_BIRTH));
  }

  /**
   * Returns the rows. Apart from a date of birth, what is not recorded is left out.
   *
   * @param introduced whether an opening sentence has already named the subjects
   */
  List<Row> all(boolean introduced) {
    List<Row> rows = new ArrayList<>();
    if (subjects.size() > 1) {
      Relatives relatives = new Relatives(family);
      for (SubjectView subject : subjects) {
        List<Passage> lines = new ArrayList<>();
        details(subject).map(Passage.Words::new).ifPresent(lines::add);
        List<String> own = relatives.of(subject.member()).stream().map(this::describe).toList();
        if (!own.isEmpty()) {
          lines.add(new Passage.Words("Family: " + Sentence.and(own)));
        }
        if (!lines.isEmpty()) {
          rows.add(new Row(subject.name(), true, "", lines));
        }
      }
      add(rows, "Other people", relatives.unplaced().stream().map(family::nameWithRelationship));
    } else {
      for (SubjectView subject : subjects) {
        add(rows, "Name", subject.member().name().filter(name -> !introduced).stream());
        add(rows, "Personal details", details(subject).stream());
      }
      add(rows, "Household", relatives(true));
      add(rows, "Other family", relatives(false));
    }
    List<String> warned =
        family.members().stream()
            .filter(FamilyMember::doNotContact)
            .map(FamilyMember::displayName)
            .toList();
    if (!warned.isEmpty()) {
      rows.add(Row.named("Do not contact", new Passage.RunIn(Sentence.and(warned), "")));
    }
    return rows;
  }

  private static void add(List<Row> rows, String label, Stream<String> items) {
    List<String> all = items.toList();
    if (!all.isEmpty()) {
      rows.add(Row.named(label, new Passage.Words(Sentence.and(all))));
    }
  }

  /** Returns text such as "Male, White British, born 14 October 2026". */
  private Optional<String> details(SubjectView subject) {
    FamilyMember member = subject.member();
    return Stream.of(
            member.sex().map(Sex::label),
            member.ethnicity(),
            member.birth(),
            Optional.of("date of birth not recorded")
                .filter(words -> FamilyTables.isBirthUnrecorded(subject, complete)),
            member.otherNames().map("also known as "::concat))
        .flatMap(Optional::stream)
        .reduce((first, next) -> first + ", " + next)
        .map(Sentence::capitalise);
  }

  private Stream<String> relatives(boolean inHousehold) {
    return family.nonSubjects().stream()
        .filter(member -> member.inHousehold() == inHousehold)
        .map(member -> family.nameWithRelationship(member) + (member.hasDied() ? " (died)" : ""));
  }

  private String describe(Relatives.Relative relative) {
    FamilyMember member = relative.member();
    boolean livesThere = !family.isAnySubject(member) && member.inHousehold();
    String state = member.hasDied() ? ", died" : livesThere ? ", in the household" : "";
    return member.displayName() + " (" + relative.relationship() + state + ")";
  }
}
