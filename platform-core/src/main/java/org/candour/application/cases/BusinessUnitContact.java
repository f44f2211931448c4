package org.candour.application.cases;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.CapacityFormatter;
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

  private static Optional<PersonId> member(RequestContext request, Optional<CaseFile> caseFile) {
    PartnershipData data = request.data();
    Set<PersonId> excluded =
        caseFile.map(file -> AccessEngine.access(file).excluded().keySet()).orElse(Set.of());
    List<PersonId> authors =
        caseFile.stream()
            .flatMap(file -> file.journal().stream())
            .map(entry -> entry.metadata().by().person())
            .toList();
    Optional<PersonId> lead =
        caseFile.flatMap(new Officers(request)::leadOf).flatMap(Officer::atWork);
    return data.authorityAt(request.now()).businessUnitMembers().stream()
        .filter(person -> !excluded.contains(person) && !InvitedPerson.isProvisional(person))
        .min(
            Comparator.comparing((PersonId person) -> !lead.equals(Optional.of(person)))
                .thenComparing(person -> isAway(request, person))
                .thenComparing(person -> data.telephone(person).isEmpty())
                .thenComparingInt(person -> -authors.lastIndexOf(person))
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
