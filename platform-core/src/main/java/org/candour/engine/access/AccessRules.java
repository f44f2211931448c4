package org.candour.engine.access;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AccessDecision.AccessReason;
import org.candour.engine.access.Parties.Party;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.CaseParticipants;
import org.candour.engine.participants.CaseParticipants.Involvement;
import org.candour.engine.participants.CaseParticipants.InvolvementKind;
import org.candour.engine.reports.SectionRequests;
import org.candour.engine.validation.Authority;

/**
 * Decides who has access to a case.
 *
 * <p>Access needs a reason: a business unit or scrutineer post, a post or seat involved in one of
 * the case's reviews, taking part for an agency, or a granted request. A conflict of interest
 * overrides every reason.
 */
public record AccessRules(CaseFile caseFile, Assessment whole) {

  public AccessDecision of(PersonId person) {
    return decisions().apply(person);
  }

  /**
   * Decides access from the person's profile at the assessment's time, which a list computes once.
   */
  public AccessDecision of(AccessProfile profile) {
    return decisions(person -> profile).apply(profile.person());
  }

  /** Whether they are in the case only as the family's lead contact, and so act for no agency. */
  public boolean onlyLeadsContact(PersonId person) {
    if (!Contacts.lead(caseFile.journal()).equals(Optional.of(person))) {
      return false;
    }
    AccessProfile profile = profile(person);
    return profile.everyCase().isEmpty()
        && parties().all().stream()
            .filter(party -> party.appliesOn(profile.day()))
            .map(Party::code)
            .filter(profile.parties()::contains)
            .allMatch(Parties.familyLead(person)::equals);
  }

  /** Tests who can open the case and act in it for an agency that they work for. */
  public Predicate<PersonId> admittedForAgency() {
    Function<PersonId, AccessDecision> access = decisions();
    return person -> access.apply(person).open() && !onlyLeadsContact(person);
  }

  AccessProfile profile(PersonId person) {
    return AccessProfile.of(caseFile.frameworks(), caseFile.appointments(), person, whole.about());
  }

  /** Decides for any number of people, finding the case's parties at most once. */
  public Function<PersonId, AccessDecision> decisions() {
    return decisions(this::profile);
  }

  private Function<PersonId, AccessDecision> decisions(Function<PersonId, AccessProfile> profiles) {
    AccessRecord record = AccessRecord.of(caseFile.journal());
    List<Party> current = new LazyList<>(() -> List.copyOf(currentParties(record)));
    List<Party> legacy = new LazyList<>(() -> new LegacyAgencyAccess(caseFile).all().toList());
    return person -> decide(person, record, () -> reasons(profiles.apply(person), current, legacy));
  }

  private AccessDecision decide(
      PersonId person, AccessRecord record, Supplier<List<AccessReason>> reasons) {
    LocalDate day = LondonTime.dayOf(whole.about());
    if (record.excluded().containsKey(person)
        || caseFile.appointmentsAt(whole.about()).heldBy(person, day).isEmpty()) {
      return AccessDecision.denied();
    }
    // A partnership-wide post settles access, so compute the list of reasons only if it is read.
    Authority authority = caseFile.authorityAt(whole.about());
    return authority.partnershipWidePost(person).isPresent()
        ? new AccessDecision(true, new LazyList<>(reasons))
        : new AccessDecision(reasons.get());
  }

  private List<AccessReason> reasons(
      AccessProfile profile, List<Party> current, List<Party> legacy) {
    Map<String, AccessReason> grounds = new LinkedHashMap<>();
    profile
        .everyCase()
        .ifPresent(post -> add(grounds, new AccessReason(post, true, Optional.empty())));
    Consumer<Party> addIfMember =
        party -> {
          if (party.appliesOn(profile.day()) && profile.parties().contains(party.code())) {
            add(grounds, new AccessReason(party.why(), false, party.until()));
          }
        };
    current.forEach(addIfMember);
    if (grounds.isEmpty()) { // checked last, as it needs a second assessment
      legacy.forEach(addIfMember);
    }
    return List.copyOf(grounds.values());
  }

  private static void add(Map<String, AccessReason> grounds, AccessReason ground) {
    grounds.putIfAbsent(ground.message(), ground);
  }

  public Parties parties() {
    AccessRecord record = AccessRecord.of(caseFile.journal());
    Map<String, Party> all = new LinkedHashMap<>();
    List<Involvement> involved = involvements();
    AgencyParties agencies = new AgencyParties(caseFile, whole, record);
    Stream.concat(
            currentParties(record, involved, agencies).stream(),
            new LegacyAgencyAccess(caseFile).all())
        .forEach(party -> all.putIfAbsent(party.code(), party));
    Map<String, List<Party>> listed = new LinkedHashMap<>(readers(record, involved, agencies));
    whole.reviews().stream()
        .filter(BlindSteps::pendingIn)
        .forEach(review -> listed.remove(review.review()));
    return new Parties(List.copyOf(all.values()), listed, record.excluded().keySet());
  }

  /** Takes the snapshot of the case's access, given its parties. */
  public AccessSnapshot snapshot(Parties parties) {
    AccessRecord record = AccessRecord.of(caseFile.journal());
    boolean blind = CaseVisibilityFilter.hasPendingBlindSteps(whole);
    Map<String, AccessSnapshot.Codes> readers = new TreeMap<>();
    parties.readers().forEach((review, all) -> readers.put(review, AccessSnapshot.Codes.of(all)));
    Map<String, Set<String>> declared = new TreeMap<>();
    record.declared().forEach((person, made) -> declared.put(person.value(), new TreeSet<>(made)));
    return new AccessSnapshot(
        AccessSnapshot.Codes.of(parties.all()),
        readers,
        ids(parties.excluded().stream()),
        ids(record.blind().keySet().stream()),
        new AccessSnapshot.Declarations(
            declared,
            ids(OutstandingDeclarations.conflictsEnded(caseFile)),
            whole.matter().isEmpty()),
        new PlanReaders(caseFile, whole).snapshot(),
        blind);
  }

  private static Set<String> ids(Stream<PersonId> people) {
    return people.map(PersonId::value).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The reviews that a person outside the business unit reads in full. */
  Set<String> reviewsReadBy(AccessProfile profile) {
    AccessRecord record = AccessRecord.of(caseFile.journal());
    if (record.excluded().containsKey(profile.person())) {
      return Set.of();
    }
    Map<String, List<Party>> readers =
        readers(record, involvements(), new AgencyParties(caseFile, whole, record));
    readers
        .values()
        .removeIf(
            parties ->
                parties.stream()
                    .noneMatch(
                        party ->
                            party.appliesOn(profile.day())
                                && profile.parties().contains(party.code())));
    return Set.copyOf(readers.keySet());
  }

  /** The full readers of each review, besides the business unit and the scrutineer. */
  private Map<String, List<Party>> readers(
      AccessRecord record, List<Involvement> involved, AgencyParties agencies) {
    Map<String, List<Party>> readers = new LinkedHashMap<>();
    whole
        .reviews()
        .forEach(review -> readers.put(review.review(), new ArrayList<>(granted(record))));
    involved.stream()
        .filter(Involvement::readsReview)
        .forEach(
            concern ->
                readers
                    .computeIfAbsent(concern.review().review(), review -> new ArrayList<>())
                    .addAll(readers(concern, agencies)));
    return readers;
  }

  /**
   * A step of the chair's makes the other members readers only if no post or seat is named to
   * chair.
   */
  private List<Party> readers(Involvement concern, AgencyParties agencies) {
    List<Party> chairs =
        concern.owner() instanceof Owner.ChairOf chair ? chair(chair, concern).toList() : List.of();
    return chairs.isEmpty() ? parties(concern, agencies).toList() : chairs;
  }

  private List<Involvement> involvements() {
    return new CaseParticipants(caseFile, whole).all().toList();
  }

  private static List<Party> granted(AccessRecord record) {
    return record.given().entrySet().stream()
        .map(
            grant ->
                new Party(
                    Parties.person(grant.getKey()),
                    "Access granted until " + LondonTime.format(grant.getValue()),
                    Optional.of(grant.getValue())))
        .toList();
  }

  /** Returns the case's current parties, including people granted access on request. */
  private Collection<Party> currentParties(AccessRecord record) {
    return currentParties(record, involvements(), new AgencyParties(caseFile, whole, record));
  }

  private Collection<Party> currentParties(
      AccessRecord record, List<Involvement> involved, AgencyParties agencies) {
    Map<String, Party> all = new LinkedHashMap<>();
    Stream.concat(
            agencies.referrers(),
            withoutRepeats(involved).stream().flatMap(concern -> parties(concern, agencies)))
        .forEach(party -> all.putIfAbsent(party.code(), party));
    granted(record).forEach(party -> all.put(party.code(), party));
    if (whole.matter().isPresent()) {
      SectionRequests.in(caseFile.journal())
          .authors()
          .map(Parties::person)
          .forEach(
              code ->
                  all.putIfAbsent(
                      code, new Party(code, "Asked to write a section", Optional.empty())));
    }
    Contacts.lead(caseFile.journal())
        .map(Parties::familyLead)
        .ifPresent(
            code ->
                all.put(code, new Party(code, "Lead contact for the family", Optional.empty())));
    return all.values();
  }

  /**
   * A post or body often owns many steps of a review. Each gives the same parties, and only the
   * first one's reason is shown. An agency's parties depend on the step.
   */
  private static List<Involvement> withoutRepeats(List<Involvement> involved) {
    record Role(Owner owner, String review, boolean onlyGrantsTime) {}
    Set<Role> seen = new HashSet<>();
    List<Involvement> first = new ArrayList<>();
    for (Involvement concern : involved) {
      boolean onlyGrantsTime = concern.by() == InvolvementKind.MORE_TIME;
      if (concern.owner() instanceof Owner.OfAgency
          || seen.add(new Role(concern.owner(), concern.review().review(), onlyGrantsTime))) {
        first.add(concern);
      }
    }
    return first;
  }

  private Stream<Party> parties(Involvement concern, AgencyParties agencies) {
    Owner owner = concern.owner();
    if (owner instanceof Owner.HolderOf holderOf) {
      String why = post(holderOf.post(), concern).why();
      return Parties.holders(new ReviewRoles(caseFile, concern.review()), holderOf.post())
          .map(code -> new Party(code, why, Optional.empty()));
    }
    if (owner instanceof Owner.OfAgency ofAgency) {
      return agencies.of(ofAgency.agency(), concern);
    }
    if (owner instanceof Owner.OfBody ofBody) {
      return body(ofBody.body(), concern);
    }
    if (owner instanceof Owner.ChairOf chairOf) {
      return Stream.concat(
          chair(chairOf, concern),
          concern.by() == InvolvementKind.MORE_TIME
              ? Stream.empty()
              : body(chairOf.body(), concern));
    }
    return Stream.empty();
  }

  private static Party post(String post, Involvement concern) {
    String name = concern.framework().register().postName(post);
    return new Party(Parties.post(post), name + ": " + concern.why(), Optional.empty());
  }

  private Stream<Party> chair(Owner.ChairOf owner, Involvement concern) {
    Framework framework = concern.framework();
    return Optional.ofNullable(framework.bodies().get(owner.body())).stream()
        .map(constitution -> constitution.body().chair())
        .map(
            rule ->
                rule.chair(whole.facts(), LondonTime.dayOf(whole.about()), framework.register()))
        .flatMap(
            chair ->
                Stream.concat(
                    chair.posts().stream().sorted().map(post -> post(post, concern)),
                    chair.seat().stream().map(seat -> member(owner.body(), seat, concern))));
  }

  private static Party member(String body, Seat seat, Involvement concern) {
    return new Party(
        Parties.chair(body, concern.framework().version()),
        seat.name() + ": " + concern.why(),
        Optional.empty());
  }

  /**
   * Unconditional seats share the body's party code. Conditional seats that apply to this case each
   * have their own.
   */
  private Stream<Party> body(String id, Involvement concern) {
    Constitution constitution = concern.framework().bodies().get(id);
    if (constitution == null) {
      return Stream.empty();
    }
    Body body = constitution.body();
    String why = body.name() + " " + concern.message();
    return body.seatsFor(whole.facts()).stream()
        .map(
            seat ->
                new Party(
                    Parties.member(body, seat, concern.framework().version()),
                    why,
                    Optional.empty()))
        .distinct();
  }
}
