package org.candour.deploy.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.ComingRound;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Policies;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.store.opening.ClosingRow;
import org.candour.casework.store.opening.GoesBy;
import org.candour.casework.store.opening.SandboxRow;
import org.candour.criteria.Value;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.journal.Basis;
import org.candour.operating.sandbox.SandboxState;
import org.candour.operating.sandbox.Sandboxing;
import org.candour.persistence.RecordCheck;
import org.candour.persistence.sql.Sql;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.Civil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@DisplayName("A sandbox")
class SandboxTest {
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");
  private static final PersonId HANNAH = new PersonId("hannah");

  private static OwnDatabase own;

  @BeforeAll
  static void start() throws Exception {
    own = OwnDatabase.start();
    PartnershipOpening opening =
        new PartnershipOpening(own.store(), OwnDatabase.TEXTS, InstantSource.fixed(NOW));
    opening
        .shipped()
        .forEach(
            p -> {
              opening.open(p);
              String post = opening.framework(p).running().iterator().next();
              String agency = opening.framework(p).agencies().keySet().iterator().next();
              opening.appoint(p, List.of(Holder.ofPost(HANNAH, "Hannah Frost", agency, post)));
            });
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  private static Sandboxing sandboxing() {
    InstantSource clock = InstantSource.fixed(NOW);
    Policies policies = new Policies(OwnDatabase.TEXTS);
    return new Sandboxing(
        own.store(),
        OwnDatabase.TEXTS,
        new Casework(own.store(), policies, clock),
        new FirstPeople(own.store(), policies, clock),
        new ComingRound(own.store(), policies, clock),
        clock);
  }

  private static PartnershipId done(Outcome<PartnershipId> begun) {
    assertInstanceOf(Outcome.Done.class, begun, begun::toString);
    return ((Outcome.Done<PartnershipId>) begun).now();
  }

  private static Caller hannah(String partnership) {
    return own.at(NOW)
        .partnerships()
        .caller(new Who(new PartnershipId(partnership), HANNAH))
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"dudley", "kent", "mk-together", "stockport"})
  void has_somebody_for_nearly_every_post_and_seat(String partnership) {
    PartnershipId sandbox = done(sandboxing().begin(hannah(partnership)));
    assertTrue(sandbox.value().startsWith(partnership + "-sandbox"), sandbox.value());
    SandboxState state = sandboxing().enter(sandbox, HANNAH).orElseThrow();
    int posts = hannah(partnership).framework().posts().size();
    assertTrue(state.people().size() >= posts, () -> state.people().size() + " for " + posts);
    int holding =
        own.store()
            .inTransaction(
                tx ->
                    (int)
                        tx.appointments().all(sandbox).stream()
                            .map(a -> a.person())
                            .distinct()
                            .count());
    assertTrue(
        holding >= state.people().size() * 9 / 10,
        () -> holding + " of " + state.people().size() + " hold what they are called by");
  }

  @Test
  void goes_forward_by_its_own_clock_and_leaves_the_partnership_as_it_is() {
    Sandboxing sandboxing = sandboxing();
    PartnershipId sandbox = done(sandboxing.begin(hannah("kent")));
    PersonId manager = new PersonId("partnership-manager");
    assertTrue(sandboxing.play(sandbox, HANNAH, manager));
    Who who = new Who(sandbox, manager);
    assertInstanceOf(
        Outcome.Done.class,
        own.at(NOW)
            .cases()
            .refer(
                who,
                new Command.Refer(
                    "rapid-review",
                    "county-council",
                    Map.of("panel-notified", new Value.YesNo(true)),
                    Map.of(
                        "national-reference", new Value.Text("N-1"),
                        "initial-assessment", new Value.Text("Words."))),
                new Terms(
                    org.candour.journal.Basis.REPORT,
                    Optional.of(new org.candour.time.At(NOW)),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
    Lists.WorkRow next = own.at(NOW).lists().work(who, false, 1).due().rows().get(0);
    assertFalse(next.overdue());
    sandboxing.toTheNextDue(sandbox, manager);
    sandboxing.toTheNextDue(sandbox, manager);
    SandboxState later = sandboxing.enter(sandbox, HANNAH).orElseThrow();
    assertTrue(later.now().isAfter(next.dueBefore()), later::toString);
    assertTrue(own.at(NOW).lists().work(who, false, 1).due().rows().get(0).overdue());
    sandboxing.forward(sandbox, 7);
    LocalDate day = Civil.dayOf(sandboxing.enter(sandbox, HANNAH).orElseThrow().now());
    assertEquals(Civil.dayOf(later.now()).plusDays(7), day);
    Who real = new Who(new PartnershipId("kent"), HANNAH);
    assertEquals(List.of(), own.at(NOW).lists().work(real, false, 1).due().rows());
  }

  @Test
  void is_for_people_of_its_partnership_alone_who_are_somebody_else_there() {
    PartnershipId sandbox = done(sandboxing().begin(hannah("stockport")));
    PersonId eve = new PersonId("eve");
    assertEquals(Optional.empty(), sandboxing().enter(sandbox, eve));
    assertFalse(sandboxing().play(sandbox, eve, new PersonId("anybody")));
    assertFalse(sandboxing().play(sandbox, HANNAH, HANNAH), "she is none of its people");
    assertEquals(Optional.empty(), own.at(NOW).partnerships().standing(new Who(sandbox, HANNAH)));
    assertEquals(Optional.empty(), sandboxing().enter(new PartnershipId("stockport"), HANNAH));
  }

  @Test
  void is_begun_again_as_a_new_one() {
    PartnershipId first = done(sandboxing().begin(hannah("dudley")));
    PartnershipId second = done(sandboxing().begin(hannah("dudley")));
    assertNotEquals(first, second);
    assertEquals(
        Optional.of(second), sandboxing().of(new PartnershipId("dudley")).map(SandboxRow::sandbox));
  }

  private static DraftView draft(Caller caller, Command.OnPolicy command) {
    Outcome<DraftView> saved = own.at(NOW).drafts().on(caller.who(), command, Terms.now());
    assertInstanceOf(Outcome.Done.class, saved, saved::toString);
    return own.at(NOW).drafts().open(caller.who()).orElseThrow();
  }

  private static DraftView written(Caller caller, DraftView draft, String text) {
    return draft(
        caller,
        new Command.ReviseDraft(
            draft.draft().id(), draft.draft().revision(), text, draft.policy().examples()));
  }

  @Test
  void goes_by_a_draft_as_it_was_saved_last_and_by_none_with_a_defect() {
    Caller hannah = hannah("stockport");
    DraftView begun = draft(hannah, new Command.BeginDraft(Optional.empty(), Optional.empty()));
    String text = begun.policy().text();
    String named = text.replaceFirst("(?m)^name: .*$", "name: Tried in a sandbox");
    DraftView saved = written(hannah, begun, named);
    PartnershipId sandbox = done(sandboxing().begin(hannah, saved.draft().id()));
    SandboxState state = sandboxing().enter(sandbox, HANNAH).orElseThrow();
    assertEquals(
        new GoesBy(saved.draft().basedOn(), saved.draft().id(), 2, Optional.of(NOW)),
        state.goesBy());
    assertEquals("your draft as saved on 1 June 2026 at 10am", SandboxState.words(state.goesBy()));
    Caller inside =
        own.at(NOW)
            .partnerships()
            .caller(new Who(sandbox, state.plays().orElseThrow()))
            .orElseThrow();
    assertTrue(inside.runs(), "whoever opens it runs it");
    String theirs = own.at(NOW).partnerships().frameworks(inside.who()).get(0).text().utf8();
    assertEquals(named.replaceFirst("(?m)^partnership: .*$", "partnership: " + sandbox), theirs);
    assertEquals("Tried in a sandbox", inside.framework().name());

    DraftView worse = written(hannah, saved, named.replaceFirst("(?m)^bodies:", "boddies:"));
    Outcome<PartnershipId> refused = sandboxing().begin(hannah, worse.draft().id());
    assertFalse(
        assertInstanceOf(Outcome.Refused.class, refused, refused::toString).reasons().isEmpty());
    assertInstanceOf(Outcome.NotFound.class, sandboxing().begin(hannah, "none"));
    assertEquals(
        Optional.of(sandbox), sandboxing().of(hannah.who().partnership()).map(SandboxRow::sandbox));
  }

  @Test
  void is_refused_in_words_to_a_partnership_that_is_closed() {
    close("kent", 1, true);
    Outcome<PartnershipId> begun = sandboxing().begin(hannah("kent"));
    close("kent", 2, false);
    assertEquals(new Outcome.Refused<PartnershipId>(List.of(Caller.CLOSED)), begun);
  }

  private static void close(String partnership, int number, boolean closed) {
    ClosingRow row = new ClosingRow(number, closed, NOW, HANNAH);
    own.store()
        .inTransaction(
            tx -> {
              tx.openings().change(new PartnershipId(partnership), row);
              return row;
            });
  }

  @Test
  void is_entered_by_nobody_once_it_is_closed() {
    Caller hannah = hannah("mk-together");
    PartnershipId sandbox = done(sandboxing().begin(hannah));
    assertTrue(sandboxing().close(hannah));
    assertEquals(Optional.empty(), sandboxing().enter(sandbox, HANNAH));
    assertEquals(Optional.empty(), sandboxing().of(hannah.who().partnership()));
    assertFalse(sandboxing().close(hannah), "there is none to close");
    assertNotEquals(sandbox, done(sandboxing().begin(hannah)));
  }

  /** Opens a sandbox, and refers a case that holds the name, with a private note on it. */
  private static PartnershipId withCaseAbout(String name) {
    PartnershipId sandbox = done(sandboxing().begin(hannah("kent")));
    Who manager = new Who(sandbox, new PersonId("partnership-manager"));
    Command.Refer referral =
        new Command.Refer(
            "rapid-review",
            "county-council",
            Map.of("panel-notified", new Value.YesNo(true)),
            Map.of(
                "national-reference",
                new Value.Text("N-1"),
                "initial-assessment",
                new Value.Text(name)));
    Terms reported =
        new Terms(
            Basis.REPORT,
            Optional.of(new At(NOW)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    String reference =
        ((Outcome.Done<CaseView>) own.at(NOW).cases().refer(manager, referral, reported))
            .now()
            .reference();
    assertThat(
            own.at(NOW)
                .notes()
                .keep(manager, reference, "note", "Ring Ida.", Optional.empty(), false))
        .isPresent();
    own.at(NOW)
        .retention()
        .on(manager, new RecordOf.Case(reference), new Command.PlaceHold("Practice."), Terms.now());
    return sandbox;
  }

  private static <T> T withSql(Function<Sql, T> query) {
    DatabaseLogin login = own.database().runtime();
    try (Connection connection =
        DriverManager.getConnection(login.url(), login.user(), login.password())) {
      return query.apply(new Sql(connection));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int personalRows(PartnershipId sandbox) {
    String query =
        "select (select count(*) from personal_value where partnership = ? and content is not null)"
            + " + (select count(*) from own_note where partnership = ?)"
            + " + (select count(*) from person where partnership = ? and name <> 'Name erased')";
    List<Object> tenant = List.of(sandbox.value(), sandbox.value(), sandbox.value());
    return withSql(sql -> sql.query(query, row -> row.getInt(1), tenant)).get(0);
  }

  @Test
  void loses_its_personal_data_when_it_is_closed_and_so_do_earlier_ones() {
    PartnershipId kent = new PartnershipId("kent");
    List<PartnershipId> sandboxes = List.of(withCaseAbout("Ida Quill"), withCaseAbout("Ada Quill"));
    int real = personalRows(kent);
    sandboxes.forEach(own.at(NOW).erasureCleanup()::run);
    assertThat(sandboxes).as("while they are open").allMatch(sandbox -> personalRows(sandbox) > 0);

    assertTrue(sandboxing().close(hannah("kent")));
    for (PartnershipId sandbox : sandboxes) {
      assertThat(personalRows(sandbox)).isZero();
      assertThat(withSql(sql -> RecordCheck.check(sql, sandbox, own.headsFolder())).faults())
          .isEmpty();
    }
    assertThat(personalRows(kent)).isPositive().isEqualTo(real);
  }

  @Test
  void that_an_earlier_release_closed_is_erased_by_the_cleanup() {
    PartnershipId sandbox = withCaseAbout("Ida Quill");
    own.store().inTransaction(tx -> tx.sandboxes().close(new PartnershipId("kent")));
    assertThat(personalRows(sandbox)).isPositive();
    own.at(NOW).erasureCleanup().run(sandbox);
    assertThat(personalRows(sandbox)).isZero();
  }
}
