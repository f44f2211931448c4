package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;

/**
 * The learning of a case or matter, for a person who reads at least one of its reviews in full.
 *
 * @param links the survey links that the last command was asked to hand over
 */
public record CaseLearning(
    CaseView caseView, Themes themes, List<OfReview> reviews, List<SurveyLinkIssuer.Issued> links) {
  /** The learning of one review. */
  public record OfReview(
      ReviewStatus review,
      boolean canRecord,
      List<Entry> entries,
      List<SharedLearning> shared,
      Optional<CourseView> course) {
    public String id() {
      return review.review();
    }
  }

  /**
   * A finding or recommendation, with those before it.
   *
   * @param finding its record in the journal; empty for a recommendation
   */
  public record Entry(
      LearningItem item, Optional<ReviewFinding> finding, EarlierLearning earlier) {}

  /**
   * A review or matter that is a training course.
   *
   * @param findings the findings that it teaches, as far as the reader may see them
   * @param otherFindings how many more are linked
   */
  public record CourseView(
      List<LearningItem> findings,
      int otherFindings,
      List<Course.Participant> participants,
      List<SurveyResults> surveys) {}

  public Optional<OfReview> review(String id) {
    return reviews.stream().filter(review -> review.id().equals(id)).findFirst();
  }

  /** Whether this reader has any learning to see in a case. */
  public static boolean isAvailable(CaseView view) {
    return view.toDeclare().isEmpty()
        && view.assessment().reviews().stream().anyMatch(review -> view.reads(review.review()));
  }

  /** Whether this reader has a finding, bulletin, event or course to see, or may add one. */
  public static boolean hasContent(CaseView view) {
    if (!isAvailable(view)) {
      return false;
    }
    if (view.assessment().reviews().stream()
        .anyMatch(review -> canRecord(view, review) || Course.isCourse(review.type()))) {
      return true;
    }
    LearningJournal journal = new LearningJournal(view.history());
    return !journal.findings().isEmpty()
        || !journal.bulletins().isEmpty()
        || !journal.meetings().isEmpty();
  }

  /** Whether the reader may add to a review's learning. The engine has the last word. */
  private static boolean canRecord(CaseView view, ReviewStatus review) {
    Caller caller = view.caller();
    return !caller.closed()
        && view.erased().isEmpty()
        && view.assessment().mistake().isEmpty()
        && (caller.inBusinessUnit()
            || !caller.scrutineer()
            || (review.type().isMatter()
                && review.type().steps().stream()
                    .anyMatch(
                        step ->
                            step.owner() instanceof Owner.HolderOf holder
                                && caller.framework().scrutinyPosts().contains(holder.post()))));
  }

  static Optional<CaseLearning> of(
      RequestContext request,
      RequestContext.OpenedCase opened,
      List<SurveyLinkIssuer.Issued> links) {
    CaseView view = CaseService.currentView(request, opened);
    if (!isAvailable(view)) {
      return Optional.empty();
    }
    LearningSearch search = new LearningSearch(request);
    LearningJournal journal = new LearningJournal(view.history());
    List<LearningItem> items =
        new LearningItemReader(request).of(opened.row(), view.assessment(), view.history());
    List<SharedLearning> shared = new SharedLearningReader(request).of(opened.row());
    List<OfReview> reviews = new ArrayList<>();
    for (ReviewStatus review : view.assessment().reviews()) {
      String id = review.review();
      if (view.reads(id)) {
        reviews.add(
            new OfReview(
                review,
                canRecord(view, review),
                items.stream()
                    .filter(item -> item.isFrom(view.id(), id))
                    .map(
                        item ->
                            new Entry(
                                item,
                                journal.finding(item.id()),
                                search.earlier(
                                    item.text(), item.themes(), item.day(), view.id(), id)))
                    .toList(),
                shared.stream()
                    .filter(item -> item.review().equals(id) && item.reference().isPresent())
                    .toList(),
                Course.isCourse(review.type())
                    ? Optional.of(course(request, view, review, journal.course(id), search))
                    : Optional.empty()));
      }
    }
    return Optional.of(new CaseLearning(view, search.themes(), reviews, links));
  }

  private static CourseView course(
      RequestContext request,
      CaseView view,
      ReviewStatus review,
      Course course,
      LearningSearch search) {
    List<LearningItem> findings =
        course.findings().isEmpty()
            ? List.of()
            : search.items().stream()
                .filter(item -> course.findings().contains(item.id()))
                .toList();
    return new CourseView(
        search.show(findings, "").stream().map(EarlierLearning.Match::item).toList(),
        course.findings().size() - findings.size(),
        course.participants(),
        review.steps().stream()
            .filter(step -> step.step().items().survey().isPresent())
            .map(step -> SurveyResults.of(request, view.id(), course, step))
            .toList());
  }

  /** Whether the reader decides if a finding is shared with the whole partnership. */
  public boolean canShareFindings() {
    return caseView.caller().canManageCases();
  }

  public boolean canRemoveComments() {
    return canRemoveComments(caseView.caller());
  }

  static boolean canRemoveComments(Caller caller) {
    return caller.canManageCases();
  }
}
