package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.contacts.Contacts;

/** Emails a person who has been named as the lead contact for a family. */
final class FamilyContactNotifier {
  private static final String KEY = "family-contact#";

  private FamilyContactNotifier() {}

  static void enqueue(CommandContext context, String caseId, List<JournalEntry> entries) {
    for (JournalEntry entry : entries) {
      if (entry.effective()
          && entry.event() instanceof ContactEvent.FamilyContactNamed named
          && !named.person().equals(context.person())) {
        MailEnqueuer.of(context.request())
            .enqueue(
                List.of(named.person()),
                MailKind.YOURS,
                caseId,
                KEY,
                Long.toString(entry.sequence()));
      }
    }
  }

  static boolean handles(String about) {
    return about.equals(KEY);
  }

  /** Returns empty if another person has since been named. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    return Contacts.lead(loaded.journal().entries())
        .filter(row.person()::equals)
        .map(
            lead ->
                MailItem.of(
                    MailKind.YOURS,
                    "You are the family contact (" + reference + ")",
                    "You have been named as the lead contact for the family. Any promises made to them are now your tasks.",
                    MailItem.Link.to("See who to contact", "cases", reference, "contacts")));
  }
}
