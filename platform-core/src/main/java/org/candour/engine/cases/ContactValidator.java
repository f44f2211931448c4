package org.candour.engine.cases;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ContactEvent.ContactDetailsRecorded;
import org.candour.domain.journal.ContactEvent.ContactMade;
import org.candour.domain.journal.ContactEvent.FamilyContactNamed;
import org.candour.domain.journal.ContactEvent.PromiseClosed;
import org.candour.domain.journal.ContactEvent.PromiseMade;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.contacts.Promise;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ContactHandlers;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates contact with the family and practitioners. Messages are stored, so they name no one.
 */
record ContactValidator(
    CaseContext context, CaseFile caseFile, Contacts contacts, ValidationResult result) {
  private static final String MEMBER = "member";

  static void validate(
      ContactEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    PersonId caller = context.proposal().by().person();
    if (ContactPauseValidator.handles(event)) {
      new ContactPauseValidator(context, result).validate(event);
    } else if (event instanceof FamilyContactNamed && !context.isBusinessUnit()) {
      result.addViolation(Reason.authority("Only the business unit can name the family contact."));
    } else if (!new ContactHandlers(caseFile, context.assessment(), context.authority())
        .includes(caller)) {
      Reason refusal =
          Reason.authority(
                  "Only the family contact, the reviewer or the business unit can record this.")
              .withRemedy("Ask the business unit to record it.");
      result.addViolation(
          ReviewStepKey.from(event)
              .flatMap(key -> context.assessment().stepDefinition(key.review(), key.step()))
              .map(step -> refusal.withRule(step.rule()))
              .orElse(refusal));
    } else {
      Family family =
          Family.of(caseFile.journal(), Instant.MAX)
              .withFacts(context.assessment().facts(), context.framework());
      Contacts contacts = caseFile.contacts().withSubject(family);
      new ContactValidator(context, caseFile, contacts, result).validate(event);
    }
  }

  private void validate(ContactEvent event) {
    validateAnswers(event);
    if (event instanceof FamilyContactNamed named) {
      validateLead(named.person());
    } else if (event instanceof ContactDetailsRecorded details) {
      validateDetails(details);
    } else if (event instanceof PromiseClosed closed) {
      validateClosing(closed);
    } else {
      event.about().flatMap(this::person).ifPresent(person -> validateWith(person, event));
    }
  }

  private void validateAnswers(ContactEvent event) {
    List<Field> fields = ContactFields.of(event);
    Map<String, Value> answers = new TreeMap<>(event.answers());
    context.proposal().why().ifPresent(why -> answers.remove(ReferralValidator.WHY));
    answers.forEach(
        (id, value) ->
            result.addViolation(
                fields.stream()
                    .filter(field -> field.id().equals(id))
                    .findFirst()
                    .map(field -> field.validate(value))
                    .orElseGet(
                        () ->
                            Optional.of(
                                Reason.input(
                                    id, "“" + id + "” cannot be recorded for this person.")))));
  }

  private void validateLead(PersonId person) {
    Authority authority = context.authority();
    if (authority.appointments().heldBy(person, authority.day()).isEmpty()
        || authority.isScrutineer(person)) {
      refuse(
          "person",
          "Select a person who has a role in the partnership, other than the scrutineer.");
    } else if (AccessRecord.of(caseFile.journal()).excluded().containsKey(person)) {
      refuse(
          "person",
          "That person has a conflict of interest in this case. Select a different person.");
    }
  }

  private void validateDetails(ContactDetailsRecorded details) {
    boolean practitioner = Contacts.isPractitioner(details.member());
    boolean adding = details.member().equals(Contacts.nextPractitioner(caseFile.journal()));
    if (adding
        && contacts.in(StepItems.ForEach.PRACTITIONER).size() >= Contacts.MAX_PRACTITIONERS) {
      refuse(MEMBER, "A case can have up to " + Contacts.MAX_PRACTITIONERS + " practitioners.");
    } else if (details.member().equals(Family.SUBJECT)) {
      if (Family.unknown()
          .withFacts(context.assessment().facts(), context.framework())
          .subject()
          .hasDied()) {
        refuse(MEMBER, "The subject of the review has died, so they have no contact details.");
      }
    } else if (!adding) {
      person(details.member());
    }
    if (practitioner && (adding || details.answers().containsKey(ContactFields.NAME))) {
      requireText(details, ContactFields.NAME, "Enter the practitioner’s name.");
    } else if (details.answers().isEmpty()) {
      refuse("details", "Enter at least one detail.");
    }

    Value hide = details.answers().get(FamilyFields.HIDE_ADDRESS);
    if (hide != null && !hide.equals(new Value.YesNo(true)) && !context.isBusinessUnit()) {
      refuse(
          FamilyFields.HIDE_ADDRESS,
          "Only the business unit can say that an address is safe to share. Select yes, and ask them to change it.");
    }
    if (details.answers().get(ContactFields.DATE_TO_AVOID) instanceof Value.Partly) {
      refuse(ContactFields.DATE_TO_AVOID, "Enter the day, month and year of the date to avoid.");
    }
  }

  private void validateWith(Contact person, ContactEvent event) {
    if (event instanceof ContactMade made) {
      validateOutcome(made, person);
      context
          .review(made.review(), result)
          .flatMap(review -> context.step(review, made.step(), Step.Obligation.class, result))
          .ifPresent(step -> validateStep(made, step, person));
    } else if (event instanceof PromiseMade promise) {
      requireText(promise, ContactFields.PROMISE, "Enter what was promised.");
      if (person.isPractitioner()) {
        refuse(MEMBER, "Select a member of the family.");
      }
      if (promise.dueOn().isBefore(context.happened().day())) {
        refuse("by", "The due date cannot be before the promise was made.");
      }
    } else {
      requireText(event, ContactFields.NOTE, "Enter what was said or done.");
    }
  }

  private void validateOutcome(ContactMade made, Contact person) {
    if (!(made.answers().get(ContactFields.OUTCOME) instanceof Value.Choice outcome)) {
      refuse(ContactFields.OUTCOME, "Select what happened.");
    } else if (outcome.option().equals(ContactFields.NOT_ATTEMPTED)) {
      requireText(made, ContactFields.NOTE, "Enter the reason for deciding not to.");
    } else if (person.doNotContact() && !context.reported()) {
      refuse(
          ContactFields.OUTCOME,
          "This person is marked “Do not contact”. Give the reason for not contacting them, or ask the business unit to remove the mark.");
    }
  }

  private void validateStep(ContactMade made, StepStatus step, Contact person) {
    // A retired duty has no list, but an integration may still record a contact for it.
    if (!step.step().isReplaced()
        && step.step()
            .items()
            .people()
            .filter(list -> contacts.in(list).contains(person))
            .isEmpty()) {
      refuse("step", "“" + step.step().name() + "” is not recorded for this person.");
      return;
    }
    // Deciding not to has its reason already.
    if (!ContactFields.outcomeOf(made).equals(ContactFields.NOT_ATTEMPTED)) {
      checkPause(step.step());
    }
    context.checkTiming(step, result);
    context.checkNotBlocked(made.review(), step, "", result);
  }

  private void validateClosing(PromiseClosed closed) {
    Optional<Promise> promise = contacts.promise(closed.promise());
    if (promise.isEmpty()) {
      refuse("promise", "That promise is not part of this case.");
    } else if (!promise.get().isOpen()) {
      refuse("promise", "This promise has already been closed.");
    } else if (context.happened().day().isAfter(promise.get().by())) {
      result.flagLate("It was due on " + LondonTime.format(promise.get().by()) + ".");
    }
    context
        .assessment()
        .steps()
        .map(StepStatus::step)
        .filter(step -> step.items().isFor(StepItems.ForEach.PROMISE))
        .findFirst()
        .ifPresent(this::checkPause);
    requireText(closed, ContactFields.NOTE, "Enter what was done about the promise.");
  }

  private void checkPause(Step step) {
    result.addViolation(ContactPause.against(step, context.happened().day(), caseFile.journal()));
  }

  private Optional<Contact> person(String id) {
    Optional<Contact> person = contacts.person(id);
    if (person.isEmpty()) {
      refuse(MEMBER, "This person is not on the list of people to contact.");
    }
    return person;
  }

  private void requireText(JournalEvent event, String field, String message) {
    if (!(event.answers().get(field) instanceof Value.Text text) || text.text().isBlank()) {
      refuse(field, message);
    }
  }

  private void refuse(String field, String message) {
    result.addViolation(Reason.input(field, message));
  }
}
