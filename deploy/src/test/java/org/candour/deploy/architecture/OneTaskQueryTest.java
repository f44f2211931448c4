package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.store.DueDateRepository;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.engine.summary.CaseSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Refuses a list that reads tasks for itself, because it would come to disagree with the others.
 */
@DisplayName("One query reads tasks")
class OneTaskQueryTest {
  /** What the jobs and commands that keep the projections up to date call. */
  private static final Set<String> UPKEEP =
      Set.of("replace", "markCurrent", "markChecked", "uncheckedSince");

  @Test
  void only_the_query_reads_the_stored_tasks() {
    assertThat(callers(TaskRepository.class, method -> !UPKEEP.contains(method)))
        .containsExactlyInAnyOrder("TaskQuery", "OthersTasks", "PartnershipTasks");
  }

  @Test
  void only_the_query_reads_the_stored_deadlines() {
    assertThat(callers(DueDateRepository.class, method -> !UPKEEP.contains(method)))
        .as("DueDuty is the query's source of recurring deadlines")
        .containsExactlyInAnyOrder("TaskQuery", "PartnershipTasks", "DueDuty");
  }

  @Test
  void only_the_query_reads_the_tasks_of_a_summary() {
    assertThat(callers(CaseSummary.class, "tasks"::equals)).containsExactly("TaskOutlines");
    assertThat(callers(PastReviewSummariser.class, "deadlines"::equals))
        .as("FullReviews takes only the date that an imported review is working to")
        .containsExactlyInAnyOrder("TaskOutlines", "FullReviews");
  }

  @Test
  void reminders_have_no_repository_of_their_own() {
    assertThat(
            ProductClasses.ALL.stream()
                .filter(type -> type.getPackageName().endsWith("application.work.reminders"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .map(access -> access.getTargetOwner().getSimpleName())
                .filter(name -> name.endsWith("Repository"))
                .distinct())
        .as("who may open a case, what has been sent, and which partnerships need a run")
        .containsExactlyInAnyOrder(
            "CasePartyRepository", "OutboxRepository", "PendingWorkRepository");
  }

  /** Returns the other top-level classes that call such a method, or refer to it. */
  private static List<String> callers(Class<?> source, Predicate<String> method) {
    return ProductClasses.ALL.get(source).getAccessesToSelf().stream()
        .filter(access -> method.test(access.getName()))
        .map(JavaAccess::getOriginOwner)
        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
        .filter(name -> !name.equals(source.getSimpleName()))
        .distinct()
        .toList();
  }
}
