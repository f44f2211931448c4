package org.candour.engine.text;

import java.util.Optional;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;

/** Describes contact with the family and practitioners. A title never includes a name. */
record ContactEntryFormatter(CaseNames names, Journal history) {

  EntryText text(ContactEvent event) {
    if (event instanceof ContactEvent.FamilyContactNamed named) {
      return EntryText.of("Family contact named", names.people().apply(named.person()) + ".");
    }
    if (event instanceof ContactEvent.ContactPaused paused) {
      return EntryText.of(
          "Contact with the family paused",
          "Asked for on " + LondonTime.format(paused.since()) + ".",
          "To be checked on " + LondonTime.format(paused.checkOn()) + ".");
    }
    if (event instanceof ContactEvent.ContactResumed) {
      return EntryText.of("Pause in contact with the family ended");
    }
    // A reader who is not shown the answers is not told whom they are about.
    return EntryText.of(
        title(event),
        event
            .about()
            .filter(member -> !event.answers().isEmpty())
            .flatMap(this::name)
            .map(name -> name + ".")
            .stream()
            .toArray(String[]::new));
  }

  private String title(ContactEvent event) {
    if (event instanceof ContactEvent.ContactMade made) {
      return title(made);
    }
    if (event instanceof ContactEvent.PromiseMade promise) {
      return "Promise made to the family, due " + LondonTime.format(promise.dueOn());
    }
    if (event instanceof ContactEvent.PromiseClosed) {
      return "Promise to the family closed";
    }
    return event instanceof ContactEvent.ContactNoted
        ? "Contact noted"
        : "Contact details recorded";
  }

  /** A step's name says that it was done, so any other outcome is given after its instruction. */
  private String title(ContactEvent.ContactMade made) {
    String outcome = ContactFields.outcomeOf(made);
    if (outcome.equals(ContactFields.DONE)) {
      return "Contact recorded: " + names.step(made.review(), made.step());
    }
    String task =
        names.findStep(made.review(), made.step()).map(Step::taskName).orElse(made.step());
    return outcome.isEmpty()
        ? "Outcome recorded: " + task
        : task + ": " + ContactFields.OUTCOME_FIELD.displayText(new Value.Choice(outcome));
  }

  private Optional<String> name(String member) {
    if (Contacts.isPractitioner(member)) {
      return Contacts.of(history, Meanings.UNDECLARED).person(member).map(Contact::name);
    }
    Family family = Family.includingRemoved(history);
    return family.member(member).map(family::nameWithRelationship);
  }
}
