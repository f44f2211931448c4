package org.candour.deploy.opening;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.ComingRound;
import org.candour.casework.people.AccountProfile;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Policies;
import org.candour.casework.secret.MadeLink;
import org.candour.casework.store.Store;
import org.candour.config.published.PublishedPolicies;
import org.candour.criteria.Value;
import org.candour.operating.Joining;
import org.candour.operating.Joining.Standing;
import org.candour.operating.NewPartnership;
import org.candour.operating.NewPartnership.FirstRunner;
import org.candour.operating.OpenPartnership;
import org.candour.operating.Operating;
import org.candour.operating.OperatorDesk;
import org.candour.operating.ServiceOperators;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("An operator of the service")
class OperatorTest {
  private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");
  private static final PublishedPolicies TEXTS = OwnDatabase.TEXTS;
  private static final PersonId ROBIN = new PersonId("robin");
  private static final PersonId JO = new PersonId("jo");
  private static final ServiceOperators OPERATORS = new ServiceOperators(List.of("robin"));

  private static OwnDatabase own;
  private static Store store;

  @BeforeAll
  static void start() throws Exception {
    own = OwnDatabase.start();
    store = own.store();
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  private static OperatorDesk desk(Instant at) {
    return new Operating(OPERATORS, store, TEXTS, InstantSource.fixed(at)).as(ROBIN).orElseThrow();
  }

  private static Joining joining(Instant at) {
    InstantSource clock = InstantSource.fixed(at);
    Policies policies = new Policies(TEXTS);
    return new Joining(
        store,
        new FirstPeople(store, policies, clock),
        new ComingRound(store, policies, clock),
        OPERATORS,
        new Casework(store, policies, clock),
        clock);
  }

  private static Casework casework() {
    return own.at(NOW);
  }

  private static NewPartnership called(String name) {
    return new NewPartnership(
        name,
        "england-and-wales",
        "children",
        new FirstRunner("Jo Hartley", "council", "business-manager"));
  }

  private static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> it) {
      return it.now();
    }
    throw new AssertionError(outcome);
  }

  private static Standing join(MadeLink link, PersonId person, Instant at) {
    return joining(at)
        .join(link.partnership().value(), link.secret().words(), person, AccountProfile.UNKNOWN)
        .standing();
  }

  @Test
  void is_whoever_the_setting_names_and_nobody_else() {
    Operating operating = new Operating(OPERATORS, store, TEXTS, InstantSource.fixed(NOW));
    assertTrue(operating.as(ROBIN).isPresent());
    assertEquals(Optional.empty(), operating.as(JO));
  }

  @Test
  void opens_a_partnership_whose_first_person_refers_a_case_at_once() {
    MadeLink link = done(desk(NOW).open(called("Ashmere \"Safe\": Children & Co")));
    assertEquals("ashmere-safe", link.partnership().value());
    assertEquals(Standing.OPEN, join(link, JO, NOW));
    Who jo = new Who(link.partnership(), JO);
    Caller caller = casework().partnerships().caller(jo).orElseThrow();
    assertEquals("Jo Hartley", caller.name());
    assertEquals("Ashmere \"Safe\": Children & Co", caller.framework().name());
    assertTrue(caller.runs());
    CaseView first = done(refer(jo));
    assertTrue(first.reference().endsWith("-2026-0001"), first.reference());
  }

  private static Outcome<CaseView> refer(Who who) {
    return casework()
        .cases()
        .refer(
            who,
            new Command.Refer(
                "rapid-review",
                "council",
                Map.of("abuse", new Value.Choice("suspected"), "died", new Value.YesNo(true)),
                Map.of()),
            Terms.now());
  }

  @Test
  void is_told_everything_that_is_wrong_at_once() {
    Outcome<MadeLink> outcome =
        desk(NOW).open(new NewPartnership(" ", "atlantis", "none", new FirstRunner("", "x", "y")));
    assertEquals(
        List.of("name", "region", "template", "person"),
        ((Outcome.Refused<?>) assertInstanceOf(Outcome.Refused.class, outcome))
            .reasons().stream().map(reason -> reason.field().orElse("")).toList());
  }

  @Test
  void cannot_open_one_of_the_same_name_twice() {
    done(desk(NOW).open(called("Twinford")));
    assertInstanceOf(Outcome.Refused.class, desk(NOW).open(called("TWINFORD")));
    assertEquals("twinford-2", done(desk(NOW).open(called("Twinford!"))).partnership().value());
    assertNotEquals("kent", done(desk(NOW).open(called("Kent"))).partnership().value());
  }

  @Test
  void makes_a_link_that_works_once() {
    MadeLink link = done(desk(NOW).open(called("Onceborough")));
    assertEquals(Standing.OPERATOR, join(link, ROBIN, NOW));
    assertEquals(Standing.OPEN, join(link, JO, NOW));
    assertEquals(Standing.USED, join(link, new PersonId("eve"), NOW));
    assertEquals(Standing.USED, join(link, ROBIN, NOW));
    Who eve = new Who(link.partnership(), new PersonId("eve"));
    assertEquals(Optional.empty(), casework().partnerships().standing(eve));
    assertInstanceOf(Outcome.NotFound.class, desk(NOW).linkAnew(link.partnership()));
  }

  @Test
  void lets_in_one_of_many_who_come_by_one_link_at_once() throws Exception {
    MadeLink link = done(desk(NOW).open(called("Rushmoor Edge")));
    ExecutorService together = Executors.newFixedThreadPool(4);
    try {
      List<Callable<Standing>> all =
          List.of("a", "b", "c", "d").stream()
              .<Callable<Standing>>map(who -> () -> join(link, new PersonId(who), NOW))
              .collect(Collectors.toList());
      int in = 0;
      for (Future<Standing> one : together.invokeAll(all)) {
        in += one.get() == Standing.OPEN ? 1 : 0;
      }
      assertEquals(1, in);
      assertEquals(
          1, store.inTransaction(tx -> tx.appointments().people(link.partnership())).size());
    } finally {
      together.shutdown();
    }
  }

  @Test
  void makes_a_new_link_which_ends_the_one_before() {
    MadeLink first = done(desk(NOW).open(called("Newlinkham")));
    Instant later = NOW.plus(Duration.ofDays(8));
    assertEquals(Standing.ENDED, join(first, JO, later));
    MadeLink second = done(desk(later).linkAnew(first.partnership()));
    assertEquals(Standing.UNKNOWN, join(first, JO, later));
    assertEquals(Standing.OPEN, join(second, JO, later));
    assertEquals(Standing.UNKNOWN, joining(NOW).find("no-such", "secret").standing());
  }

  @Test
  void closes_a_partnership_which_everybody_reads_and_nobody_writes_in() {
    MadeLink link = done(desk(NOW).open(called("Closeby")));
    join(link, JO, NOW);
    Who jo = new Who(link.partnership(), JO);
    String reference = done(refer(jo)).reference();
    assertTrue(done(desk(NOW).close(link.partnership(), true)));
    assertFalse(done(desk(NOW).close(link.partnership(), true)));
    int entries = casework().record().ofPartnership(jo).orElseThrow().stored().size();
    Outcome<CaseView> refused = refer(jo);
    assertTrue(refused.toString().contains("is closed"), refused::toString);
    assertTrue(casework().cases().view(jo, reference).isPresent());
    assertEquals(entries, casework().record().ofPartnership(jo).orElseThrow().stored().size());
    done(desk(NOW).close(link.partnership(), false));
    done(refer(jo));
  }

  @Test
  void sees_the_names_of_partnerships_and_no_way_into_one() {
    MadeLink link = done(desk(NOW).open(called("Farview")));
    OpenPartnership its =
        desk(NOW).all().stream()
            .filter(one -> one.id().equals(link.partnership()))
            .findFirst()
            .orElseThrow();
    assertEquals("Farview", its.name());
    assertEquals(
        Optional.empty(), casework().partnerships().caller(new Who(link.partnership(), ROBIN)));
    assertEquals(List.of(), casework().partnerships().of(ROBIN));
  }
}
