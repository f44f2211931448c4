package org.candour.application.reviews.contacts;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.validation.Authority;

/**
 * Reads contact with the family and practitioners. Results are empty for anyone but the business
 * unit, the family contact and the reviewer. Changes are commands on the case.
 */
public record ContactService(QueryRunner queries) {

  public Optional<ContactsView> view(TenantUser user, String reference) {
    return queries.ofCase(user, reference, ContactService::view);
  }

  /** Generates a letter to a person, and logs the download. */
  public Optional<GeneratedPaper> letter(
      TenantUser user, String reference, String member, ContactLetter letter) {
    return queries.ofCase(
        user,
        ReadKind.PAPER,
        reference,
        (request, opened) ->
            view(request, opened).flatMap(view -> buildLetter(request, view, member, letter)),
        (request, row, shown) -> request.logPaper(letter.title(), row.id()));
  }

  /** Returns the names of the tasks that the caller owes the family, as its contact in a case. */
  public static List<String> owedByCaller(
      RequestContext request, RequestContext.OpenedCase opened) {
    return Contacts.lead(opened.caseFile().journal()).equals(Optional.of(request.person()))
        ? view(request, opened).map(ContactsView::owedByReader).orElse(List.of())
        : List.of();
  }

  private static Optional<ContactsView> view(
      RequestContext request, RequestContext.OpenedCase opened) {
    if (!opened.undeclared().isEmpty()
        || !AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
            .handlesContacts()) {
      return Optional.empty();
    }
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    return Optional.of(
        ContactsView.of(
            view,
            opened.caseFile(),
            request.caller().canManageCases() ? candidates(request, opened) : List.of()));
  }

  private static List<Option> candidates(RequestContext request, RequestContext.OpenedCase opened) {
    PartnershipData data = request.data();
    Authority authority = data.authorityAt(request.now());
    Set<PersonId> excluded = AccessEngine.access(opened.caseFile()).excluded().keySet();

    return authority.appointments().all().stream()
        .map(Appointment::person)
        .distinct()
        .filter(person -> !authority.appointments().heldBy(person, authority.day()).isEmpty())
        .filter(
            person ->
                !authority.isScrutineer(person)
                    && !excluded.contains(person)
                    && !InvitedPerson.isProvisional(person))
        .map(person -> option(request, person, authority.day()))
        .sorted(Comparator.comparing(Option::label))
        .toList();
  }

  private static Option option(RequestContext request, PersonId person, LocalDate day) {
    PartnershipData data = request.data();
    String capacity = CapacityFormatter.of(person, data, request.framework(), day);
    return new Option(person.value(), request.labelOf(person) + ", " + capacity);
  }

  private static Optional<GeneratedPaper> buildLetter(
      RequestContext request, ContactsView view, String member, ContactLetter letter) {
    return view.contacts()
        .person(member)
        .filter(person -> ContactLetter.availableFor(view, person).contains(letter))
        .map(
            person ->
                new ContactLetterBuilder(view, person, LetterheadService.printed(request))
                    .build(letter));
  }
}
