package org.candour.application.cases.family;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;

/**
 * One subject of a case, as far as the reader may see them.
 *
 * @param facts the case's facts as they are for this person
 */
public record SubjectView(FamilyMember member, Facts facts) {
  /** Returns every subject, the first one first. */
  public static List<SubjectView> all(CaseView view) {
    return all(view.family(), view.assessment().facts());
  }

  public static List<SubjectView> all(Family family, Facts facts) {
    Map<String, Facts> bySubject = facts.bySubject();
    return family.subjects().stream()
        .map(member -> new SubjectView(member, bySubject.getOrDefault(member.id(), Facts.none())))
        .toList();
  }

  /** Returns "About A and B." for a step that concerns particular subjects. */
  public static Optional<String> about(StepStatus step, CaseView view) {
    List<String> names =
        step.subjects().stream()
            .flatMap(id -> view.family().member(id).stream())
            .map(FamilyMember::displayName)
            .toList();
    return names.isEmpty() ? Optional.empty() : Optional.of("About " + Sentence.and(names) + ".");
  }

  /** Returns the steps that are outstanding because of this person. */
  public List<StepStatus> duties(CaseView view) {
    return view.assessment().all().stream()
        .flatMap(review -> review.steps().stream())
        .filter(
            step -> step.state() == StepStatus.State.OPEN && step.subjects().contains(member.id()))
        .toList();
  }

  /** Returns a review's criteria as they stand for this person; none if the reader sees none. */
  public List<ReviewStatus.TestReport> tests(ReviewStatus review) {
    return review.tests().isEmpty() ? List.of() : ReviewStatus.tests(review.type(), facts);
  }

  public String name() {
    return member.displayName();
  }

  /** Returns text such as "Serious harm, 4 March 2026", if the harm is recorded. */
  public Optional<String> harm() {
    Incident incident = new Incident(facts);
    Optional<String> day =
        member.diedOn().map(Value::displayText).or(() -> incident.date().map(LondonTime::format));
    return incident.harm().map(harm -> harm + day.map(", "::concat).orElse(""));
  }

  /** Returns their date of birth and harm, such as "Born 2 May 2019. Death, 4 March 2026". */
  public String summary() {
    String born =
        member
            .born()
            .map(day -> (member.isUnborn() ? "Due " : "Born ") + day.displayText())
            .orElse("Date of birth not known");
    return born + harm().map(". "::concat).orElse("");
  }
}
