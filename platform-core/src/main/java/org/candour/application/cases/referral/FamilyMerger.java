package org.candour.application.cases.referral;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.ContactWarning;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.ReferredPerson;

/** Turns the choices about a further referral's people into changes to the case's family. */
final class FamilyMerger {

  private final RequestContext.OpenedCase opened;
  private final SentReferral sent;
  private final Framework framework;
  private final Family family;
  private final Map<String, ReferredPerson> people = new LinkedHashMap<>();
  private final Map<String, PersonChoice> choices = new HashMap<>();

  /** The id in the family of everyone who is or will be in it, by the id that the command uses. */
  private final Map<String, String> members = new HashMap<>();

  private final List<Change> changes = new ArrayList<>();

  /** An event, and the person at whom its refusal is shown. */
  record Change(String person, JournalEvent event) {}

  FamilyMerger(
      RequestContext.OpenedCase opened,
      SentReferral sent,
      PublicReferralCommand.AddReferral command) {
    this.opened = opened;
    this.sent = sent;
    framework =
        opened.assessment().reviews().stream()
            .reduce((earlier, later) -> later)
            .flatMap(review -> opened.caseFile().frameworkOf(review))
            .orElse(sent.framework());
    family =
        Family.of(opened.journal().entries(), Instant.MAX)
            .withFacts(opened.assessment().facts(), framework);
    family.members().forEach(member -> members.put(member.id(), member.id()));
    sent.people().forEach(person -> people.put(PersonChoice.idAt(person.position()), person));
    for (PersonChoice choice : command.people()) {
      if (!people.containsKey(choice.person()) || choices.put(choice.person(), choice) != null) {
        throw refusal(
            "people", "List only people who are in this referral, and each of them once.");
      }
    }
    assignIds();
    var addresses =
        WarnedAddresses.in(opened.caseFile().journal(), opened.caseFile().frameworks().meanings());
    addPeople(
        addresses.hidesAny() || command.warnings().stream().anyMatch(ContactWarning::hidesAddress));
    addWarnings(command.warnings());
    keepHidden(addresses);
  }

  /** Adding a referral reveals nothing, so a "no" about an address that is hidden is left out. */
  private void keepHidden(WarnedAddresses addresses) {
    Map<String, PersonWarnings> soFar = new HashMap<>();
    for (int index = 0; index < changes.size(); index++) {
      Change change = changes.get(index);
      Optional<String> member = WarnedAddresses.memberOf(change.event());
      if (member.isPresent() && !WarnedAddresses.holdsFacts(change.event())) {
        PersonWarnings before = soFar.computeIfAbsent(member.get(), addresses::of);
        Map<String, Value> details = new HashMap<>(change.event().answers());
        if (before.hidesAddress()
            && details.remove(FamilyFields.HIDE_ADDRESS, new Value.YesNo(false))) {
          changes.set(index, new Change(change.person(), change.event().withAnswers(details)));
        }
        soFar.put(member.get(), before.after(details));
      }
    }
  }

  List<Change> changes() {
    return changes;
  }

  Optional<String> memberOf(ReferredPerson person) {
    return Optional.ofNullable(members.get(PersonChoice.idAt(person.position())));
  }

  private PersonChoice choice(ReferredPerson person) {
    String id = PersonChoice.idAt(person.position());
    return choices.getOrDefault(
        id, new PersonChoice(id, PersonChoice.Place.LEFT_OUT, Optional.empty(), Optional.empty()));
  }

  private void assignIds() {
    long added =
        opened.journal().entries().stream()
            .filter(entry -> entry.event() instanceof FamilyEvent.RelativeAdded)
            .count();
    Set<String> taken = new HashSet<>();
    for (ReferredPerson person : people.values()) {
      PersonChoice choice = choice(person);
      if (choice.as() == PersonChoice.Place.EXISTING) {
        String member =
            choice
                .member()
                .flatMap(family::member)
                .orElseThrow(
                    () -> refusal(choice.person(), "Select who this person is in the case."))
                .id();
        if (!taken.add(member)) {
          throw refusal(
              choice.person(), "Two people in the referral cannot be the same person in the case.");
        }
        members.put(choice.person(), member);
      } else if (choice.as() != PersonChoice.Place.LEFT_OUT) {
        members.put(choice.person(), Family.relativeId(++added));
      }
    }
  }

  /** A person can be related only to someone who is recorded, so some links have to follow. */
  private void addPeople(boolean warned) {
    List<FamilyMember> described = sent.family().members();
    List<Change> links = new ArrayList<>();
    List<Change> subjects = new ArrayList<>();
    Set<String> recorded = new HashSet<>(family.members().stream().map(FamilyMember::id).toList());
    for (ReferredPerson person : people.values()) {
      PersonChoice choice = choice(person);
      String member = members.get(choice.person());
      if (member == null) {
        continue;
      }
      FamilyMember referred = described.get(person.position());
      boolean withoutAddress = PersonMerge.mayLiveWithSomeoneAtRisk(sent, referred, warned);
      Map<String, Value> later = new HashMap<>();
      if (choice.as() == PersonChoice.Place.EXISTING) {
        FamilyMember held = family.member(member).orElseThrow();
        new PersonMerge(framework, opened.assessment(), held, sent, referred, warned)
            .events(choice.replacing())
            .forEach(event -> changes.add(new Change(choice.person(), event)));
        if (held.links().isEmpty() && !SubjectStorage.isNamedInCaseDetails(held)) {
          later.putAll(referred.details());
          later.keySet().retainAll(Set.of(FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO));
          relink(
              later,
              FamilyFields.RELATIONSHIP,
              FamilyFields.RELATED_TO,
              linked(later, FamilyFields.RELATED_TO));
        }
      } else {
        Map<String, Value> details = detailsOf(referred, choice);
        if (withoutAddress) {
          details.remove(FamilyFields.ADDRESS);
        }
        for (String link : List.of(FamilyFields.RELATED_TO, FamilyFields.SECOND_RELATED_TO)) {
          if (details.containsKey(link) && !recorded.contains(details.get(link).displayText())) {
            later.put(link, details.remove(link));
          }
        }
        changes.add(new Change(choice.person(), new FamilyEvent.RelativeAdded(member, details)));
        recorded.add(member);
      }
      if (!later.isEmpty()) {
        links.add(new Change(choice.person(), new FamilyEvent.FamilyMemberChanged(member, later)));
      }
      if (choice.as() == PersonChoice.Place.SUBJECT
          || choice.replacing().contains(PersonMerge.AS_SUBJECT)) {
        subjects.add(
            new Change(
                choice.person(),
                new FamilyEvent.SubjectRecorded(member, factsOf(person, withoutAddress))));
      }
    }
    changes.addAll(links);
    if (!subjects.isEmpty()) {
      family.statingLinks().forEach(event -> changes.add(new Change("people", event)));
    }
    changes.addAll(subjects);
  }

  private Map<String, Value> detailsOf(FamilyMember described, PersonChoice choice) {
    Map<String, Value> details = new HashMap<>(described.details());
    ReferralTransfer.retainValid(
        details, FamilyFields.ofRelative(ReferredPerson.options(people.size())));
    choice
        .relationship()
        .ifPresent(id -> details.put(FamilyFields.RELATIONSHIP, new Value.Choice(id)));
    Optional<String> whose =
        choice.member().isPresent()
            ? choice.member().map(members::get)
            : linked(details, FamilyFields.RELATED_TO);
    boolean related = details.containsKey(FamilyFields.RELATIONSHIP);
    if (choice.member().isPresent() && !related) {
      throw refusal(choice.person(), "Select how they are related to the person you chose.");
    }
    if (whose.isEmpty()
        && related
        && (choice.as() == PersonChoice.Place.RELATIVE || choice.member().isPresent())) {
      throw refusal(
          choice.person(),
          "Select whose relative they are. It must be someone who is in the case, or is being added.");
    }
    relink(details, FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO, whose);
    relink(
        details,
        FamilyFields.SECOND_RELATIONSHIP,
        FamilyFields.SECOND_RELATED_TO,
        linked(details, FamilyFields.SECOND_RELATED_TO));
    return details;
  }

  /** A relationship that names no one is to the person referred. */
  private Optional<String> linked(Map<String, Value> details, String link) {
    Value other = details.get(link);
    return people.values().stream()
        .filter(person -> other == null || person.id().equals(other.displayText()))
        .findFirst()
        .flatMap(this::memberOf);
  }

  private static void relink(
      Map<String, Value> details, String relationship, String link, Optional<String> member) {
    if (member.isPresent() && details.containsKey(relationship)) {
      details.put(link, new Value.Choice(member.get()));
    } else {
      details.remove(relationship);
      details.remove(link);
    }
  }

  /** Returns the facts that the case's own policy records for each subject. */
  private Map<String, Value> factsOf(ReferredPerson person, boolean withoutAddress) {
    List<Field> asked = new SubjectFields(framework).all();
    Map<String, Value> facts =
        new HashMap<>(
            sent.facts().statedBySubject().getOrDefault(person.id(), Facts.none()).values());
    ReferralTransfer.retainValid(facts, asked);
    facts.keySet().removeIf(id -> withoutAddress && framework.meanings().of(id).locatesSubject());
    return SubjectFields.withNoDateShared(asked, facts);
  }

  private void addWarnings(List<ContactWarning> warnings) {
    Map<String, String> texts = new HashMap<>();
    for (Contact contact : opened.caseFile().contacts().people()) {
      contact.detail(ContactFields.SAFETY_WARNING).ifPresent(text -> texts.put(contact.id(), text));
    }
    for (ContactWarning warning : warnings) {
      String member = members.get(warning.person());
      if (member == null) {
        throw refusal(
            people.containsKey(warning.person()) ? warning.person() : "warnings",
            "A warning can be recorded only for someone in the case. Add the person, or remove the warning.");
      }
      if (warning.doNotContact() || (warning.hidesAddress() && !warning.warns())) {
        Map<String, Value> mark =
            warning.doNotContact()
                ? Map.of(FamilyFields.DO_NOT_CONTACT, new Value.YesNo(true))
                : Map.of();
        changes.add(
            new Change(
                warning.person(),
                new FamilyEvent.FamilyMemberChanged(member, answered(mark, warning))));
      }
      if (warning.safetyWarning().filter(text -> !text.isBlank()).isPresent()) {
        String all =
            texts.merge(
                member,
                warning.safetyWarning().get(),
                (earlier, added) -> earlier + "\n\n" + added);
        changes.add(
            new Change(
                warning.person(),
                new ContactEvent.ContactDetailsRecorded(
                    member,
                    answered(Map.of(ContactFields.SAFETY_WARNING, new Value.Text(all)), warning))));
      }
    }
  }

  private static Map<String, Value> answered(Map<String, Value> details, ContactWarning warning) {
    Map<String, Value> all = new HashMap<>(details);
    warning
        .hideAddress()
        .ifPresent(hide -> all.put(FamilyFields.HIDE_ADDRESS, new Value.YesNo(hide)));
    return all;
  }

  private static RollbackException refusal(String field, String message) {
    return RollbackException.refused(Reason.input(field, message));
  }
}
