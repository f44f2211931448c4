package org.candour.application.cases;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.projection.ListingProjector;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.people.InvitedPerson;

/** The member of the business unit whom an agency contact can ask for help. */
public record BusinessUnitContact(String name, String role, Optional<String> telephone) {

  /** A contact, with the email address that takes files. */
  public record WithAddress(BusinessUnitContact contact, Optional<String> email) {}

  /**
   * Prefers the case's lead officer or their cover. Failing that, it prefers a member who is at
   * work, has a telephone number, and last worked on the case. If all are away, it gives the unit
   * itself.
   *
   * @param caseFile the case concerned, if any. A member with a conflict of interest in it is never
   *     chosen
   */
  public static Optional<BusinessUnitContact> find(
      RequestContext request, Optional<CaseFile> caseFile) {
    return member(request, caseFile).map(person -> of(request, person));
  }

  /** Like {@link #find}, for several cases that have not been opened. It maps their references. */
  public static Map<String, BusinessUnitContact> findAll(
      RequestContext request, Collection<CaseListings.Listed> cases) {
    Map<String, Officer> leads =
        new Officers(request)
            .leadsOf(
                cases.stream().map(each -> each.row().reference()).collect(Collectors.toSet()));
    Map<PersonId, BusinessUnitContact> described = new HashMap<>();
    Map<String, BusinessUnitContact> contacts = new HashMap<>();
    for (CaseListings.Listed listed : cases) {
      String reference = listed.row().reference();
      member(
              request,
              listed.access()::excludes,
              listed.listing().authors(),
              Optional.ofNullable(leads.get(reference)))
          .map(member -> described.computeIfAbsent(member, person -> of(request, person)))
          .ifPresent(contact -> contacts.put(reference, contact));
    }
    return contacts;
  }

  private static Optional<PersonId> member(RequestContext request, Optional<CaseFile> caseFile) {
    Set<PersonId> excluded =
        caseFile.map(file -> AccessEngine.access(file).excluded().keySet()).orElse(Set.of());
    return member(
        request,
        excluded::contains,
        caseFile.map(ListingProjector::authors).orElse(List.of()),
        caseFile.flatMap(new Officers(request)::leadOf));
  }

  private static Optional<PersonId> member(
      RequestContext request,
      Predicate<PersonId> excluded,
      List<String> authors,
      Optional<Officer> leadOfficer) {
    PartnershipData data = request.data();
    Optional<PersonId> lead = leadOfficer.flatMap(Officer::atWork);
    return data.authorityAt(request.now()).businessUnitMembers().stream()
        .filter(person -> !excluded.test(person) && !InvitedPerson.isProvisional(person))
        .min(
            Comparator.comparing((PersonId person) -> !lead.equals(Optional.of(person)))
                .thenComparing(person -> isAway(request, person))
                .thenComparing(person -> data.telephone(person).isEmpty())
                .thenComparingInt(person -> -authors.indexOf(person.value()))
                .thenComparing(PersonId::value));
  }

  private static Optional<String> officeNumber(RequestContext request) {
    return request
        .repository(LetterheadRepository.class)
        .find(request.partnership())
        .map(LetterheadRow::telephone)
        .filter(number -> !number.isBlank());
  }

  /**
   * Like {@link #find}, for someone who has files to send. The letterhead supplies a missing
   * number, and its address is preferred because it outlasts any one member.
   */
  public static Optional<WithAddress> findWithAddress(RequestContext request, CaseFile caseFile) {
    Optional<String> officeEmail =
        request
            .repository(LetterheadRepository.class)
            .find(request.partnership())
            .map(LetterheadRow::email)
            .filter(email -> !email.isBlank());
    return member(request, Optional.of(caseFile))
        .map(
            person ->
                new WithAddress(
                    of(request, person),
                    officeEmail.or(
                        () ->
                            isAway(request, person)
                                ? Optional.empty()
                                : emailOf(request, person))));
  }

  private static boolean isAway(RequestContext request, PersonId person) {
    return request.data().away(person, request.today()).isPresent();
  }

  private static Optional<String> emailOf(RequestContext request, PersonId person) {
    return request.tx().appointments().people(request.partnership()).stream()
        .filter(row -> row.person().equals(person))
        .findFirst()
        .flatMap(PersonRow::address);
  }

  private static BusinessUnitContact of(RequestContext request, PersonId person) {
    if (isAway(request, person)) {
      return new BusinessUnitContact(
          Sentence.capitalise(request.framework().businessUnitName()),
          request.framework().name(),
          officeNumber(request));
    }
    PartnershipData data = request.data();
    return new BusinessUnitContact(
        data.nameOf(person),
        CapacityFormatter.of(person, data, request.framework(), request.today()),
        data.telephone(person).or(() -> officeNumber(request)));
  }
}
