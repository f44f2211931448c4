package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.Agency;
import org.candour.body.Post;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.HoldsPost;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.involved.StandIns;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.pathway.Owner;
import org.candour.tenancy.PersonId;

/**
 * Resolves a recipient named in the policy to the people to notify about a review. An agency
 * resolves to its representatives in the case. People with a conflict of interest are always left
 * out.
 */
public record WhoIsTold(CaseFile caseFile, Assessment whole, ReviewStanding review) {

  /** Returns the people to notify; none for a recipient outside the service. */
  public Set<PersonId> people(Owner told) {
    Set<PersonId> kept = access().excluded().keySet();
    return meant(told)
        .filter(person -> !kept.contains(person))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the names of the recipients for which the service has no one to notify. */
  public List<String> otherwise(Owner told) {
    Optional<Framework> version = caseFile.frameworks().version(review.version());
    Set<PersonId> kept = access().excluded().keySet();
    if (told instanceof Owner.HolderOf it && version.filter(its -> inEvery(it, its)).isPresent()) {
      Set<PersonId> people = people(told);
      return version.get().agencies().values().stream()
          .filter(agency -> people.stream().noneMatch(person -> holdsFor(person, it, agency)))
          .map(Agency::name)
          .toList();
    }
    Optional<Set<String>> agencies = version.flatMap(its -> agencies(told, its));
    if (agencies.isEmpty()) {
      return people(told).isEmpty() ? List.of(told.name()) : List.of();
    }
    return agencies.get().stream() // empty if no agency is involved
        .filter(agency -> answering(agency).allMatch(kept::contains))
        .map(agency -> version.orElseThrow().register().agencyName(agency))
        .toList();
  }

  /** Returns whether every agency must have its own holder of the post. */
  private static boolean inEvery(Owner.HolderOf told, Framework version) {
    return Optional.ofNullable(version.posts().get(told.post())).filter(Post::inEvery).isPresent();
  }

  private boolean holdsFor(PersonId person, Owner.HolderOf told, Agency agency) {
    Authority authority = authority();
    return authority.held().heldBy(person, authority.day()).stream()
        .anyMatch(
            one ->
                one.agency().equals(agency.id())
                    && one.holding() instanceof HoldsPost it
                    && it.post().equals(told.post()));
  }

  private AccessRecord access() {
    return AccessRecord.of(caseFile.journal());
  }

  private Authority authority() {
    return Authority.at(whole.about(), caseFile.frameworks(), caseFile.appointments());
  }

  private Stream<PersonId> meant(Owner told) {
    Optional<Framework> version = caseFile.frameworks().version(review.version());
    if (version.isEmpty()) {
      return Stream.empty();
    }
    if (told instanceof Owner.WhoeverReferred) {
      return referrers();
    }
    Optional<Set<String>> agencies = agencies(told, version.get());
    if (agencies.isPresent()) {
      return agencies.get().stream().flatMap(this::answering);
    }
    Authority authority = authority();
    Owner.Seats seats = authority.seats(version.get(), whole.facts());
    return everybody(person -> told.isHeldBy(person, authority.day(), seats));
  }

  private Stream<PersonId> everybody(Predicate<PersonId> which) {
    Authority authority = authority();
    return authority.held().on(authority.day()).map(Appointment::person).distinct().filter(which);
  }

  /** Returns the agencies that a recipient refers to, or empty if it is not an agency. */
  private Optional<Set<String>> agencies(Owner told, Framework version) {
    if (told instanceof Owner.OfAgency it) {
      return Optional.of(Set.of(it.agency()));
    }
    if (told instanceof Owner.AgencyTagged it) {
      return Optional.of(
          version.agencies().values().stream()
              .filter(agency -> agency.tags().contains(it.tag()))
              .map(Agency::id)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
    return told instanceof Owner.ByAgency it
        ? Optional.of(it.asked(involved(), version.register()))
        : Optional.empty();
  }

  private Set<String> involved() {
    return new CaseRecord(whole.knownAt(), caseFile)
        .review(review.review())
        .map(ReviewRecord::involved)
        .orElse(Set.of());
  }

  /**
   * Returns the agency's contact in the case; failing that, the holders of the policy's contact
   * post; failing that, its people with access to the case.
   */
  private Stream<PersonId> answering(String agency) {
    Authority authority = authority();
    Optional<PersonId> contact =
        access()
            .part(agency)
            .contact()
            .filter(
                person -> authority.held().agenciesOf(person, authority.day()).contains(agency));
    if (contact.isPresent()) {
      return contact.stream();
    }
    Set<PersonId> standIns = new StandIns(authority).contacts(agency);
    return standIns.isEmpty()
        ? everybody(
            person ->
                authority.speaksFor(person, agency)
                    && !authority.runs(person)
                    && new AccessRules(caseFile, whole).of(person).open())
        : standIns.stream();
  }

  /**
   * Returns the referrer while they still represent their agency, otherwise the agency's
   * representatives.
   */
  private Stream<PersonId> referrers() {
    Authority authority = authority();
    return KnownEntry.upTo(whole.knownAt(), caseFile.journal()).stream()
        .filter(known -> known.stands() && known.what() instanceof ReviewOpened)
        .filter(known -> ((ReviewOpened) known.what()).review().equals(review.review()))
        .flatMap(
            known -> {
              PersonId person = known.entry().stamp().by().person();
              return authority.speaksFor(person, review.agency()) && !authority.runs(person)
                  ? Stream.of(person)
                  : answering(review.agency());
            });
  }

  /** Whether a notice is meant for this person, or for an agency that they speak for. */
  boolean includes(Owner told, PersonId person) {
    Authority authority = authority();
    if (told instanceof Owner.WhoeverReferred) {
      return authority.speaksFor(person, review.agency());
    }
    return caseFile
        .frameworks()
        .version(review.version())
        .flatMap(version -> agencies(told, version))
        .map(agencies -> agencies.stream().anyMatch(agency -> authority.speaksFor(person, agency)))
        .orElseGet(() -> people(told).contains(person));
  }
}
