package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.simulation.RoutedReferral.Route;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.cases.PublicReferralRules;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends one {@link RoutedReferral} by each route, and compares with a signed-in referral. An uncle
 * has a conflict of interest in the half-sister's case, and a neighbour in that of the namesakes.
 *
 * <p>A public referral can wait, be declined, open a case, be led by another area or join an
 * existing case. It can join with none of its people, with its relatives or with its subjects. The
 * test compares each route with a signed-in referral. For an accepted referral, the pack, the
 * export and the redacted copy must agree too. The test then opens a second review, whose pack must
 * have the referral.
 *
 * <p>By every route the uncle must read nothing, and the neighbour must keep his access. Once a
 * case has the referral, the refuge is hidden in a stranger's case too, whichever came first.
 */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("However a referral arrives")
class RouteInvariantTest {

  private final Random letters = new Random(1);
  private World world;
  private Observations observations;
  private TenantUser manager;
  private PersonId uncle;
  private PersonId neighbour;

  static List<Policy> policies() {
    return Policy.namedOr(Policy.distinct());
  }

  @ParameterizedTest
  @MethodSource("policies")
  void the_same_people_are_protected_found_shown_and_erased(Policy policy) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      world = World.open(installation, policy, 1);
      observations = new Observations(world, installation);
      manager = world.manager();
      Attempts.submit(options -> world.casework().referralInbox().turn(manager, true, options));
      uncle = world.cast().addUnitReader();
      neighbour = world.cast().addUnitReader();
      Set<String> expected = observe(Route.SIGNED_IN);
      assertThat(expected)
          .contains(
              "name check: mother", "search: sister", "subject access: mother", "case pack: sister")
          .contains("open to the neighbour")
          .doesNotContain("after erasure: subject")
          .noneMatch(line -> line.contains("uncle") || line.contains("housemate"));
      List<String> differences = new ArrayList<>();
      assertThat(expected).anyMatch(line -> line.startsWith("case pack: answer"));
      expected.stream()
          .filter(line -> line.startsWith("case pack: answer"))
          .map(line -> line.replace("case pack", "case second pack"))
          .filter(line -> !expected.contains(line))
          .forEach(line -> differences.add(Route.SIGNED_IN + " lacks " + line));
      for (Route route : publicRoutes()) {
        Set<String> seen = observe(route);
        boolean accepted = route != Route.WAITING && route != Route.DECLINED;
        expected.stream()
            .filter(line -> !seen.contains(line) && (accepted || !line.startsWith("case ")))
            .forEach(line -> differences.add(route + " lacks " + line));
        seen.stream()
            .filter(line -> !expected.contains(line))
            .forEach(line -> differences.add(route + " has " + line));
      }
      assertThat(differences).isEmpty();
    }
  }

  private Set<Route> publicRoutes() {
    Set<Route> routes = EnumSet.complementOf(EnumSet.of(Route.SIGNED_IN));
    if (RoutedReferral.ledElsewhere(world).isEmpty()) {
      routes.remove(Route.LED_ELSEWHERE);
    }
    return routes;
  }

  private void declareConflict(PersonId person, String reference) {
    new AccessChanges(Scene.of(world, reference)).declareConflict(person);
  }

  /** Returns each place with each detail that is found there. */
  private Set<String> observe(Route route) {
    ReviewType type =
        new PublicReferralRules(world.framework()).types(world.clock().today()).get(0);
    RoutedReferral referral = new RoutedReferral(world, type, letters);
    if (route == Route.SIGNED_IN) {
      declareConflict(neighbour, referral.referNamesakes());
    }
    declareConflict(uncle, referral.halfSistersCase);
    String earlierHousemate = referral.referHousemate();
    referral.send(route);
    String laterHousemate = referral.referHousemate();
    Set<String> seen = new TreeSet<>();
    BiConsumer<String, Predicate<String>> look =
        (place, finds) ->
            referral.details.forEach(
                (what, typed) -> {
                  if (finds.test(typed)) {
                    seen.add(place + ": " + what);
                  }
                });
    look.accept("name check", this::isMatched);
    look.accept("search", this::isFound);
    look.accept("subject access", this::isHeld);
    look.accept("uncle", readBy(uncle, referral)::contains);
    if (canOpen(neighbour, referral)) {
      seen.add("open to the neighbour");
    }
    referral.inCase.ifPresent(
        reference -> {
          if (world.casework().cases().view(user(uncle), referral.earlierCase).isPresent()) {
            seen.add("uncle: the subjects' earlier case");
          }
          world.makePack(reference, "review-1");
          Event.REVIEW_OPENED.force(world, reference);
          world.makePack(reference, "review-2");
          Map<String, String> read = observations.of(manager.person(), reference);
          look.accept("case pack", read.get("pack review-1 1")::contains);
          look.accept("case second pack", read.get("pack review-2 1")::contains);
          for (String housemate : List.of(earlierHousemate, laterHousemate)) {
            String export = observations.of(manager.person(), housemate).get("export");
            look.accept("case export of a housemate", export::contains);
          }
          look.accept("case export", read.get("export")::contains);
          look.accept("case redacted copy", read.get("redacted copy")::contains);
        });
    Stream.concat(Stream.of(referral.earlierCase), referral.inCase.stream())
        .distinct()
        .forEach(reference -> erase(reference, referral.details.get("subject")));
    look.accept("after erasure", this::isHeld);
    return seen;
  }

  private boolean isMatched(String typed) {
    return world.read(
        request ->
            !new DisclosureCheck(request)
                .search("We heard of " + typed + ".", SearchScope.ofPublic(CaseIdentifiers.none()))
                .isEmpty());
  }

  private boolean isFound(String typed) {
    var found = world.casework().lists().search(manager, typed, 1);
    return !found.cases().rows().isEmpty() || !found.referrals().rows().isEmpty();
  }

  private boolean isHeld(String typed) {
    return world
        .casework()
        .subjectAccess()
        .search(manager, new PersonQuery(List.of(typed), Optional.empty()), 1)
        .orElseThrow()
        .results()
        .rows()
        .stream()
        .anyMatch(result -> result.toString().contains(typed));
  }

  private String readBy(PersonId person, RoutedReferral referral) {
    return asSent(person, referral).orElse("")
        + referral.inCase.map(reference -> observations.of(person, reference));
  }

  private boolean canOpen(PersonId person, RoutedReferral referral) {
    return referral
        .inCase
        .map(reference -> world.casework().cases().view(user(person), reference).isPresent())
        .orElseGet(() -> asSent(person, referral).isPresent());
  }

  private Optional<String> asSent(PersonId person, RoutedReferral referral) {
    return referral
        .receipt
        .flatMap(reference -> world.casework().referralInbox().view(user(person), reference))
        .flatMap(PublicReferralView::sent)
        .map(sent -> sent.referral().toString());
  }

  private TenantUser user(PersonId person) {
    return world.cast().user(person);
  }

  private void erase(String reference, String name) {
    String member =
        world.openCase(manager, reference).family().subjects().stream()
            .filter(subject -> subject.name().equals(Optional.of(name)))
            .findFirst()
            .orElseThrow()
            .id();
    world.erase(reference, "subject." + member);
  }
}
