package org.candour.application.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.validation.Journal;

/** Maps commands on contact with the family and practitioners to events. */
record ContactEventMapper(CommandContext context, List<JournalEntry> journal) {

  JournalEvent eventFor(ContactCommand command) {
    if (command instanceof ContactCommand.NameFamilyContact name) {
      context.requireKnownPerson(name.person());
      return new ContactEvent.FamilyContactNamed(name.person());
    }
    if (command instanceof ContactCommand.AddPractitioner add) {
      return new ContactEvent.ContactDetailsRecorded(
          Contacts.nextPractitioner(journal), add.details());
    }
    if (command instanceof ContactCommand.ChangeContactDetails change) {
      return new ContactEvent.ContactDetailsRecorded(change.member(), change.details());
    }
    if (command instanceof ContactCommand.RecordContact contact) {
      Map<String, Value> answers =
          new HashMap<>(contact.note().map(ContactEventMapper::note).orElse(Map.of()));
      answers.put(ContactFields.OUTCOME, new Value.Choice(contact.outcome()));
      contact
          .publicationView()
          .ifPresent(view -> answers.put(ContactFields.PUBLICATION_VIEW, new Value.Text(view)));
      return new ContactEvent.ContactMade(
          contact.review(), contact.step(), contact.member(), answers);
    }
    if (command instanceof ContactCommand.NoteContact contact) {
      return new ContactEvent.ContactNoted(contact.member(), note(contact.note()));
    }
    if (command instanceof ContactCommand.MakePromise promise) {
      return new ContactEvent.PromiseMade(
          "promise-" + (promises().count() + 1),
          promise.member(),
          promise.dueOn(),
          Map.of(ContactFields.PROMISE, new Value.Text(promise.text())));
    }
    if (command instanceof ContactCommand.ClosePromise close) {
      String member =
          promises()
              .filter(made -> made.promise().equals(close.promise()))
              .map(ContactEvent.PromiseMade::member)
              .findFirst()
              .orElse("");
      return new ContactEvent.PromiseClosed(close.promise(), member, note(close.note()));
    }
    if (command instanceof ContactCommand.PauseContact pause) {
      return new ContactEvent.ContactPaused(
          pause
              .since()
              .or(() -> ContactPause.in(Journal.of(journal)).map(ContactPause::since))
              .orElse(context.today()),
          pause.checkOn(),
          Map.of(ContactFields.PAUSE_ASKED_BY, new Value.Text(pause.askedBy())));
    }
    if (command instanceof ContactCommand.ResumeContact) {
      return new ContactEvent.ContactResumed();
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  private Stream<ContactEvent.PromiseMade> promises() {
    return journal.stream()
        .map(JournalEntry::event)
        .filter(ContactEvent.PromiseMade.class::isInstance)
        .map(ContactEvent.PromiseMade.class::cast);
  }

  private static Map<String, Value> note(String text) {
    return Map.of(ContactFields.NOTE, new Value.Text(text));
  }
}
