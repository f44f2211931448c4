package org.candour.engine.access;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.Parties.Party;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.AccessRecord.Representatives;
import org.candour.engine.participants.CaseParticipants.Involvement;
import org.candour.engine.participants.CaseParticipants.InvolvementKind;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;

/**
 * Determines who at an involved agency has access to a case: its contact for the case and the
 * people whom the contact names.
 *
 * <p>Until a contact is set, others stand in (see {@link AccessProfile}). That extends to all the
 * agency's people only if something is requested of it and there is no one else to respond.
 */
record AgencyParties(CaseFile caseFile, Assessment whole, AccessRecord record) {

  Stream<Party> of(String agency, Involvement concern) {
    String name = concern.framework().register().agencyName(agency);
    Representatives part = record.representativesOf(agency);
    Stream<Party> named =
        part.people().stream()
            .sorted(Comparator.comparing(PersonId::value))
            .map(
                person ->
                    part.contact().equals(Optional.of(person))
                        ? party(Parties.contact(agency, person), "Contact for " + name)
                        : party(
                            Parties.representative(agency, person), "Representative of " + name));
    if (part.contact().isPresent()) {
      return named;
    }
    String why = concern.describe(agency);
    Stream<Party> standIns =
        concern.by() == InvolvementKind.REFERRAL
            ? Stream.of(party(Parties.contact(agency), why))
            : Stream.of(
                party(Parties.contact(agency), why), party(fallbackCode(agency, concern), why));
    return Stream.concat(named, standIns);
  }

  private static Party party(String code, String why) {
    return new Party(code, why, Optional.empty());
  }

  private String fallbackCode(String agency, Involvement concern) {
    return Stream.concat(Stream.of(concern.review()), whole.reviews().stream())
        .flatMap(
            review ->
                decidingBody(review.type()).map(b -> Parties.fallback(agency, b, review.version())))
        .findFirst()
        .orElseGet(() -> Parties.fallback(agency));
  }

  /** Returns the body that decides a review. */
  static Stream<String> decidingBody(ReviewType type) {
    return type.derivedFromSteps(DecidingBody.class, () -> DecidingBody.of(type)).id().stream();
  }

  private record DecidingBody(Optional<String> id) {
    /**
     * A decision on the way to the main one comes before any other, wherever it is written. A
     * policy without {@code measured by} keeps its written order, on which stored access relies.
     */
    static DecidingBody of(ReviewType type) {
      List<Step.Decision> main =
          type.measuredBy().isEmpty() ? List.of() : ReviewOutcome.mainDecisions(type);
      Comparator<Step> leadingFirst =
          Comparator.comparing(
              step ->
                  main.stream()
                      .noneMatch(decision -> type.from(step.id()).contains(decision.id())));
      return new DecidingBody(
          type.steps().stream()
              .filter(Step.Decision.class::isInstance)
              .sorted(leadingFirst)
              .map(Step::owner)
              .flatMap(owner -> owner.bodyId().stream())
              .findFirst());
    }
  }

  /**
   * Returns the people who referred the case for their own agency. The business unit refers on
   * behalf of others and is left out.
   */
  Stream<Party> referrers() {
    return caseFile
        .journal()
        .asOf(whole.knownAt())
        .activeEntries(ReviewOpened.class)
        .filter(known -> !((ReviewOpened) known.event()).agency().isEmpty())
        .filter(known -> whole.matter().isEmpty())
        .filter(
            known ->
                !Authority.recordedByBusinessUnit(
                    known.entry(), caseFile.frameworks(), caseFile.appointments()))
        .map(known -> referrer((ReviewOpened) known.event(), known));
  }

  private Party referrer(ReviewOpened opened, KnownEntry known) {
    FrameworkHistory frameworks = caseFile.frameworks();
    String name =
        frameworks
            .version(known.entry().metadata().framework())
            .map(framework -> framework.register().agencyName(opened.agency()))
            .orElse(opened.agency());
    return party(
        Parties.representative(opened.agency(), known.entry().metadata().by().person()),
        "Referred the case for " + name);
  }
}
