package org.candour.engine.access;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.candour.body.Body;
import org.candour.body.Seat;
import org.candour.engine.access.AccessGrounds.Ground;
import org.candour.engine.access.Parties.Party;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.involved.Concerned;
import org.candour.engine.involved.Concerned.By;
import org.candour.engine.involved.Concerned.Concern;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.WhenRead;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Constitution;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Decides who has access to a case.
 *
 * <p>Access needs a reason: a business unit or scrutineer post, a post or seat involved in one of
 * the case's reviews, taking part for an agency, or a granted request. A conflict of interest
 * overrides every reason.
 */
public record AccessRules(CaseFile caseFile, Assessment whole) {

  public AccessGrounds of(PersonId person) {
    LocalDate day = Civil.dayOf(whole.about());
    AccessRecord record = AccessRecord.of(caseFile.journal());
    if (record.excluded().containsKey(person)
        || caseFile.held(whole.about()).heldBy(person, day).isEmpty()) {
      return AccessGrounds.closed();
    }
    // A partnership-wide post settles access, so compute the list of reasons only if it is read.
    Authority authority =
        Authority.at(whole.about(), caseFile.frameworks(), caseFile.appointments());
    return authority.office(person).isPresent()
        ? new AccessGrounds(true, new WhenRead<>(() -> grounds(person, day, record)))
        : new AccessGrounds(grounds(person, day, record));
  }

  private List<Ground> grounds(PersonId person, LocalDate day, AccessRecord record) {
    Standing standing =
        Standing.of(caseFile.frameworks(), caseFile.appointments(), person, whole.about());
    Map<String, Ground> grounds = new LinkedHashMap<>();
    standing.everyCase().ifPresent(post -> add(grounds, new Ground(post, true, Optional.empty())));
    Consumer<Party> opens =
        party -> {
          if (party.on(day) && standing.parties().contains(party.code())) {
            add(grounds, new Ground(party.why(), false, party.until()));
          }
        };
    now(record).forEach(opens);
    if (grounds.isEmpty()) { // checked last, as it needs a second assessment
      new FormerOpenings(caseFile).all().forEach(opens);
    }
    return List.copyOf(grounds.values());
  }

  private static void add(Map<String, Ground> grounds, Ground ground) {
    grounds.putIfAbsent(ground.says(), ground);
  }

  public Parties parties() {
    AccessRecord record = AccessRecord.of(caseFile.journal());
    Map<String, Party> all = new LinkedHashMap<>();
    Stream.concat(now(record).stream(), new FormerOpenings(caseFile).all())
        .forEach(party -> all.putIfAbsent(party.code(), party));
    Map<String, List<Party>> listed = new LinkedHashMap<>(readers(record));
    whole.reviews().stream()
        .filter(BlindSteps::pendingIn)
        .forEach(review -> listed.remove(review.review()));
    return new Parties(List.copyOf(all.values()), listed, record.excluded().keySet());
  }

  /** The reviews that a person outside the business unit reads in full. */
  Set<String> reviewsReadBy(PersonId person) {
    Standing standing =
        Standing.of(caseFile.frameworks(), caseFile.appointments(), person, whole.about());
    AccessRecord record = AccessRecord.of(caseFile.journal());
    if (record.excluded().containsKey(person)) {
      return Set.of();
    }
    Map<String, List<Party>> readers = readers(record);
    readers
        .values()
        .removeIf(
            parties ->
                parties.stream()
                    .noneMatch(
                        party ->
                            party.on(standing.day()) && standing.parties().contains(party.code())));
    return Set.copyOf(readers.keySet());
  }

  /** The full readers of each review, besides the business unit and the scrutineer. */
  private Map<String, List<Party>> readers(AccessRecord record) {
    AgencyParties agencies = new AgencyParties(caseFile, whole, record);
    Map<String, List<Party>> readers = new LinkedHashMap<>();
    whole
        .reviews()
        .forEach(review -> readers.put(review.review(), new ArrayList<>(granted(record))));
    new Concerned(caseFile, whole)
        .all()
        .filter(Concern::readsReview)
        .forEach(
            concern ->
                readers
                    .computeIfAbsent(concern.review().review(), review -> new ArrayList<>())
                    .addAll(readers(concern, agencies)));
    return readers;
  }

  /** A step of the chair's makes the other members readers only if no post is named to chair. */
  private List<Party> readers(Concern concern, AgencyParties agencies) {
    List<Party> chairs =
        concern.owner() instanceof Owner.ChairOf chair ? chair(chair, concern).toList() : List.of();
    return chairs.isEmpty() ? parties(concern, agencies).toList() : chairs;
  }

  private static List<Party> granted(AccessRecord record) {
    return record.given().entrySet().stream()
        .map(
            grant ->
                new Party(
                    Parties.person(grant.getKey()),
                    "On request, until " + Civil.words(grant.getValue()),
                    Optional.of(grant.getValue())))
        .toList();
  }

  /** Returns the case's current parties, including people granted access on request. */
  private Collection<Party> now(AccessRecord record) {
    Map<String, Party> all = new LinkedHashMap<>();
    AgencyParties agencies = new AgencyParties(caseFile, whole, record);
    Stream.concat(
            agencies.referrers(),
            new Concerned(caseFile, whole).all().flatMap(concern -> parties(concern, agencies)))
        .forEach(party -> all.putIfAbsent(party.code(), party));
    granted(record).forEach(party -> all.put(party.code(), party));
    return all.values();
  }

  private Stream<Party> parties(Concern concern, AgencyParties agencies) {
    Owner owner = concern.owner();
    if (owner instanceof Owner.HolderOf it) {
      return Stream.of(post(it.post(), concern));
    }
    if (owner instanceof Owner.OfAgency it) {
      return agencies.of(it.agency(), concern);
    }
    if (owner instanceof Owner.OfBody it) {
      return body(it.body(), concern);
    }
    return owner instanceof Owner.ChairOf it
        ? Stream.concat(
            chair(it, concern),
            concern.by() == By.MORE_TIME ? Stream.empty() : body(it.body(), concern))
        : Stream.empty();
  }

  private static Party post(String post, Concern concern) {
    String name = concern.framework().register().postName(post);
    return new Party(Parties.post(post), name + ": " + concern.why(), Optional.empty());
  }

  private Stream<Party> chair(Owner.ChairOf owner, Concern concern) {
    Framework framework = concern.framework();
    return Optional.ofNullable(framework.bodies().get(owner.body())).stream()
        .map(its -> its.body().chair())
        .map(rule -> rule.chair(whole.facts(), Civil.dayOf(whole.about()), framework.register()))
        .flatMap(chair -> chair.posts().stream().sorted())
        .map(post -> post(post, concern));
  }

  /**
   * Unconditional seats share the body's party code. Conditional seats that apply to this case each
   * have their own.
   */
  private Stream<Party> body(String id, Concern concern) {
    Constitution its = concern.framework().bodies().get(id);
    if (its == null) {
      return Stream.empty();
    }
    Body body = its.body();
    String why = body.name() + " " + concern.says();
    return body.seatsFor(whole.facts()).stream()
        .map(seat -> new Party(code(body, seat, concern.framework()), why, Optional.empty()))
        .distinct();
  }

  private static String code(Body body, Seat seat, Framework framework) {
    return seat.onlyWhen().isEmpty()
        ? Parties.body(body.id(), framework.version())
        : Parties.seat(body.id(), seat.id(), framework.version());
  }
}
