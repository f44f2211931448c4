package org.candour.application.work.worklist;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.journal.ProgressProjector;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.progress.CaseProgress;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.progress.ReviewProgressRow;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * Loads the progress of cases as the caller may see it.
 *
 * <p>The business unit and the scrutineer read the projection. Anyone else gets only the reviews
 * that they read in full, derived from their own view of the case, so outstanding declarations and
 * blind steps apply. Cases whose projection is out of date are also read from their journals. Pass
 * no more than a page or so of cases.
 */
public record VisibleProgress(RequestContext request, AccessScope to) {

  /** Returns the reviews of each case, by case id, without their tasks. */
  Map<String, List<ReviewProgressRow>> reviewsOf(List<CaseRow> cases) {
    List<ReviewItem> items = repository().ofCases(request.partnership(), to, ids(cases));
    Map<String, List<ReviewProgressRow>> reviews = new HashMap<>();
    Set<String> readable = new HashSet<>();
    for (ReviewItem item : items) {
      readable.add(item.inCase().id());
      if (isReliable(item)) {
        reviews.computeIfAbsent(item.inCase().id(), id -> new ArrayList<>()).add(item.row());
      }
    }
    replay(
            cases.stream()
                .filter(
                    row ->
                        !reviews.containsKey(row.id())
                            && !row.kind().equals(JournalWriter.NO_REVIEW))
                .filter(row -> to.everyCase() || readable.contains(row.id()))
                .toList())
        .forEach((id, progress) -> reviews.put(id, progress.reviews()));
    return reviews;
  }

  /** A review that the caller may see, with its open tasks. */
  public record Review(CaseRow inCase, ReviewProgressRow row, List<Task> tasks) {}

  /** Returns those of the projected reviews that the caller may see, in the same order. */
  public List<Review> check(List<ReviewItem> items) {
    Map<String, CaseProgress> replayed =
        replay(
            items.stream()
                .filter(item -> !isReliable(item))
                .map(ReviewItem::inCase)
                .distinct()
                .toList());
    Map<String, List<Task>> tasks =
        request
            .tx()
            .repository(TaskRepository.class)
            .ofCases(
                request.partnership(),
                ids(items.stream().filter(this::isReliable).map(ReviewItem::inCase).toList()));
    List<Review> reviews = new ArrayList<>();
    for (ReviewItem item : items) {
      String caseId = item.inCase().id();
      String review = item.row().review();
      CaseProgress progress =
          replayed.getOrDefault(
              caseId,
              new CaseProgress(
                  isReliable(item) ? List.of(item.row()) : List.of(),
                  tasks.getOrDefault(caseId, List.of())));
      progress
          .review(review)
          .ifPresent(row -> reviews.add(new Review(item.inCase(), row, progress.tasksOf(review))));
    }
    return reviews;
  }

  private boolean isReliable(ReviewItem item) {
    return to.everyCase() && item.current();
  }

  private Map<String, CaseProgress> replay(List<CaseRow> cases) {
    Map<String, CaseProgress> progress = new HashMap<>();
    List<StoredCase> stored = request.data().cases().listed(cases);
    for (int i = 0; i < cases.size(); i++) {
      StoredCase listed = stored.get(i);
      progress.put(
          cases.get(i).id(),
          listed.view(request, CaseProgress.class, whole -> visibleIn(listed.caseFile(), whole)));
    }
    return progress;
  }

  private CaseProgress visibleIn(CaseFile caseFile, Assessment assessment) {
    CaseProgress nothing = new CaseProgress(List.of(), List.of());
    if (!Engine.checkAccess(caseFile, assessment, request.accessProfile()).open()) {
      return nothing;
    }
    VisibleCase visible =
        Engine.visibility(caseFile, assessment, request.accessProfile()).of(assessment);
    if (!visible.toDeclare().isEmpty()) {
      return nothing;
    }
    Set<String> hidden = new HashSet<>(visible.limited());
    visible.hiddenSteps().forEach(step -> hidden.add(step.review()));
    CaseProgress progress =
        new ProgressProjector(caseFile, visible.assessment())
            .project(
                VisibleTask.in(caseFile, assessment, visible, request.person()).stream()
                    .map(VisibleTask::task)
                    .toList());
    return new CaseProgress(
        progress.reviews().stream().filter(row -> !hidden.contains(row.review())).toList(),
        progress.tasks().stream().filter(task -> !hidden.contains(task.review())).toList());
  }

  private ProgressRepository repository() {
    return request.tx().repository(ProgressRepository.class);
  }

  private static List<String> ids(List<CaseRow> cases) {
    return cases.stream().map(CaseRow::id).distinct().toList();
  }
}
