package org.candour.web.cases.returns;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.referral.ReferrerService;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.application.people.organisations.ReferrerListing;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.people.organisations.OrganisationContactFields;

/** Lists the agencies and organisations that have not been asked yet, grouped by agency. */
final class AgencyOptionsBuilder {
  private static final int MAX_UNFOLDED = 8;

  private final CaseView view;
  private final RequestTarget target;
  private final DirectoryView directory;
  private final List<AgencyRepresentatives> representatives;
  private final FormData form;
  private final Set<String> selected;
  private final Set<String> withProposedContact;
  private int count;

  AgencyOptionsBuilder(
      CaseView view,
      RequestTarget target,
      DirectoryView directory,
      List<AgencyRepresentatives> representatives,
      FormData form) {
    this.view = view;
    this.target = target;
    this.directory = directory;
    this.representatives = representatives;
    this.form = form;
    this.withProposedContact = ReferrerService.proposedContacts(view, directory).keySet();
    this.selected =
        new HashSet<>(
            form.fields().isEmpty() && target.asked().isEmpty()
                ? linkedToCase()
                : AgencyRequestForm.selectedIn(form));
    if (!form.is(AgencyRequestForm.LISTS_ALL, "yes")) {
      selected.addAll(target.askedUnlessUnticked());
    }
  }

  /** Returns the agencies already linked to the case: the referrer and those asked before. */
  private Set<String> linkedToCase() {
    return Stream.concat(
            Stream.concat(Stream.of(referrer()), target.inherited(view).stream()),
            view.assessment().reviews().stream()
                .flatMap(review -> review.steps().stream())
                .filter(step -> step.step().owner() instanceof Owner.EachInvolvedAgency)
                .flatMap(step -> step.agencies().stream()))
        .collect(Collectors.toSet());
  }

  /** A school or surgery refers under its category, but the request is for the organisation. */
  private String referrer() {
    ReviewStatus review = target.review();
    return view.referrals().all().stream()
        .filter(
            referral ->
                referral.agency().equals(review.agency()) && referral.laterReview().isEmpty())
        .min(Comparator.comparing(referral -> !referral.opened(review)))
        .flatMap(
            referral ->
                ReferrerListing.organisationOf(
                    directory.directory(),
                    view.caller().framework(),
                    referral.agency(),
                    referral.answers(),
                    referral.entry().entry().metadata().recorded()))
        .orElse(review.agency());
  }

  List<AgencyOption.Group> build() {
    Framework version =
        view.frameworks().version(target.review().version()).orElse(view.framework());
    Set<String> askable =
        version.policyAgencies().stream().map(Agency::id).collect(Collectors.toSet());
    // An organisation can be asked even if its agency is newer than the review's policy version.
    return Stream.concat(
            version.policyAgencies().stream().map(Agency::id),
            directory.organisations().stream().map(Organisation::agency))
        .distinct()
        .map(
            agency ->
                group(
                    agency,
                    askable.contains(agency) ? version : view.caller().framework(),
                    askable.contains(agency)))
        .filter(group -> !group.agency().isEmpty() || !group.organisations().isEmpty())
        .toList();
  }

  private AgencyOption.Group group(String agency, Framework version, boolean askable) {
    String name = Organisation.groupName(version.register(), agency);
    List<AgencyOption> itself =
        askable && !target.asked().contains(agency)
            ? List.of(option(agency, name, false))
            : List.of();
    List<AgencyOption> organisations =
        directory.organisations().stream()
            .filter(
                organisation -> organisation.agency().equals(agency) && !organisation.archived())
            .filter(organisation -> !target.asked().contains(organisation.id()))
            .map(organisation -> option(organisation.id(), organisation.displayName(), true))
            .toList();
    return new AgencyOption.Group(
        name,
        itself,
        organisations,
        organisations.size() > MAX_UNFOLDED
            && organisations.stream().noneMatch(AgencyOption::selected));
  }

  private AgencyOption option(String agency, String name, boolean organisation) {
    Optional<AgencyRepresentatives> known =
        representatives.stream().filter(people -> people.agency().equals(agency)).findFirst();
    boolean noRespondent =
        !organisation
            && known
                .filter(people -> people.named().isEmpty() && people.others().isEmpty())
                .isPresent();
    List<OrganisationContact> contacts =
        directory.contactsOf(agency).stream()
            .filter(contact -> contact.invited() || !noRespondent)
            .toList();
    boolean needsContact = contacts.stream().allMatch(contact -> contact.address().isEmpty());
    OrganisationContactFields newContact = AgencyRequestForm.newContact(agency, form);
    // An agency that only the policy asks is not involved yet, so it cannot have a case's contact.
    boolean takesContact = !target.askedUnlessUnticked().contains(agency);
    boolean offersNew =
        takesContact && target.step().isPresent() && (needsContact || !organisation);
    count++;
    return new AgencyOption(
        AgencyRequestForm.AGENCIES + (count > 1 ? "-" + count : ""),
        agency,
        name,
        withProposedContact.contains(agency)
            ? "Its contact details came from the referral. Check them, because that person will be invited to this case"
            : hint(contacts, organisation, needsContact),
        selected.contains(agency),
        organisation || !takesContact ? List.of() : known.map(this::candidates).orElse(List.of()),
        newContact,
        offersNew,
        needsContact);
  }

  private static String hint(
      List<OrganisationContact> contacts, boolean organisation, boolean needsContact) {
    if (needsContact) {
      return contacts.isEmpty() ? "No contact yet" : "No contact with an email address";
    }
    return organisation
        ? Sentence.and(contacts.stream().map(OrganisationContact::name).toList())
        : "";
  }

  private List<Question.Pick> candidates(AgencyRepresentatives agency) {
    String field = AgencyRequestForm.CONTACT + agency.agency();
    String picked =
        form.fields().containsKey(field) ? form.text(field) : agency.proposed().orElse("");
    return agency.hasContact()
        ? List.of()
        : agency.others().stream()
            .map(
                person ->
                    new Question.Pick(
                        person.person(),
                        person.name() + ", " + person.capacity(),
                        person.person().equals(picked)))
            .toList();
  }
}
