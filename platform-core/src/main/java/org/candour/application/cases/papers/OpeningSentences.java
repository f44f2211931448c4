package org.candour.application.cases.papers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;

/** Says whom a review is about and what happened to them. The patterns have no pronouns. */
public record OpeningSentences(PaperSubjects subjects) {

  /** With more subjects than this, a table replaces the line for each. */
  private static final int MOST_LINES = 4;

  private static final List<Meaning> NEEDED =
      List.of(
          Meaning.SUBJECT_NAME,
          Meaning.SUBJECT_DIED,
          Meaning.SUBJECT_HARMED,
          Meaning.INCIDENT_DATE);

  /**
   * Returns a line for each subject, after their number if there are several. With too many for a
   * line each, the table of subjects follows the number.
   */
  public List<Passage> passages() {
    List<SubjectView> all = subjects.all();
    if (!isDeclared() || all.isEmpty()) {
      return List.of();
    }
    if (all.size() == 1) {
      List<String> sentences = about(all.get(0));
      return sentences.isEmpty()
          ? List.of()
          : List.of(
              new Passage.Verdict(
                  sentences.get(0), String.join(" ", sentences.subList(1, sentences.size()))));
    }
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Verdict("This review is about " + all.size() + " people.", ""));
    if (needsTable()) {
      passages.add(FamilyTables.subjects(subjects));
    } else {
      Optional<String> shared = sharedIncident();
      // Without a name, a date would be read as that of the person before.
      all.stream()
          .filter(subject -> name(subject).isPresent())
          .sorted(Comparator.comparing(subject -> !subject.member().hasDied()))
          .map(
              subject ->
                  about(subject).stream().filter(sentence -> !shared.equals(Optional.of(sentence))))
          .forEach(
              sentences ->
                  passages.add(new Passage.Words(sentences.collect(Collectors.joining(" ")))));
      shared.map(Passage.Words::new).ifPresent(passages::add);
    }
    return passages;
  }

  /** Whether {@link #passages} has the table of subjects. */
  public boolean needsTable() {
    return isDeclared() && subjects.all().size() > MOST_LINES;
  }

  /** Whether the sentences replace an answer, so that no paper prints "The child died: No". */
  public boolean replaces(Field question) {
    Meaning meaning = subjects.meanings().of(question);
    // A choice, such as a type of incident, says more than the sentences do.
    boolean stated = meaning == Meaning.SUBJECT_DIED || meaning == Meaning.SUBJECT_HARMED;
    return (stated && question.kind() == FieldKind.YES_NO)
        || (meaning == Meaning.SUBJECT_DEATH && isDeclared());
  }

  /** Returns the sentence about the incident, if it is the same for every subject. */
  private Optional<String> sharedIncident() {
    List<Optional<String>> sentences =
        subjects.all().stream().map(this::incident).distinct().toList();
    return sentences.size() == 1 ? sentences.get(0) : Optional.empty();
  }

  private boolean isDeclared() {
    return NEEDED.stream().anyMatch(subjects.meanings()::declares);
  }

  private List<String> about(SubjectView subject) {
    return Stream.of(
            name(subject).map(name -> outcome(subject, name)),
            undatedDeath(subject),
            incident(subject))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Empty if the name is withheld or erased, or may be in an answer that has no meaning. */
  private Optional<String> name(SubjectView subject) {
    FamilyMember member = subject.member();
    if (member.name().isPresent()) {
      return Optional.of(subject.name())
          .filter(name -> !PaperSubjects.isHidden(new Value.Text(name)));
    }
    if (member.nameErased()) {
      return Optional.empty();
    }
    if (member.isUnborn()) {
      return Optional.of("an unborn baby");
    }
    return subjects.meanings().declares(Meaning.SUBJECT_NAME)
            && subjects.isUnrecorded(subject, Meaning.SUBJECT_NAME)
        ? Optional.of("a person whose name is not recorded")
        : Optional.empty();
  }

  private String outcome(SubjectView subject, String name) {
    FamilyMember member = subject.member();
    // A name is printed as it was typed, even at the start of a sentence.
    String opening = member.name().isPresent() ? name : Sentence.capitalise(name);
    if (member.hasDied()) {
      return opening
          + " died"
          + member.diedOn().map(day -> " " + when(day) + aged(member, day).orElse("")).orElse("")
          + ".";
    }
    Optional<String> aside =
        member.isUnborn() && member.name().isPresent()
            ? Optional.of(", an unborn baby")
            : subject.facts().dateOf(Meaning.INCIDENT_DATE).flatMap(day -> aged(member, day));
    return subject.facts().isYes(Meaning.SUBJECT_HARMED)
        ? opening + aside.map(text -> text + ",").orElse("") + " was seriously harmed."
        : Sentence.withFullStop("This review is about " + name + aside.orElse(""));
  }

  private Optional<String> undatedDeath(SubjectView subject) {
    return subject.member().hasDied()
            && subject.member().diedOn().isEmpty()
            && subjects.isUnrecorded(subject, Meaning.SUBJECT_DEATH)
        ? Optional.of("The date of death is not recorded.")
        : Optional.empty();
  }

  private Optional<String> incident(SubjectView subject) {
    Optional<Value> date = subject.facts().dateOf(Meaning.INCIDENT_DATE);
    if (date.isPresent()) {
      return Optional.of("The incident was " + when(date.get()) + ".");
    }
    return !subject.member().hasDied()
            && subjects.meanings().declares(Meaning.INCIDENT_DATE)
            && subjects.isUnrecorded(subject, Meaning.INCIDENT_DATE)
        ? Optional.of("The date of the incident is not recorded.")
        : Optional.empty();
  }

  private static Optional<String> aged(FamilyMember member, Value on) {
    return PaperSubjects.age(member, on).map(", aged "::concat);
  }

  private static String when(Value date) {
    return date.moment()
        .map(exact -> "on " + LondonTime.format(exact.day()))
        .orElseGet(() -> "in " + date.displayText());
  }
}
