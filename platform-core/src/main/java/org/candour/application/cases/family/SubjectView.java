package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.tasks.Task;

/**
 * One subject of a case, as far as the reader may see them.
 *
 * @param facts the case's facts as they are for this person
 * @param name their name, which tells them apart from any namesake
 */
public record SubjectView(FamilyMember member, Facts facts, String name) {
  /** Takes the place of a date of death while every subject is alive. */
  public static final String NO_DEATH = "No death is recorded";

  private static final int MOST_NAMED = 3;

  /** Something that happened to a subject, with its date if that is known. */
  public record LifeEvent(String label, Optional<Value> date) {}

  /** Returns every subject, in surname order. */
  public static List<SubjectView> all(CaseView view) {
    return all(view.family(), view.assessment().facts());
  }

  public static List<SubjectView> all(Family family, Facts facts) {
    Map<String, Facts> bySubject = facts.statedBySubject();
    return family.subjects().stream()
        .map(
            member ->
                new SubjectView(
                    member,
                    bySubject.getOrDefault(member.id(), Facts.none()),
                    family.distinctName(member)))
        .toList();
  }

  /**
   * Returns text such as "Ann Reed: Yes; Tom Reed: No", or the answer alone if there is one
   * subject.
   */
  public static String forEach(List<SubjectView> subjects, Function<Facts, String> answer) {
    return subjects.stream()
        .map(
            subject ->
                (subjects.size() > 1 ? subject.name() + ": " : "") + answer.apply(subject.facts()))
        .collect(Collectors.joining("; "));
  }

  /** Returns each subject's answer. Only those who died have a date of death, known or not. */
  public static String answersTo(Field fact, List<SubjectView> subjects) {
    if (fact.meaning() != Meaning.SUBJECT_DEATH) {
      return forEach(
          subjects.stream().map(SubjectView::worded).toList(),
          own -> fact.displayText(own.of(fact.id())));
    }
    String deaths =
        subjects.stream()
            .filter(subject -> subject.member().hasDied())
            .map(
                subject ->
                    subject.name()
                        + ": "
                        + subject.member().diedOn().map(Value::displayText).orElse("Not known"))
            .collect(Collectors.joining("; "));
    return deaths.isEmpty() ? NO_DEATH : deaths;
  }

  /** Returns up to three names, or a count such as "4 adults". */
  public static String heading(List<SubjectView> subjects, LocalDate today) {
    if (subjects.size() <= MOST_NAMED) {
      return Sentence.and(subjects.stream().map(SubjectView::name).toList());
    }
    List<String> groups =
        subjects.stream().map(subject -> subject.ageGroup(today)).distinct().toList();
    return subjects.size() + " " + (groups.size() == 1 ? groups.get(0) : "people");
  }

  /** Whether they were a child at the incident or, if its date is not known, on another day. */
  public Optional<Boolean> wasChild(LocalDate otherwise) {
    return member.isChildOn(facts.dayOf(Meaning.INCIDENT_DATE).orElse(otherwise));
  }

  private String ageGroup(LocalDate today) {
    return wasChild(today).map(child -> child ? "children" : "adults").orElse("people");
  }

  /** Returns "About A and B." for a step that concerns particular subjects. */
  public static Optional<String> about(StepStatus step, CaseView view) {
    return concerning(step, view.family()).map(whom -> "About " + whom + ".");
  }

  /** Returns text such as " about the death of A", to follow the name of the notice in an entry. */
  public static String aboutNotice(long sequence, Assessment assessment, Family family) {
    return assessment
        .steps()
        .filter(step -> step.step() instanceof Step.Obligation duty && !duty.recipients().isEmpty())
        .flatMap(StepStatus::occurrences)
        .filter(notice -> notice.sequence().equals(Optional.of(sequence)))
        .flatMap(notice -> aboutNotice(notice, family).stream())
        .findFirst()
        .orElse("");
  }

  public static Optional<String> aboutNotice(StepStatus notice, Family family) {
    return concerning(notice, family).map(" about "::concat);
  }

  /** A notice that was given stays, even if the death or the subject is withdrawn. */
  private static Optional<String> concerning(StepStatus step, Family family) {
    List<String> names = new ArrayList<>();
    List<String> deaths = new ArrayList<>();
    for (FamilyMember person :
        Stream.concat(family.subjects().stream(), family.nonSubjects().stream()).toList()) {
      String name = family.distinctName(person);
      if (step.schedule().deaths().containsKey(person.id())) {
        deaths.add(
            "the death of "
                + name
                + (step.isDone() && !person.hasDied() ? " (recorded by mistake)" : ""));
      } else if (step.subjects().contains(person.id())) {
        names.add(name);
      }
    }
    // The other way round, “the death of A and B” would say that both had died.
    names.addAll(deaths);
    return names.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(names));
  }

  /** Returns a fact's answer, for each subject if it is their own or differs between them. */
  public static String answerTo(Field fact, Family family, Facts facts) {
    List<SubjectView> subjects = all(family, facts);
    if (fact.meaning() == Meaning.SUBJECT_NAME) {
      return Sentence.and(subjects.stream().map(SubjectView::name).toList());
    }
    List<String> texts =
        subjects.stream()
            .map(subject -> fact.displayText(subject.worded().facts().of(fact.id())))
            .distinct()
            .toList();
    return texts.size() == 1
            && !facts.isAnsweredForEach(fact.id())
            && fact.meaning() != Meaning.SUBJECT_DEATH
        ? texts.get(0)
        : answersTo(fact, subjects);
  }

  /** Returns the same for a task. */
  public static Optional<String> about(Task task, CaseView view) {
    return view.assessment().step(task.review(), task.step()).flatMap(step -> about(step, view));
  }

  /** Returns the steps that are outstanding because of this person. */
  public List<StepStatus> duties(CaseView view) {
    return view.assessment()
        .steps()
        .filter(
            step -> step.state() == StepStatus.State.OPEN && step.subjects().contains(member.id()))
        .toList();
  }

  /** Returns a review's criteria as evaluated for this person; none if the reader sees none. */
  public List<ReviewStatus.TestReport> tests(ReviewStatus review) {
    return review.tests().isEmpty() ? List.of() : ReviewStatus.tests(review.type(), facts);
  }

  /** Returns the incident and, if they have died, their death. */
  public List<LifeEvent> events() {
    LifeEvent incident =
        new LifeEvent(
            facts.isYes(Meaning.SUBJECT_HARMED) ? "Harmed" : "Incident",
            new Incident(facts).date());
    return member.hasDied()
        ? List.of(incident, new LifeEvent("Died", member.diedOn()))
        : List.of(incident);
  }

  /** Returns text such as "Serious harm, 4 March 2026", if the harm is recorded. */
  public Optional<String> harm() {
    Incident incident = new Incident(facts);
    if (incident.wasDeath() || member.diedOn().isPresent()) {
      return Optional.of(dated("Death", member.diedOn()));
    }
    return incident.harm().map(harm -> dated(harm, incident.date()));
  }

  private static String dated(String harm, Optional<Value> date) {
    return harm + date.map(day -> ", " + day.displayText()).orElse("");
  }

  /**
   * Returns text such as "age 7" or "died aged 3 months". Empty if the date of death is not known.
   */
  public Optional<String> age(LocalDate today) {
    return member.hasDied()
        ? member.diedOn().flatMap(day -> member.ageOn(today)).map("died aged "::concat)
        : member.ageOn(today).map("age "::concat);
  }

  /** Returns text such as "born 2 May 2019", or "due" for an unborn baby. */
  public Optional<String> birth() {
    return member.birth();
  }

  /** Returns a copy whose facts are for display only, because a due date is in words. */
  public SubjectView worded() {
    return member
        .birthDate(Value::displayText)
        .filter(date -> member.isUnborn())
        .map(
            due ->
                new SubjectView(
                    member, facts.replacing(Meaning.SUBJECT_BIRTH, new Value.Text(due)), name))
        .orElse(this);
  }

  /** Returns their date of birth and harm, such as "Born 2 May 2019. Death, 4 March 2026". */
  public String summary() {
    String born = birth().map(Sentence::capitalise).orElse("Date of birth not known");
    return born + harm().map(". "::concat).orElse("");
  }
}
