package org.candour.application.common.store;

import java.util.List;
import java.util.Optional;
import org.candour.engine.tasks.Task;

/** The projected reviews and open tasks of one case. */
public record CaseProgress(List<ReviewProgressRow> reviews, List<Task> tasks) {
  public CaseProgress {
    reviews = List.copyOf(reviews);
    tasks = List.copyOf(tasks);
  }

  public Optional<ReviewProgressRow> review(String id) {
    return reviews.stream().filter(row -> row.review().equals(id)).findFirst();
  }

  /** Returns the tasks of a review, with those of the case itself. */
  public List<Task> tasksOf(String review) {
    return tasks.stream().filter(task -> task.concerns(review)).toList();
  }
}
