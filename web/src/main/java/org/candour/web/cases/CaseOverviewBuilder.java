package org.candour.web.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** Builds the case overview: what the user needs first, with links to the rest. */
record CaseOverviewBuilder(CaseView view, CasePageFactory pages, CaseHeader head) {
  private static final int MAX_TASKS = 5;
  private static final int MAX_OVERDUE_NAMED = 3;

  /** The number of recent entries shown. */
  private static final int LATEST = 6;

  CaseOverviewBuilder(CaseView view) {
    this(view, new CasePageFactory(view), CaseHeader.of(view, ""));
  }

  CasePage page(boolean chainHolds) {
    List<ToDo> todo = todo();
    List<HistoryItem> latest = pages.events().stream().limit(LATEST).toList();
    return new CasePage(
        head,
        overdue(),
        NextDue.clock(view, head.base(), now()),
        NextDue.ofOthers(view, head.base(), now()),
        todo.stream().limit(MAX_TASKS).toList(),
        todo.isEmpty()
            ? noTasksMessage()
            : todo.size() > MAX_TASKS ? "All " + todo.size() + " things that you can do" : "",
        view.assessment().all().stream().flatMap(this::awaitedAgencies).toList(),
        MeetingLine.of(view).nextMeeting(now()),
        latest,
        notices(),
        reviews(),
        otherLinks(),
        chainHolds
            ? "The record is whole: each of its "
                + (view.unseen().isEmpty() && view.limited().isEmpty()
                    ? view.history().size() + " "
                    : "")
                + "entries follows from the one before."
            : "The record does not verify. Tell the people who run the service at once.");
  }

  /** Returns the URL for doing a step, or of its status if the user cannot do it. */
  String taskUrl(String review, String step) {
    boolean itself = review.equals("case");
    String id = itself ? ReviewType.OF_CASE : review;
    return view.assessment()
        .review(id)
        .flatMap(
            reviewStatus ->
                new ToDoListBuilder(reviewStatus, view, CaseHeader.stepsUrl(head.base(), id), now())
                    .at(step))
        .orElse(
            head.base()
                + "/steps"
                + view.assessment()
                    .review(id)
                    .map(reviewStatus -> itself ? "#the-case" : "#review-" + reviewStatus.review())
                    .orElse(""));
  }

  private Instant now() {
    return view.assessment().about();
  }

  private String noTasksMessage() {
    return view.assessment().all().stream()
            .flatMap(review -> review.steps().stream())
            .allMatch(StepStatus::isDone)
        ? "All steps are finished."
        : "There is nothing for you to do at present.";
  }

  /**
   * Summarises the overdue tasks of others. The user's own are marked as overdue in their task
   * list.
   */
  private String overdue() {
    List<String> late =
        view.assessment().open().stream()
            .filter(d -> d.state() == StepDeadline.State.OVERDUE && !d.target())
            .filter(d -> NextDue.of(d, view, head.base(), now()).href().isEmpty())
            .map(StepDeadline::stepName)
            .distinct()
            .toList();
    int others = late.size() - MAX_OVERDUE_NAMED;
    return late.isEmpty()
        ? ""
        : (late.size() == 1 ? "1 thing is overdue: " : late.size() + " things are overdue: ")
            + String.join("; ", late.subList(0, Math.min(MAX_OVERDUE_NAMED, late.size())))
            + (others > 0 ? "; and " + others + " more." : ".");
  }

  /** Returns the user's required tasks, soonest first. Optional ones appear on the steps page. */
  List<ToDo> todo() {
    return view.assessment().all().stream()
        .flatMap(
            review ->
                new ToDoListBuilder(
                        review, view, CaseHeader.stepsUrl(head.base(), review.review()), now())
                    .required())
        .sorted(Comparator.comparing(ToDoListBuilder.RequiredTask::dueBefore))
        .map(ToDoListBuilder.RequiredTask::todo)
        .distinct()
        .toList();
  }

  private Stream<CasePage.AwaitedAgencies> awaitedAgencies(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> step.state() == State.OPEN && step.step().owner() instanceof Owner.ByAgency)
        .map(step -> awaitedAgencies(step, review.review()))
        .filter(awaitedAgencies -> !awaitedAgencies.agencies().isEmpty())
        .distinct();
  }

  /**
   * Lists the agencies that have not answered. If none is involved yet, links the business unit to
   * the page for asking them.
   */
  private CasePage.AwaitedAgencies awaitedAgencies(StepStatus step, String review) {
    boolean involved = step.step().owner() instanceof Owner.EachInvolvedAgency;
    boolean asks = involved && step.agencies().isEmpty() && view.caller().runs();
    return new CasePage.AwaitedAgencies(
        asks ? "Ask the agencies" : step.step().name(),
        asks
            ? List.of("None has been asked yet")
            : AgencyAnswers.waiting(step, view.framework()).toList(),
        involved
            ? head.base() + Urls.of("reviews", review, "agencies")
            : head.base() + "/steps#review-" + review);
  }

  /** Returns links to the things other than deadlines that need attention. */
  private List<Link> notices() {
    StepsPage steps = pages.steps();
    List<Link> notices = new ArrayList<>();
    steps
        .recorded()
        .forEach(
            recorded ->
                notices.add(
                    Link.to("Say whether this is right: " + recorded.what(), recorded.href())));
    addCountNotice(
        notices,
        steps.findings().size(),
        "thing is",
        "things are",
        " to be looked at again",
        "#again");
    addCountNotice(
        notices, steps.nobody().size(), "thing has", "things have", " nobody to do it", "#nobody");
    addCountNotice(
        notices,
        steps.unseen().size(),
        "thing is",
        "things are",
        " not shown to you yet",
        "#unseen");
    int asked = view.keeping().waiting();
    if (asked > 0) {
      notices.add(
          Link.to(
              asked == 1 ? "1 person asks to open it" : asked + " people ask to open it",
              head.base() + "/access"));
    }
    return notices;
  }

  private void addCountNotice(
      List<Link> notices, int count, String singular, String several, String what, String at) {
    if (count > 0) {
      notices.add(
          Link.to(
              (count == 1 ? "1 " + singular : count + " " + several) + what,
              head.base() + "/steps" + at));
    }
  }

  /** Returns each review's progress, with a link to its steps. */
  private List<CasePage.Review> reviews() {
    return Stream.concat(
            view.assessment().reviews().stream(),
            view.assessment().itself().stream()
                .filter(
                    review ->
                        ReviewPanel.of(review, view, head.base(), now()).hasApplicableSteps()))
        .map(this::review)
        .toList();
  }

  private CasePage.Review review(ReviewStatus review) {
    boolean itself = review.type().isOfCase();
    String id = itself ? "case" : review.review();
    String anchor = itself ? "the-case" : "review-" + id;
    return new CasePage.Review(
        id,
        anchor,
        itself ? "Duties of the case itself" : review.type().name(),
        head.base() + "/steps#" + anchor,
        Sentence.capitalise(
            Sentence.and(
                Stream.of(
                        count(review, State.OPEN, "open"),
                        count(review, State.WAITS, "waiting"),
                        count(review, State.MET, "done"))
                    .flatMap(Optional::stream)
                    .toList())));
  }

  private static Optional<String> count(ReviewStatus review, State state, String word) {
    long count = review.steps().stream().map(StepStatus::state).filter(state::equals).count();
    return count == 0 ? Optional.empty() : Optional.of(count + " " + word);
  }

  private List<Link> otherLinks() {
    List<Link> more = new ArrayList<>();
    add(more, "What is known of the case", "/known", true);
    add(more, "Papers and packs", "/papers", true);
    add(more, "Meetings", "/meetings", !view.meetings().isEmpty());
    add(more, "Your notes and tasks", "/notes", true);
    add(more, "Letters to finish in Word", "/letters", !view.assessment().reviews().isEmpty());
    add(more, "See who may open this case, and why", "/access", view.keeping().keeps());
    add(more, "Declare a conflict of interest", "/conflict", true);
    add(
        more,
        "Open another review in this case",
        "/reviews/open",
        view.assessment().mistake().isEmpty());
    add(more, "Retention period and legal holds", "/retention", view.caller().runs());
    add(more, "Erase stored data", "/erasure", view.caller().runs());
    if (!head.setAside().isEmpty()) {
      more.add(Link.to("Close this case, because it was opened by mistake", head.setAside()));
    }
    return more;
  }

  private void add(List<Link> more, String text, String path, boolean visible) {
    if (visible) {
      more.add(Link.to(text, head.base() + path));
    }
  }
}
