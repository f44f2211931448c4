package org.candour.application.common.store.progress;

import java.util.List;
import java.util.Optional;

/** The projected reviews and open tasks of one case. */
public record CaseProgress(List<ReviewProgressRow> reviews, List<OpenTaskRow> tasks) {
  public CaseProgress {
    reviews = List.copyOf(reviews);
    tasks = List.copyOf(tasks);
  }

  public Optional<ReviewProgressRow> review(String id) {
    return reviews.stream().filter(row -> row.review().equals(id)).findFirst();
  }

  public List<OpenTaskRow> tasksOf(String review) {
    return tasks.stream().filter(task -> task.review().equals(review)).toList();
  }
}
