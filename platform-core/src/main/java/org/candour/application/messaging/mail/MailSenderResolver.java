package org.candour.application.messaging.mail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.people.InvitedPerson;

/**
 * Chooses who signs an email: a member of the business unit, or the user who arranged a meeting.
 */
record MailSenderResolver(MailEnqueuer context, Framework framework) {
  /**
   * Prefers the member who sent it, then the one who last worked on what it is about, then one with
   * a telephone number. The recipient, a person who is away, and a member with a conflict of
   * interest in the case never sign.
   */
  MailSender resolve(List<OutboxRow> rows, Map<String, CaseRow> cases) {
    OutboxRow first = rows.get(0);
    if (MailKind.of(first.kind()) == MailKind.MEETING && first.sender().isPresent()) {
      PersonId organiser = first.sender().get();
      return organiser.equals(first.person()) || isAway(organiser)
          ? businessUnit()
          : member(organiser);
    }
    PartnershipData data = context.data();
    Set<PersonId> members = new HashSet<>(data.authorityAt(context.now()).businessUnitMembers());
    if (!MailComposer.isForNonUser(rows.get(0))) {
      members.remove(rows.get(0).person());
    }
    members.removeIf(member -> InvitedPerson.isProvisional(member) || isAway(member));
    List<JournalEntry> entries = new ArrayList<>();
    for (OutboxRow row : rows) {
      CaseRow caseRow = cases.get(row.subject());
      if (caseRow != null) {
        CaseFile caseFile = data.cases().file(caseRow);
        members.removeAll(AccessEngine.access(caseFile).excluded().keySet());
        entries.addAll(caseFile.journal());
      } else if (MailKind.of(row.kind()) == MailKind.INVITED) {
        JournalSubject partnership = JournalSubject.ofPartnership(context.partnership().value());
        data.journal(partnership, row.subject()).entries().stream()
            .filter(entry -> Long.toString(entry.sequence()).equals(row.occurrence()))
            .forEach(entries::add);
      }
    }
    return Stream.concat(
            entries.stream().map(entry -> entry.metadata().by().person()),
            rows.stream().flatMap(row -> row.sender().stream()))
        .filter(members::contains)
        .reduce((earlier, later) -> later)
        .or(
            () ->
                members.stream()
                    .min(
                        Comparator.comparing((PersonId person) -> data.telephone(person).isEmpty())
                            .thenComparing(PersonId::value)))
        .map(this::member)
        .orElseGet(this::businessUnit);
  }

  private boolean isAway(PersonId person) {
    return context.data().away(person, context.today()).isPresent();
  }

  private MailSender member(PersonId person) {
    PartnershipData data = context.data();
    String name = data.nameOf(person);
    String role = CapacityFormatter.of(person, data, framework, context.today());
    return data.telephone(person)
        .or(this::officeTelephone)
        .map(number -> new MailSender(name, role, "Telephone: " + number, "ring me"))
        .or(
            () ->
                context
                    .person(person)
                    .flatMap(PersonRow::address)
                    .map(address -> new MailSender(name, role, address, "email me")))
        .orElseGet(() -> new MailSender(name, role, "", "contact me"));
  }

  private MailSender businessUnit() {
    String name = framework.businessUnitName();
    return officeTelephone()
        .map(
            number ->
                new MailSender(Sentence.capitalise(name), "", "Telephone: " + number, "ring us"))
        .orElseGet(() -> new MailSender(Sentence.capitalise(name), "", "", "contact us"));
  }

  private Optional<String> officeTelephone() {
    return context
        .repository(LetterheadRepository.class)
        .find(context.partnership())
        .map(LetterheadRow::telephone)
        .filter(number -> !number.isBlank());
  }
}
