package org.candour.web.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.JointTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.common.form.FormData;

/** The other reviews of a case for which a step's form can do the same work, as checkboxes. */
public record JointReviews(CaseView view, String review, String step) {
  public static final String FIELD = "also";

  public List<ReviewStatus> all() {
    if (view.assessment().reviews().size() < 2) {
      return List.of();
    }
    List<Task> tasks = view.tasks().stream().map(VisibleTask::task).toList();
    return tasks.stream()
        .filter(task -> task.review().equals(review) && task.step().equals(step))
        .flatMap(task -> new JointTasks(view.assessment()).with(task, tasks).stream())
        .map(Task::review)
        .distinct()
        .filter(view::reads)
        .flatMap(id -> view.assessment().review(id).stream())
        .toList();
  }

  public List<Option> options() {
    return all().stream().map(other -> new Option(other.review(), label(other))).toList();
  }

  /**
   * Names anyone whom only the other review's notice tells, because the page does not list them.
   */
  private String label(ReviewStatus other) {
    List<Owner> told = recipients(view.assessment().review(review).orElseThrow());
    List<String> more =
        recipients(other).stream()
            .filter(party -> !told.contains(party))
            .map(Owner::displayText)
            .toList();
    return ReviewName.of(other)
        + (more.isEmpty() ? "" : ", which also tells " + Sentence.and(more));
  }

  private List<Owner> recipients(ReviewStatus of) {
    return of.type().step(step).orElseThrow() instanceof Step.Obligation duty
        ? duty.recipients()
        : List.of();
  }

  /** Returns the data with every review ticked. */
  public FormData tickAll(FormData data) {
    List<String> ids = all().stream().map(ReviewStatus::review).toList();
    return ids.isEmpty() ? data : data.with(FIELD, ids);
  }

  /** Returns this review's id, then those of the ticked reviews that still need the work. */
  public List<String> selected(List<String> ticked) {
    return Stream.concat(
            Stream.of(review), all().stream().map(ReviewStatus::review).filter(ticked::contains))
        .toList();
  }
}
