package org.candour.engine.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.documents.FactChecks;

/** Derives the tasks of sending a draft to agencies, and of checking its facts. */
public final class FactCheckTasks {
  /** Keeps these tasks apart from the same owner's other tasks on the document. */
  private static final String PREFIX = "facts ";

  private FactCheckTasks() {}

  /** Returns the id of the document that one of these tasks is about. */
  public static String documentOf(Task task) {
    return task.step().substring(PREFIX.length());
  }

  /** Whether a task is to check the document that an entry sent, and is that agency's. */
  public static boolean isAskedBy(Task task, CommentEvent.DraftSentToAgency sent) {
    return task.kind() == Task.Kind.CHECK_FACTS
        && task.review().equals(sent.review())
        && documentOf(task).equals(sent.document())
        && task.owner().agency().equals(Optional.of(sent.agency()));
  }

  static List<RequestedTask> of(FactChecks checks, ReviewDocument document, Framework framework) {
    ReviewStepKey key =
        new ReviewStepKey(checks.documents().review().review(), PREFIX + document.id());
    List<RequestedTask> tasks = new ArrayList<>();
    checks
        .proposed()
        .map(
            proposed ->
                RequestedTask.of(
                    proposed.entry(),
                    key,
                    Task.Kind.SEND_FACT_CHECK,
                    TaskOwner.BUSINESS_UNIT,
                    "Confirm the fact check: " + document.name(),
                    Optional.empty()))
        .ifPresent(tasks::add);
    for (FactChecks.Check check : checks.latestByAgency().values()) {
      if (!check.hasReplied() && checks.isOpen(check)) {
        Owner agency =
            new Owner.OfAgency(check.agency(), framework.register().agencyName(check.agency()));
        tasks.add(
            RequestedTask.of(
                check.entry(),
                key,
                Task.Kind.CHECK_FACTS,
                TaskOwner.of(agency),
                "Check the facts: " + document.name(),
                Optional.of(Task.Due.endOf(check.event().closes()))));
      }
    }
    return tasks;
  }
}
