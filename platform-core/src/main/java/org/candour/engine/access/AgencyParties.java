package org.candour.engine.access;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.access.Parties.Party;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.involved.AccessRecord.Part;
import org.candour.engine.involved.Concerned.By;
import org.candour.engine.involved.Concerned.Concern;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.History;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;

/**
 * Determines who at an involved agency has access to a case: its contact for the case and the
 * people whom the contact names.
 *
 * <p>Until a contact is set, others stand in (see {@link Standing}). That extends to all the
 * agency's people only if something is requested of it and there is no one else to respond.
 */
record AgencyParties(CaseFile caseFile, Assessment whole, AccessRecord record) {

  Stream<Party> of(String agency, Concern concern) {
    String name = concern.framework().register().agencyName(agency);
    Part part = record.part(agency);
    Stream<Party> named =
        part.people().stream()
            .sorted(Comparator.comparing(PersonId::value))
            .map(
                person ->
                    part.contact().equals(Optional.of(person))
                        ? party(Parties.contact(agency, person), "Contact of " + name)
                        : party(Parties.answers(agency, person), "Answers for " + name));
    if (part.contact().isPresent()) {
      return named;
    }
    String why = concern.saysOf(agency);
    Stream<Party> standIns =
        concern.by() == By.REFERRAL
            ? Stream.of(party(Parties.contact(agency), why))
            : Stream.of(party(Parties.contact(agency), why), party(asked(agency, concern), why));
    return Stream.concat(named, standIns);
  }

  private static Party party(String code, String why) {
    return new Party(code, why, Optional.empty());
  }

  private String asked(String agency, Concern concern) {
    return Stream.concat(Stream.of(concern.review()), whole.reviews().stream())
        .flatMap(
            review -> decides(review.type()).map(b -> Parties.asked(agency, b, review.version())))
        .findFirst()
        .orElseGet(() -> Parties.asked(agency));
  }

  /** Returns the body that decides a review. */
  static Stream<String> decides(ReviewType type) {
    return type.steps().stream()
        .filter(Step.Decision.class::isInstance)
        .map(Step::owner)
        .flatMap(AgencyParties::body)
        .limit(1);
  }

  private static Stream<String> body(Owner owner) {
    return owner instanceof Owner.OfBody it
        ? Stream.of(it.body())
        : owner instanceof Owner.ChairOf it ? Stream.of(it.body()) : Stream.empty();
  }

  /**
   * Returns the people who referred the case for their own agency. The business unit refers on
   * behalf of others and is left out.
   */
  Stream<Party> referrers() {
    return KnownEntry.upTo(whole.knownAt(), caseFile.journal()).stream()
        .filter(known -> known.stands() && known.what() instanceof ReviewOpened)
        .filter(
            known ->
                !Authority.ranThen(known.entry(), caseFile.frameworks(), caseFile.appointments()))
        .map(known -> referrer((ReviewOpened) known.what(), known));
  }

  private Party referrer(ReviewOpened opened, KnownEntry known) {
    History frameworks = caseFile.frameworks();
    String name =
        frameworks
            .version(known.entry().stamp().framework())
            .map(framework -> framework.register().agencyName(opened.agency()))
            .orElse(opened.agency());
    return party(
        Parties.answers(opened.agency(), known.entry().stamp().by().person()),
        "Referred the case for " + name);
  }
}
