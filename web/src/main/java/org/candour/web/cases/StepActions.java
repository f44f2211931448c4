package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/** Finds what the reader may do on a step, whether or not it is their task. */
public record StepActions(CaseView view, ReviewStatus review, StepStatus status) {

  /**
   * A link to one action.
   *
   * @param context the rest of its name, for screen readers
   */
  public record Action(String text, String context, String href) {}

  /**
   * Returns where the step itself is done, unless the reader could only record it for its owner.
   */
  Optional<String> url() {
    Optional<Task> task =
        view.tasks().stream()
            .filter(VisibleTask::own)
            .map(VisibleTask::task)
            .filter(
                own ->
                    own.review().equals(review.review()) && own.step().equals(status.step().id()))
            .filter(
                own ->
                    own.kind().isStep()
                        && own.kind() != Task.Kind.CHASE
                        && own.kind() != Task.Kind.PREPARE_REPORT)
            .findFirst();
    return task.map(new TaskLinks(view)::url)
        .or(
            () ->
                offers()
                    .filter(offer -> completes(offer) && !isForAnother(offer))
                    .findFirst()
                    .map(this::href));
  }

  /** Returns only the actions that change a due date, for a step that is never a task. */
  List<Action> extensions() {
    List<String> urls =
        offers().filter(offer -> offer.act() == Act.EXTEND).map(this::href).toList();
    return others().stream().filter(action -> urls.contains(action.href())).toList();
  }

  /** Returns every other action. */
  List<Action> others() {
    List<Action> actions = new ArrayList<>();
    String name = ": " + status.step().taskName();
    Optional<String> meeting = new TaskLinks(view).meetingUrl(review.review(), status);
    meeting
        .filter(page -> !status.isDone())
        .ifPresent(page -> actions.add(new Action("Open the meeting", name, page)));
    for (Offer offer : offers().toList()) {
      if (completes(offer) && isForAnother(offer)) {
        actions.add(new Action("Record it for them", name, href(offer)));
      } else {
        String label =
            meeting.isPresent()
                ? offer.label().replaceFirst("^Book a meeting", "Book another meeting")
                : offer.label();
        int end =
            label.contains(": ") && !completes(offer) && !status.isDone()
                ? label.indexOf(": ")
                : label.length();
        actions.add(new Action(label.substring(0, end), label.substring(end), href(offer)));
      }
    }
    Optional<String> main = url();
    return actions.stream().filter(action -> !main.equals(Optional.of(action.href()))).toList();
  }

  private Stream<Offer> offers() {
    return review.offers().stream()
        .filter(
            offer ->
                offer.step().equals(status.step().id()) && view.isTheirs(review.review(), offer))
        .filter(offer -> !isTooEarly(offer) && !isAtMeeting(offer))
        .distinct();
  }

  private boolean completes(Offer offer) {
    return !status.isDone()
        && Set.of(Act.DO, Act.DECIDE, Act.ENDORSE, Act.SETTLE_DISAGREEMENT).contains(offer.act());
  }

  private boolean isForAnother(Offer offer) {
    return view.isReportOnly(review.review(), offer)
        || (status.step().owner() instanceof Owner.ByAgency && view.caller().canActForOthers());
  }

  /**
   * While a step waits, only its meeting or its date can be planned, or a running clock extended.
   */
  private boolean isTooEarly(Offer offer) {
    boolean plans =
        (offer.act() == Act.PLAN_DAY || (offer.act() == Act.PLAN_MEETING && offer.open()))
            && isNearlyOpen();
    boolean extendsClock =
        offer.act() == Act.EXTEND
            && status.due().stream().anyMatch(due -> due.isOpen() && due.dueBefore().isPresent());
    return status.state() == StepStatus.State.WAITS && !plans && !extendsClock;
  }

  /** Whether a date is already planned, or a prerequisite has started. */
  private boolean isNearlyOpen() {
    return status.planned().isPresent()
        || status
            .step()
            .guard()
            .prerequisites()
            .flatMap(first -> review.step(first.step()).stream())
            .anyMatch(first -> first.state() != StepStatus.State.WAITS);
  }

  /**
   * Unless the policy says otherwise, a body decides at its meeting, but its members can still
   * agree individually to settle a disagreement.
   */
  private boolean isAtMeeting(Offer offer) {
    return !status.asksMembers()
        && (offer.act() == Act.DECIDE
            || (offer.act() == Act.SETTLE_DISAGREEMENT && view.caller().canManageMeetings()))
        && status
            .takenBy(view.assessment().facts())
            .filter(Owner.OfBody.class::isInstance)
            .isPresent();
  }

  private String href(Offer offer) {
    TaskLinks links = new TaskLinks(view);
    boolean answers =
        offer.act() == Act.DO
            && !view.caller().canActForOthers()
            && !review.type().isOfCase()
            && status.step().owner() instanceof Owner.ByAgency;
    String act = answers ? "return" : offer.act().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return links
        .requestUrl(review.review(), status)
        .filter(url -> offer.act() == Act.DO)
        .orElseGet(() -> links.form(review.review(), offer.step(), act));
  }
}
