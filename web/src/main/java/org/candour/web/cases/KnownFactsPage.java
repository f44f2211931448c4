package org.candour.web.cases;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.progress.ReviewName;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of a case's known facts and the results of its reviews' tests.
 *
 * @param subjects each subject; none if there is only one
 * @param change the URL for updating the facts; empty if they cannot be changed
 */
public record KnownFactsPage(
    CaseHeader head,
    List<AnswerLine> facts,
    List<String> warnings,
    String change,
    List<Tested> reviews,
    List<Subject> subjects) {
  /**
   * One of several subjects.
   *
   * @param facts their own facts
   * @param duties the outstanding tasks that are about them
   * @param change the URL for changing their facts; empty if there is none
   */
  public record Subject(
      String id,
      String name,
      String summary,
      List<AnswerLine> facts,
      List<String> duties,
      String change,
      List<Tested> reviews) {}

  /** The test results of one review. */
  public record Tested(String type, List<TestView> tests) {}

  public static KnownFactsPage of(CaseView view) {
    CaseHeader head = CaseHeader.of(view, "/known");
    // The recorded facts, in the framework's order.
    List<Field> fields =
        view.framework().facts().values().stream()
            .filter(field -> view.assessment().facts().recordedValue(field.id()).isPresent())
            .filter(field -> !isPersonal(field, view))
            .toList();
    List<SubjectView> subjects = SubjectView.all(view);
    // A further subject keeps their own section after the first has been erased.
    boolean several = view.assessment().facts().hasSeveralSubjects();
    return new KnownFactsPage(
        head,
        AnswerLine.of(fields, view.assessment().facts().values()),
        NhsNumber.warnings(view.assessment().facts()),
        view.assessment().closure().isEmpty() && !view.isLimited() ? head.base() + "/facts" : "",
        several ? List.of() : tested(view, subjects.get(0)),
        several
            ? subjects.stream().map(subject -> subject(view, subject, head)).toList()
            : List.of());
  }

  /** Whether a fact is listed under each subject, because it is their own or they differ in it. */
  private static boolean isPersonal(Field fact, CaseView view) {
    Facts facts = view.assessment().facts();
    return facts.isAnsweredForEach(fact.id())
        || facts.bySubject().values().stream()
            .anyMatch(own -> !own.of(fact.id()).equals(facts.of(fact.id())));
  }

  private static Subject subject(CaseView view, SubjectView subject, CaseHeader head) {
    String member = subject.member().id();
    Facts own = subject.facts();
    List<Field> fields =
        view.framework().facts().values().stream()
            .filter(
                field -> isPersonal(field, view) && !(own.of(field.id()) instanceof Value.NotKnown))
            .filter(
                field ->
                    !field.meaning().namesSubject() && field.meaning() != Meaning.SUBJECT_BIRTH)
            .toList();
    boolean changes = FamilyPermissions.canChange(view);
    return new Subject(
        member,
        subject.name(),
        subject.summary(),
        AnswerLine.of(fields, own.values()),
        subject.duties(view).stream().map(duty -> duty.step().taskName()).toList(),
        changes ? head.base() + Urls.of("family", "members", member, "subject") : "",
        tested(view, subject));
  }

  private static List<Tested> tested(CaseView view, SubjectView subject) {
    return view.assessment().reviews().stream()
        .filter(review -> !review.tests().isEmpty())
        .map(
            review ->
                new Tested(
                    ReviewName.of(review),
                    subject.tests(review).stream().map(TestView::of).toList()))
        .toList();
  }
}
