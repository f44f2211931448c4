package org.candour.application.messaging.mail;

import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.domain.tenancy.PersonId;

/**
 * Emails a new contact or role holder the work that waited for them. Each email is checked when it
 * is sent, so they hear only of what is theirs.
 */
public record WaitingWorkNotifier(MailEnqueuer context) {
  private static final int MOST = 100;

  /**
   * Queues the owners' work that the filter accepts. A person is told of each piece once a day at
   * most.
   *
   * @param owners the codes of the owners that the person now acts for
   */
  public void enqueue(PersonId person, Set<String> owners, Predicate<TaskRepository.Owed> wanted) {
    if (SandboxId.isSandbox(context.partnership())) {
      return;
    }
    String occurrence = "joined-" + context.today();
    context.put(
        context.tasks().owedBy(owners, MOST).stream()
            .filter(wanted)
            .map(
                owed ->
                    context.row(person, MailKind.YOURS, owed.caseId(), outboxKey(owed), occurrence))
            .toList());
  }

  private static String outboxKey(TaskRepository.Owed owed) {
    return switch (owed.source()) {
      case TASK -> owed.id();
      case ACTION -> ActionNotifier.outboxKey(owed.id());
      case LEARNING -> LearningNotifier.outboxKey(owed.id(), owed.owner().agency().orElseThrow());
    };
  }
}
