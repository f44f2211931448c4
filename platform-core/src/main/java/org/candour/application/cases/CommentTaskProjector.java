package org.candour.application.cases;

import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.documents.CommentTaskRepository;
import org.candour.application.messaging.mail.CommentNotifier;
import org.candour.engine.documents.CommentTask;

/**
 * Records who has to comment on a draft or answer comments, and emails those who are newly asked.
 */
final class CommentTaskProjector implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (!CommentTask.isAnyCirculated(update.journal())) {
      return;
    }
    List<CommentTask> tasks =
        CommentTask.in(
            context.data().asCaseFile(update.caseId(), update.journal()), update.after());
    context
        .tx()
        .repository(CommentTaskRepository.class)
        .replace(
            context.partnership(),
            update.caseId(),
            tasks.stream().map(CommentTask::person).collect(Collectors.toSet()));
    CommentNotifier.enqueue(context, update.caseId(), update.appended(), tasks);
  }
}
