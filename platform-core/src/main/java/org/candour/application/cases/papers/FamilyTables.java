package org.candour.application.cases.papers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Sex;

/** Lays out the subjects and their family. Addresses and the business unit's notes are left out. */
public final class FamilyTables {

  private static final String NOT_RECORDED = "Not recorded";

  private FamilyTables() {}

  /** Returns one subject's details, to go in {@link Passage.Facts}. */
  public static List<Passage.Facts.Fact> details(SubjectView subject, boolean complete) {
    FamilyMember member = subject.member();
    List<Passage.Facts.Fact> facts = new ArrayList<>();
    BiConsumer<String, String> add =
        (label, text) -> {
          if (!text.isEmpty()) {
            facts.add(
                new Passage.Facts.Fact(label, text, facts.isEmpty() && member.name().isPresent()));
          }
        };
    add.accept("Name", member.nameErased() ? "" : member.name().orElse(absent(complete)));
    add.accept("Also known as", member.otherNames().orElse(""));
    add.accept(
        member.isUnborn() ? "Expected date of birth" : "Date of birth",
        member.born().map(FamilyTables::date).orElse(absentBirth(subject, complete)));
    add.accept("Date of death", member.diedOn().map(FamilyTables::date).orElse(""));
    add.accept("Sex", sex(subject, complete));
    add.accept("Ethnicity", ethnicity(subject, complete));
    add.accept("Disability", disability(subject, complete));
    return facts;
  }

  /** Returns a row for each subject, with what happened to them. */
  public static Passage.Table subjects(PaperSubjects subjects) {
    return new Passage.Table(
        "Subjects of the review",
        List.of("Name", "Date of birth", "Harm", "Sex", "Ethnicity", "Disability"),
        subjects.all().stream().map(subject -> row(subject, subjects.complete())).toList());
  }

  /** Returns everyone who is not a subject, with the household first. Empty if there is no one. */
  public static Optional<Passage.Table> relatives(Family family) {
    List<TableLayout.Row> rows =
        family.householdFirst().stream()
            .map(
                member ->
                    TableLayout.Row.of(
                        TableLayout.Cell.of(
                            member.displayName() + (member.hasDied() ? " (died)" : "")),
                        TableLayout.Cell.of(family.relationshipOf(member)),
                        TableLayout.Cell.of(born(member).orElse(NOT_RECORDED)),
                        TableLayout.Cell.of(inHousehold(member))))
            .toList();
    // Left to its content, a column of years would be set to the right, against the next.
    List<TableLayout.Column> columns =
        List.of(
            TableLayout.Column.left("Family member", 29),
            TableLayout.Column.left("Relationship", 34),
            TableLayout.Column.left("Date of birth", 19),
            TableLayout.Column.left("In the household", 18));
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(Passage.Table.of("Family and household", columns, rows));
  }

  private static List<String> row(SubjectView subject, boolean complete) {
    FamilyMember member = subject.member();
    return List.of(
        subject.name()
            + member.otherNames().map(names -> " (also known as " + names + ")").orElse(""),
        born(member).orElse(absentBirth(subject, complete)),
        member.hasDied()
            ? "Death" + member.diedOn().map(day -> ", " + date(day)).orElse("")
            : subject
                .harm()
                .map(LondonTime::shorten)
                .orElse(absent(subject, Meaning.SUBJECT_HARMED, complete)),
        sex(subject, complete),
        ethnicity(subject, complete),
        disability(subject, complete));
  }

  private static String sex(SubjectView subject, boolean complete) {
    return subject
        .member()
        .sex()
        .map(Sex::label)
        .orElse(absent(subject, Meaning.SUBJECT_SEX, complete));
  }

  private static String ethnicity(SubjectView subject, boolean complete) {
    return subject
        .member()
        .ethnicity()
        .orElse(absent(subject, Meaning.SUBJECT_ETHNICITY, complete));
  }

  private static String disability(SubjectView subject, boolean complete) {
    return subject
        .member()
        .disability()
        .orElse(absent(subject, Meaning.SUBJECT_DISABILITY, complete));
  }

  /** Whether no one has given a date of birth, as opposed to its being kept back. */
  public static boolean isBirthUnrecorded(SubjectView subject, boolean complete) {
    return subject.member().born().isEmpty()
        && !subject.member().nameErased()
        && !absentBirth(subject, complete).isEmpty();
  }

  /** The family record does not tell a date that was ticked as not known from one left blank. */
  private static String absentBirth(SubjectView subject, boolean complete) {
    return absent(subject, Meaning.SUBJECT_BIRTH, complete);
  }

  private static Optional<String> born(FamilyMember member) {
    return member.birthDate(FamilyTables::date);
  }

  private static String inHousehold(FamilyMember member) {
    if (member.inHousehold()) {
      return "Yes";
    }
    return member.livesElsewhere() || member.hasDied() ? "No" : NOT_RECORDED;
  }

  private static String date(Value date) {
    return LondonTime.shorten(date.displayText());
  }

  /** An answer that is withheld, erased or "no" was still recorded. */
  private static String absent(SubjectView subject, Meaning meaning, boolean complete) {
    return absent(
        complete && subject.facts().valuesOf(meaning).allMatch(Value.NotKnown.class::isInstance));
  }

  private static String absent(boolean certain) {
    return certain ? NOT_RECORDED : "";
  }
}
