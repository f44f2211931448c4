package org.candour.application.cases.protections;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReturnEvent.ReturnRestricted;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;

/** Says whom or what each of a case's protections is about, and what it does. */
final class ProtectionWording {
  private final RequestContext request;
  private final CaseView view;
  private final Family family;
  private final Family present;
  private final Family everyone;
  private final WarnedAddresses addresses;

  ProtectionWording(RequestContext request, CaseView view) {
    this.request = request;
    this.view = view;
    Journal journal = Journal.of(view.history());
    family = view.family();
    present = Family.of(journal, Instant.MAX);
    everyone =
        Family.includingRemoved(journal).withFacts(view.assessment().facts(), request.framework());
    addresses = WarnedAddresses.in(journal, request.data().history().meanings());
  }

  String subject(CaseProtection protection) {
    ProtectionKey key = protection.key();
    return switch (key.type()) {
      case ADDRESS, DO_NOT_CONTACT, SAFETY_WARNING -> person(key.id(), protection.setBy().event());
      case HOUSE -> house(key);
      case RESTRICTED_ANSWER -> question(key, (ReturnRestricted) protection.setBy().event());
      case RESTRICTED_FILE -> file(key, protection.setBy().event());
      case QUOTATION -> "Words that another record protects";
      case CONFLICT -> request.data().nameOf(new PersonId(key.id()));
    };
  }

  String hidden(CaseProtection protection) {
    ProtectionKey key = protection.key();
    return switch (key.type()) {
      case ADDRESS -> hiddenAddresses(key.id());
      case HOUSE -> "This address, and any text that repeats it.";
      case DO_NOT_CONTACT ->
          "Nothing is hidden. The mark stops letters and other contact."
              + (protection.isReferrersMark(view.history())
                  ? " It came with a referral, whose one tick also hides the address. Lift it if they can be contacted. Their address will stay hidden."
                  : "");
      case SAFETY_WARNING -> "The words of the warning. It is shown before anyone makes contact.";
      case RESTRICTED_ANSWER -> "The answer, and each sentence that repeats it.";
      case RESTRICTED_FILE -> "The file, and any copy of it.";
      case QUOTATION -> "Each sentence that repeats the words.";
      case CONFLICT -> "The whole case.";
    };
  }

  private String hiddenAddresses(String person) {
    List<String> hidden = addresses.hiddenFor(person);
    return hidden.isEmpty()
        ? "Their address, and any text that repeats it."
        : hidden.stream()
            .map(address -> "“" + address + "”")
            .collect(
                Collectors.joining(
                    ", ",
                    "",
                    ", and any text that repeats " + (hidden.size() == 1 ? "it." : "one.")));
  }

  /** Names the members of the family at each address. */
  List<ProtectionsView.Home> homes(List<WarnedAddresses.Home> hidden) {
    Map<String, Set<FamilyMember>> residents = new LinkedHashMap<>();
    for (WarnedAddresses.Home home : hidden) {
      family
          .member(home.resident())
          .ifPresent(
              member ->
                  residents
                      .computeIfAbsent(home.address(), any -> new LinkedHashSet<>())
                      .add(member));
    }
    return residents.entrySet().stream()
        .map(
            house ->
                new ProtectionsView.Home(
                    house.getValue().iterator().next().id(),
                    house.getValue().stream()
                        .map(FamilyMember::displayName)
                        .collect(Collectors.joining(" and ")),
                    house.getKey(),
                    view.tag()))
        .toList();
  }

  /** Returns sentences to follow {@link #hidden}, each with a space before it. */
  String whyHidden(CaseProtection protection, List<ProtectionsView.Home> homes) {
    return homes.stream()
        .map(
            home ->
                " “%s” is the home of %s. It is hidden because %s was recorded in that household."
                    .formatted(home.address(), home.names(), subject(protection)))
        .collect(Collectors.joining());
  }

  static String hiddenFrom(ProtectionKey key) {
    return switch (key.type()) {
      case ADDRESS, HOUSE ->
          "Agencies that did not give the address, and anyone who gets a download or a pack. Anyone who reads the whole case, such as a panel member, still sees it, even if they are an agency’s contact.";
      case DO_NOT_CONTACT -> "No one. Agencies see the mark beside the name.";
      case SAFETY_WARNING ->
          "Everyone except the business unit, the family contact and the reviewer.";
      case RESTRICTED_ANSWER, RESTRICTED_FILE ->
          "Everyone except the agency, the business unit, the scrutineer and those who decide on its return.";
      case QUOTATION -> "Everyone except the business unit and the scrutineer.";
      case CONFLICT -> "This person, whatever their roles.";
    };
  }

  private String person(String member, JournalEvent setBy) {
    Journal journal = Journal.of(view.history());
    Optional<String> name = everyone.member(member).map(FamilyMember::displayName);
    if (name.isPresent()) {
      boolean removed = present.member(member).isEmpty();
      return name.get() + (removed ? " (removed from the family)" : "");
    }
    return Contacts.of(journal, request.data().history().meanings())
        .person(member)
        .flatMap(contact -> contact.detail(ContactFields.NAME))
        .or(() -> Optional.of(setBy.textOf(FamilyFields.NAME)).filter(text -> !text.isBlank()))
        .orElseGet(
            () ->
                isNameErased(member)
                    ? "A person whose name was erased"
                    : "A person whose name is not recorded");
  }

  private boolean isNameErased(String member) {
    return view.history().stream()
        .map(entry -> entry.event())
        .filter(event -> WarnedAddresses.memberOf(event).equals(Optional.of(member)))
        .map(event -> event.answers().get(FamilyFields.NAME))
        .anyMatch(name -> name != null && name.open() instanceof Value.Erased);
  }

  private String house(ProtectionKey key) {
    return addresses.typed().entrySet().stream()
        .filter(address -> ProtectionKey.house(address.getKey()).equals(key))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("An address that has been erased or withdrawn");
  }

  private String question(ProtectionKey key, ReturnRestricted restriction) {
    if (restriction.ownQuestions().stream()
        .noneMatch(id -> ProtectionKey.restrictedAnswer(restriction, id).equals(key))) {
      return agency(restriction) + "a reply to a question";
    }
    return agency(restriction)
        + AgencyReturn.find(
                view.assessment(), restriction.review(), restriction.step(), restriction.agency())
            .stream()
            .flatMap(owed -> owed.restrictableQuestions().stream())
            .filter(field -> ProtectionKey.restrictedAnswer(restriction, field.id()).equals(key))
            .map(Field::label)
            .findFirst()
            .orElse("an answer");
  }

  private String file(ProtectionKey key, JournalEvent setBy) {
    return setBy instanceof ReturnRestricted restriction
        ? agency(restriction) + fileName(Long.parseLong(key.id()))
        : "another case: "
            + fileName(((ProtectionEvent.ProtectionsRecorded) setBy).files().get(0).place());
  }

  private String fileName(long sequence) {
    return Journal.of(view.history())
        .find(sequence)
        .map(known -> known.event().displayTextOf(AttachedFile.NAME))
        .orElse("a file");
  }

  private String agency(ReturnRestricted restriction) {
    return FrameworkNames.agency(request.framework(), restriction.agency()) + ": ";
  }
}
