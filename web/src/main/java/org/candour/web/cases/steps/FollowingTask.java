package org.candour.web.cases.steps;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.messaging.mail.NoticeMessage;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.documents.UploadForm;

/**
 * A short task of the same user that waits only for the step on a form, and so can be done on that
 * form too. It is a notice that email completes, or a duty whose deadline is already running.
 */
public record FollowingTask(CaseView view, ReviewStatus review, Step.Obligation duty) {
  private static final String FIELD = "then";

  /**
   * View model of its part of the form.
   *
   * @param hint what ticking it does
   */
  public record View(
      String step, String name, String hint, List<Question> questions, List<UploadForm> uploads) {}

  /** Returns those that follow a step. Notices come last, because an email cannot be taken back. */
  static List<FollowingTask> after(CaseView view, StepForm.Target target, boolean sendsEmail) {
    Optional<ReviewStatus> found = view.assessment().review(target.review());
    Optional<Step> first = view.assessment().stepDefinition(target.review(), target.step());
    if (found.isEmpty()
        || first.isEmpty()
        || !(target.is(Offer.Act.DO) || target.is(Offer.Act.DECIDE))
        || first.get().owner() instanceof Owner.ByAgency
        || (first.get() instanceof Step.Obligation duty && !duty.recipients().isEmpty())) {
      return List.of();
    }
    return found.get().steps().stream()
        .filter(status -> waitsOnlyFor(status, first.get()) && isShort(status, first.get()))
        .map(status -> new FollowingTask(view, found.get(), (Step.Obligation) status.step()))
        .filter(
            task ->
                task.isOwn() && (task.isNotice() ? sendsEmail && task.isEmailed() : task.isDue()))
        .sorted(Comparator.comparing(FollowingTask::isNotice))
        .toList();
  }

  private static boolean waitsOnlyFor(StepStatus status, Step first) {
    return status.state() == StepStatus.State.WAITS
        && status.waitsFor().size() == 1
        && status.step().owner().equals(first.owner())
        && status.step().guard().prerequisites().anyMatch(after -> after.step().equals(first.id()));
  }

  /** It has no page or compulsory question of its own, and shares no field with the first step. */
  private static boolean isShort(StepStatus status, Step first) {
    Set<String> taken =
        first.questions().stream().map(asked -> asked.field().id()).collect(Collectors.toSet());
    return status.step() instanceof Step.Obligation duty
        && duty.answers().isEmpty()
        && duty.completion().isByHand()
        && duty.items().equals(StepItems.NONE)
        && duty.askedQuestions().stream()
            .noneMatch(asked -> asked.rule().isPresent() || taken.contains(asked.field().id()));
  }

  private boolean isOwn() {
    return review.type().report().filter(report -> report.sentAt().contains(duty.id())).isEmpty()
        && review.offers().stream()
            .filter(offer -> offer.step().equals(duty.id()) && offer.act() == Offer.Act.DO)
            .anyMatch(
                offer ->
                    view.isTheirs(review.review(), offer)
                        && !view.isReportOnly(review.review(), offer));
  }

  boolean isNotice() {
    return !duty.recipients().isEmpty();
  }

  /** What agencies and the referrer are told depends on the outcome, so it cannot be shown yet. */
  private boolean isEmailed() {
    return duty.askedQuestions().isEmpty()
        && duty.recipients().stream()
            .noneMatch(
                to ->
                    to instanceof Owner.Outside
                        || to instanceof Owner.ByAgency
                        || to instanceof Owner.WhoeverReferred);
  }

  private boolean isDue() {
    return review.step(duty.id()).orElseThrow().due().stream()
        .anyMatch(due -> due.dueBefore().isPresent());
  }

  /** Whether the first step's outcome has made it a task. */
  boolean isOpenIn(CaseView now) {
    return now.assessment()
        .review(review.review())
        .flatMap(status -> status.step(duty.id()))
        .filter(status -> status.state() == StepStatus.State.OPEN)
        .isPresent();
  }

  /** An answer or a file counts as a tick, so that neither is lost. */
  boolean isChosen(FormData data, Map<String, UploadedFormFile> files) {
    return data.all(FIELD).contains(duty.id())
        || duty.askedQuestions().stream()
            .anyMatch(asked -> !data.text(FormAnswers.ANSWER + asked.field().id()).isEmpty())
        || form(data).documents(List.of()).uploads().stream()
            .anyMatch(upload -> files.containsKey(upload.field()));
  }

  /** Returns what its own form would have sent now, whenever the first step happened. */
  FormData ownData(FormData sent, CaseView now) {
    FormData own = sent.with("seen", now.tag());
    own.fields()
        .keySet()
        .removeIf(name -> !name.startsWith(FormAnswers.ANSWER) && !name.equals("seen"));
    return own;
  }

  View toView(FormData data, List<FieldError> errors) {
    StepForm form = form(data);
    StepDocuments documents = form.documents(errors);
    return new View(
        duty.id(),
        duty.taskName(),
        isNotice()
            ? "We email "
                + Sentence.and(duty.recipients().stream().map(Owner::displayText).toList())
                + ": “"
                + new NoticeMessage(review, duty).text()
                + "”"
            : "",
        duty.askedQuestions().stream()
            .filter(asked -> !documents.attaches(asked))
            .map(asked -> Question.of(asked, data, errors))
            .toList(),
        documents.uploads());
  }

  private StepForm form(FormData data) {
    return StepForm.of(view, new StepForm.Target(review.review(), duty.id(), "do"), data)
        .orElseThrow();
  }
}
