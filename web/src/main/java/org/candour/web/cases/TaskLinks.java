package org.candour.web.cases;

import java.time.Instant;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.tasks.AmendmentTask;
import org.candour.engine.tasks.FactCheckTasks;
import org.candour.engine.tasks.MissingFacts;
import org.candour.engine.tasks.PackTask;
import org.candour.engine.tasks.PlanTasks;
import org.candour.engine.tasks.ProtectionTask;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.ReviewerTask;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.common.Urls;

/** Finds the page where a task is done. */
public record TaskLinks(CaseView view) {

  /** Returns the page for a row of the reader's task list. */
  public String url(CaseTaskList.Row row) {
    String listed = Urls.inPartnership(view.caller()) + row.listed().path();
    return row.task()
        .filter(task -> row.listed().kind() == ListedTask.Kind.WORK)
        .map(this::url)
        .orElse(listed);
  }

  /** Returns the page for the reader's task at a step, or the step's status if they have none. */
  public String url(String review, String step) {
    boolean ofCase = review.equals("case");
    String id = ofCase ? ReviewType.OF_CASE : review;
    Instant now = view.assessment().about();
    return view.tasks().stream()
        .filter(VisibleTask::own)
        .map(VisibleTask::task)
        .filter(task -> task.review().equals(id) && task.step().equals(step) && !task.isAhead(now))
        .min(Task.mostUrgent(now))
        .map(this::url)
        .orElse(
            CaseHeader.url(view)
                + "/steps"
                + (ofCase ? "#the-case" : "#review-" + Urls.encode(review)));
  }

  public String url(Task task) {
    String base = CaseHeader.url(view);
    return switch (task.kind()) {
      case RECHECK -> base + recheckPath(task);
      case CONFIRM_DETAILS -> base + detailsPath(task);
      case PREPARE_REPORT, SIGN_OFF_REPORT, CHANGE_REPORT -> ReviewUrls.report(base, task.review());
      case WRITE_SECTION -> sectionUrl(task);
      case ANSWER_QUESTION ->
          ReturnUrls.question(view, QuestionTasks.questionOf(task).orElseThrow());
      case ANSWER_REQUEST -> base + "/reviewer";
      case ANSWER_CHALLENGE -> base + "#challenge";
      case REVIEW_DELAY -> DelayCard.url(view, task.review());
      case CHECK_PAUSE -> ContactPauseWarning.url(view);
      case RELEASE -> ReviewUrls.publication(base, task.review(), task.step());
      case SEND_FACT_CHECK, CHECK_FACTS ->
          ReviewUrls.document(base, task.review(), FactCheckTasks.documentOf(task));
      case COMMENT, ANSWER_COMMENTS -> ReviewUrls.document(base, task.review(), task.step());
      case CHASE -> ReturnUrls.tab(view);
      case RETURN, REPLY -> form(task, task.review().equals(ReviewType.OF_CASE) ? "do" : "return");
      case BOOK, BOOK_AHEAD -> form(task, "plan-meeting");
      case SEND_PACK ->
          view.assessment()
              .step(task.review(), PackTask.decisionOf(task))
              .flatMap(decision -> meeting(task.review(), decision))
              .map(link -> MeetingUrls.pack(view, link))
              .orElse(base + "/meetings");
      case APPOINT_MEMBERS -> Urls.inPartnership(view.caller(), "people");
      case CHECK_DELIVERY -> form(task, "do");
      case DECIDE_AT_MEETING ->
          meetingUrl(task.review(), status(task)).orElseGet(() -> form(task, "plan-meeting"));
      case REQUEST_RETURNS ->
          requestUrl(task.review(), status(task)).orElseGet(() -> form(task, "do"));
      case DO, APPROVE, RECORD_REPLY -> stepUrl(base, task);
    };
  }

  private static String recheckPath(Task task) {
    return switch (task.step()) {
      case ProtectionTask.STEP -> "/access#protections";
      case ReviewerTask.STEP -> "/reviewer";
      case PlanTasks.RECOMMENDATIONS, PlanTasks.PROPOSALS -> "/actions";
      default ->
          PlanTasks.actionOf(task)
              .map(action -> Urls.of("actions", ActionView.number(action), "more-time"))
              .orElse("/steps#again");
    };
  }

  private String sectionUrl(Task task) {
    return Urls.inPartnership(view.caller(), "reports")
        + "?reference="
        + Urls.encode(view.reference())
        + "&section="
        + Urls.encode(task.step());
  }

  private String stepUrl(String base, Task task) {
    if (!task.rank().queued() && view.noticesWith(task.review(), task.step()).size() > 1) {
      return form(task, "notices");
    }
    StepStatus status = status(task);
    Optional<ReviewDocument> toAmend =
        new PublicationChecklist(
                view.assessment().review(task.review()).orElseThrow(),
                status,
                LondonTime.dayOf(view.assessment().about()))
            .reportToAmend(view.history())
            .or(() -> AmendmentTask.reportOf(task, view.assessment(), view.history()));
    if (toAmend.isPresent()) {
      return ReviewUrls.document(base, task.review(), toAmend.get().id());
    }
    if (status.step().opens().isPresent()) {
      return base + Urls.of("reviews", "open", status.step().opens().get());
    }
    if (status.doneOutside()
        && status.step() instanceof Step.Obligation duty
        && duty.appoints().isPresent()) {
      return base + "/reviewer";
    }
    return status.step().items().isFor(StepItems.ForEach.PROMISE)
        ? base + "/contacts"
        : form(task, act(status));
  }

  private String detailsPath(Task task) {
    return MissingFacts.of(status(task).step(), view.assessment().facts())
        .flatMap(MissingFacts::subject)
        .map(subject -> Urls.of("family", "members", subject, "subject"))
        .orElse("/facts");
  }

  private StepStatus status(Task task) {
    return view.assessment().step(task.review(), task.step()).orElseThrow();
  }

  private String form(Task task, String act) {
    return form(task.review(), task.step(), act);
  }

  String form(String review, String step, String act) {
    return CaseHeader.stepsUrl(CaseHeader.url(view), review) + Urls.of(step, act);
  }

  private static String act(StepStatus status) {
    if (status.state() == StepStatus.State.WITH_LADDER || status.escalation().isPresent()) {
      return "settle-disagreement";
    }
    if (status.step() instanceof Step.Obligation) {
      return "do";
    }
    return status.step() instanceof Step.Decision ? "decide" : "endorse";
  }

  /** The business unit completes a step that requests returns by sending the request. */
  Optional<String> requestUrl(String review, StepStatus status) {
    Optional<String> returns =
        status.step() instanceof Step.Obligation duty ? duty.requests() : Optional.empty();
    boolean unasked =
        status.step().owner() instanceof Owner.EachInvolvedAgency && status.agencies().isEmpty();
    return (unasked ? Optional.of(status.step().id()) : returns)
        .filter(step -> status.state() == StepStatus.State.OPEN && view.caller().canManageCases())
        .map(step -> ReturnUrls.request(view, review, step));
  }

  /** Returns the page of the agenda item at which a body has yet to take a step. */
  Optional<String> meetingUrl(String review, StepStatus status) {
    return meeting(review, status).map(link -> MeetingUrls.item(view, link));
  }

  private Optional<CaseView.MeetingLink> meeting(String review, StepStatus status) {
    Optional<String> body =
        status
            .takenBy(view.assessment().facts())
            .filter(Owner.OfBody.class::isInstance)
            .map(owner -> ((Owner.OfBody) owner).body());
    return view.meetings().stream()
        .filter(
            meeting -> meeting.review().equals(review) && meeting.step().equals(status.step().id()))
        .filter(meeting -> !meeting.concluded() && body.equals(Optional.of(meeting.body())))
        .max(CaseView.MeetingLink.BY_BOOKING);
  }
}
