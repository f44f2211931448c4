package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.body.Organisation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.tasks.Task;

/**
 * Sends an organisation's team mailbox a copy of each request and chase. The outbox holds rows for
 * people only, so such a row belongs to the person whose command caused it.
 */
record TeamMailboxNotifier(MailEnqueuer context) {
  private static final String PREFIX = "mailbox/";

  static boolean handles(OutboxRow row) {
    return row.about().startsWith(PREFIX);
  }

  /** Enqueues a separate email if the task's owner is an organisation with a team mailbox. */
  void enqueue(Task task, MailKind kind, String caseId, String occurrence, PersonId author) {
    enqueue(task.code(), kind, caseId, occurrence, author);
  }

  /** The same for any key that ends with the code of its owner. */
  void enqueue(String key, MailKind kind, String caseId, String occurrence, PersonId author) {
    if (!reaches(key)) {
      return;
    }
    OutboxRow row = context.row(author, kind, caseId, PREFIX + key, occurrence);
    context.put(List.of(row.unbatched(context.now().plus(MailEnqueuer.QUIET_PERIOD))));
  }

  boolean reaches(String key) {
    return !SandboxId.isSandbox(context.partnership())
        && organisation(key).flatMap(Organisation::mailbox).isPresent();
  }

  static boolean isAbout(OutboxRow row, Task task) {
    return row.about().equals(PREFIX + task.code());
  }

  /** Returns the organisation named at the end of a task's code or of a row's {@code about}. */
  Optional<Organisation> organisation(String code) {
    return context.data().directory().all().stream()
        .filter(
            organisation -> code.endsWith("/" + new Owner.OfAgency(organisation.id(), "").code()))
        .findFirst();
  }

  /** Renders the email. Empty if the return is no longer outstanding or the mailbox is gone. */
  Optional<RenderedMail> render(OutboxRow row, Framework framework, MailSender sender) {
    Optional<Organisation> organisation = organisation(row.about());
    Optional<String> mailbox = organisation.flatMap(Organisation::mailbox);
    if (mailbox.isEmpty()) {
      return Optional.empty();
    }
    String opening =
        "This copy is for your team mailbox. Only a named contact can sign in"
            + " to respond. If you do not have one, please "
            + sender.contactPhrase()
            + ".";
    String key = row.about().substring(PREFIX.length());
    Optional<MailItem> task =
        RequestChangeNotifier.handles(key)
            ? context
                .caseById(row.subject())
                .flatMap(
                    found ->
                        RequestChangeNotifier.render(key, found.reference(), context.load(found)))
            : new TaskMailRenderer(context, sender).outstandingTask(row, key);
    return task.map(
        item ->
            new RenderedMail(
                context.partnership(),
                row.mail(),
                row.person(),
                organisation.orElseThrow().displayName(),
                mailbox.get(),
                framework.name(),
                sender,
                List.of(item.withOpening(opening)),
                List.of(),
                Optional.empty(),
                Optional.empty()));
  }
}
