package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.AgencyStandIns;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Resolves a recipient named in the policy to the people to notify about a review. An agency
 * resolves to its representatives in the case. People with a conflict of interest are always left
 * out.
 */
public record RecipientResolver(CaseFile caseFile, Assessment whole, ReviewStatus review) {

  /** Returns the people to notify; none for a recipient outside the service. */
  public Set<PersonId> people(Owner recipient) {
    Set<PersonId> excluded = access().excluded().keySet();
    return resolve(recipient)
        .filter(person -> !excluded.contains(person))
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns everyone whom a duty notifies. A plan that goes to the agencies also goes to the owners
   * of its actions, whose agency may have sent no return.
   */
  public Set<PersonId> notifiedBy(Step.Obligation duty) {
    return Stream.concat(
            duty.recipients().stream().flatMap(recipient -> people(recipient).stream()),
            circulatedBy(duty)
                .flatMap(this::ownersOf)
                .filter(person -> !authority().isBusinessUnit(person)))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the agencies that own an action in a circulated plan, but have no one to notify. */
  public List<String> unreachableActionOwners(Step.Obligation duty) {
    return circulatedBy(duty)
        .filter(action -> ownersOf(action).findAny().isEmpty())
        .flatMap(
            action ->
                caseFile.frameworkOf(review).stream()
                    .map(version -> version.register().agencyName(action.agency())))
        .distinct()
        .toList();
  }

  /** Returns the actions in the plan that a duty sends to the agencies, if it sends one. */
  private Stream<ActionStatus> circulatedBy(Step.Obligation duty) {
    boolean circulatesPlan =
        duty.items().fills(StepItems.Makes.ACTIONS)
            && duty.recipients().stream().anyMatch(Owner.ByAgency.class::isInstance);
    return circulatesPlan
        ? whole.plan().ofReview(review.review()).actions().stream()
            .filter(action -> action.state() != ActionStatus.State.GIVEN_UP)
        : Stream.empty();
  }

  private Stream<PersonId> ownersOf(ActionStatus action) {
    ActionOwners owners = ActionOwners.of(caseFile, authority());
    return peopleMatching(person -> owners.isAssignedTo(person, action, false));
  }

  /** Returns the names of the recipients for which the service has no one to notify. */
  public List<String> unreachable(Owner recipient) {
    Optional<Framework> version = caseFile.frameworkOf(review);
    Set<PersonId> excluded = access().excluded().keySet();
    if (recipient instanceof Owner.HolderOf holderOf
        && version.filter(framework -> requiredInEveryAgency(holderOf, framework)).isPresent()) {
      Set<PersonId> people = people(recipient);
      return version.get().localAgencies().stream()
          .filter(agency -> people.stream().noneMatch(person -> holdsFor(person, holderOf, agency)))
          .map(Agency::name)
          .toList();
    }
    Optional<Set<String>> agencies = version.flatMap(framework -> agencies(recipient, framework));
    if (agencies.isEmpty()) {
      return people(recipient).isEmpty() ? List.of(recipient.name()) : List.of();
    }
    return agencies.get().stream() // empty if no agency is involved
        .filter(agency -> representatives(agency).allMatch(excluded::contains))
        .map(agency -> version.orElseThrow().register().agencyName(agency))
        .toList();
  }

  /**
   * Returns the address in a referral that someone else entered, if the recipient is its referrer.
   */
  public Optional<String> referrerAddress(Owner recipient) {
    return openings()
        .filter(opening -> recipient instanceof Owner.WhoeverReferred && !isOwnReferral(opening))
        .flatMap(opening -> Referrer.detail(opening.event().answers(), Referrer.EMAIL).stream())
        .findFirst();
  }

  private boolean isOwnReferral(KnownEntry opening) {
    Authority authority = authority();
    PersonId person = opening.entry().metadata().by().person();
    return authority.represents(person, agencyOf(opening)) && !authority.isBusinessUnit(person);
  }

  /** Returns the opening of the review, after those of any that it replaced or was decided in. */
  private Stream<KnownEntry> openings() {
    Journal journal = caseFile.journal().asOf(whole.knownAt());
    SetAsideReviews setAside = SetAsideReviews.in(journal);
    String referred =
        ReviewChain.in(journal)
            .decidedIn(review.review())
            .reduce(review.review(), (later, earlier) -> earlier);
    return journal
        .activeEntries(ReviewOpened.class)
        .filter(
            known ->
                setAside
                    .carriedOnBy(((ReviewOpened) known.event()).review())
                    .equals(setAside.carriedOnBy(referred)));
  }

  private static String agencyOf(KnownEntry opening) {
    return ((ReviewOpened) opening.event()).agency();
  }

  /** Returns whether every agency must have its own holder of the post. */
  private static boolean requiredInEveryAgency(Owner.HolderOf recipient, Framework version) {
    return Optional.ofNullable(version.posts().get(recipient.post()))
        .filter(Post::inEvery)
        .isPresent();
  }

  private boolean holdsFor(PersonId person, Owner.HolderOf recipient, Agency agency) {
    Authority authority = authority();
    return authority.appointments().heldBy(person, authority.day()).stream()
        .anyMatch(
            appointment ->
                appointment.agency().equals(agency.id())
                    && appointment.holding() instanceof HoldsPost holdsPost
                    && holdsPost.post().equals(recipient.post()));
  }

  private AccessRecord access() {
    return AccessRecord.of(caseFile.journal());
  }

  private Authority authority() {
    return caseFile.authorityAt(whole.about());
  }

  private Stream<PersonId> resolve(Owner recipient) {
    Optional<Framework> version = caseFile.frameworks().version(review.version());
    if (version.isEmpty()) {
      return Stream.empty();
    }
    if (recipient instanceof Owner.WhoeverReferred) {
      return openings().flatMap(this::referrers);
    }
    Optional<Set<String>> agencies = agencies(recipient, version.get());
    if (agencies.isPresent()) {
      return agencies.get().stream().flatMap(this::representatives);
    }
    Authority authority = authority();
    Owner.ResolutionContext seats = authority.seats(version.get(), whole.facts());
    return peopleMatching(
        person ->
            recipient.isHeldBy(person, authority.day(), seats)
                && new ReviewRoles(caseFile, review).admits(recipient, person, authority));
  }

  private Stream<PersonId> peopleMatching(Predicate<PersonId> condition) {
    Authority authority = authority();
    return authority.people().filter(condition);
  }

  /** Returns the agencies that a recipient refers to, or empty if it is not an agency. */
  private Optional<Set<String>> agencies(Owner recipient, Framework version) {
    if (recipient instanceof Owner.OfAgency ofAgency) {
      return Optional.of(Set.of(ofAgency.agency()));
    }
    if (recipient instanceof Owner.AgencyTagged agencyTagged) {
      return Optional.of(
          version.agencies().values().stream()
              .filter(agency -> agency.tags().contains(agencyTagged.tag()))
              .map(Agency::id)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
    return recipient instanceof Owner.ByAgency byAgency
        ? Optional.of(byAgency.asked(involved(), version.register()))
        : Optional.empty();
  }

  private Set<String> involved() {
    return new ReviewAgencies(caseFile, whole.knownAt(), review).involved();
  }

  /**
   * Returns the agency's contact in the case; failing that, the holders of the policy's contact
   * post; failing that, its people with access to the case.
   */
  private Stream<PersonId> representatives(String agency) {
    Authority authority = authority();
    Optional<PersonId> contact =
        access()
            .representativesOf(agency)
            .contact()
            .filter(
                person ->
                    authority.appointments().agenciesOf(person, authority.day()).contains(agency));
    if (contact.isPresent()) {
      return contact.stream();
    }
    Set<PersonId> standIns = new AgencyStandIns(authority).contacts(agency);
    return standIns.isEmpty()
        ? peopleMatching(
                person -> authority.represents(person, agency) && !authority.isBusinessUnit(person))
            .filter(new AccessRules(caseFile, whole).admittedForAgency())
        : standIns.stream();
  }

  /**
   * Returns the referrer while they still represent their agency, otherwise the agency's
   * representatives.
   */
  private Stream<PersonId> referrers(KnownEntry opening) {
    String agency = agencyOf(opening);
    if (agency.isEmpty() && !review.type().isMatter()) {
      return Stream.empty(); // an unlisted organisation has no users
    }
    return isOwnReferral(opening)
        ? Stream.of(opening.entry().metadata().by().person())
        : representatives(agency);
  }

  /** Whether a notice is meant for this person, or for an agency that they speak for. */
  boolean includes(Owner recipient, PersonId person) {
    Authority authority = authority();
    if (recipient instanceof Owner.WhoeverReferred) {
      return openings().anyMatch(opening -> authority.represents(person, agencyOf(opening)));
    }
    return caseFile
        .frameworks()
        .version(review.version())
        .flatMap(version -> agencies(recipient, version))
        .map(agencies -> agencies.stream().anyMatch(agency -> authority.represents(person, agency)))
        .orElseGet(() -> people(recipient).contains(person));
  }
}
