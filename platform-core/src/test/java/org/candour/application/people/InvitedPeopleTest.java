package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.PersonRow;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.retention.RetentionStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An invited person")
class InvitedPeopleTest {
  private static final Instant NOW = TestStore.NOW;
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BEN = new PersonId("8f14e45f");
  private static final PersonId EVE = new PersonId("eve");
  private static final Holding WORKS = new WorksFor("council");

  private record Fixture(TestStore db, Instant now) {
    Casework casework() {
      return db.casework(NominatedGroupFixture.FRAMEWORK, () -> now);
    }

    Fixture after(Duration time) {
      return new Fixture(db, now.plus(time));
    }

    TenantUser ann() {
      return new TenantUser(db.here(), ANN);
    }

    Outcome<PeopleView> does(PeopleCommand command) {
      return casework().people().execute(ann(), command, CommandOptions.now());
    }

    PeopleView view() {
      return casework().people().view(ann(), Optional.empty()).orElseThrow();
    }

    Optional<Caller> caller(PersonId person) {
      return casework().partnerships().resolveCaller(new TenantUser(db.here(), person));
    }

    List<RenderedMail> mails() {
      MailOutbox outbox =
          new MailOutbox(db.store(), db.cache(NominatedGroupFixture.FRAMEWORK), () -> now);
      return db.deliver(outbox);
    }

    /** Invites Ben by email and returns the secret from his link. */
    Secret invited(Holding holding) {
      done(does(invite("ben@example.org", holding, false)));
      return link(mails().get(0));
    }

    Outcome<InvitationAcceptance.Found> acceptInvitation(PersonId person, Secret link) {
      return acceptInvitation(person, verified("ben@example.org"), link);
    }

    Outcome<InvitationAcceptance.Found> acceptInvitation(
        PersonId person, AccountProfile profile, Secret link) {
      return casework()
          .invitationAcceptance()
          .acceptInvitation(new TenantUser(db.here(), person), profile, link);
    }

    /** Follows the link with another address, and returns the id of the resulting request. */
    long requests(PersonId account, String address, Secret link) {
      assertThat(done(acceptInvitation(account, verified(address), link)).status())
          .isEqualTo(InvitationAcceptance.LinkStatus.WAITING);
      return view().roster().accountRequest(waiting(), account).orElseThrow().sequence();
    }

    InvitationAcceptance.LinkStatus linkStatus(PersonId account, Secret link) {
      return casework()
          .invitationAcceptance()
          .find(new TenantUser(db.here(), account), AccountProfile.UNKNOWN, link)
          .orElseThrow()
          .status();
    }

    PeopleHistory history() {
      return casework().auditTrail().ofPartnership(ann()).orElseThrow();
    }

    InvitationAcceptance.LinkStatus linkStatus(Secret link) {
      return casework().invitationAcceptance().find(db.here(), link).orElseThrow().status();
    }

    PersonId waiting() {
      return view().roster().people().stream()
          .filter(InvitedPerson::isProvisional)
          .findFirst()
          .orElseThrow();
    }
  }

  /** Ann is the business unit. */
  private static Fixture begun(TestStore db) {
    AppointmentCommand.Appoint runs =
        Commands.appoint(ANN, "council", new HoldsPost("manager"), TODAY);
    db.appointFirst(db.cache(NominatedGroupFixture.FRAMEWORK), () -> NOW, "Ann Carter", runs);
    return new Fixture(db, NOW);
  }

  private static InvitationCommand.InvitePerson invite(
      String address, Holding holding, boolean handOver) {
    return new InvitationCommand.InvitePerson(
        "Ben Field",
        address,
        Optional.of("01632 960 001"),
        "council",
        holding,
        TODAY.minusDays(3),
        Optional.empty(),
        holding.equals(NominatedGroupFixture.LAY)
            ? Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(false))
            : Map.of(),
        handOver);
  }

  private static AccountProfile verified(String address) {
    return AccountProfile.fromClaims(
        Map.of("name", "Benjamin Fields", "email", address, "email_verified", true));
  }

  private static Secret link(RenderedMail mail) {
    String door = mail.joinPath().orElseThrow();
    return Secret.of(door.substring(door.lastIndexOf('/') + 1)).orElseThrow();
  }

  @Test
  void can_have_the_link_sent_again_only_with_the_verified_address(TestStore db) {
    Fixture unit = begun(db);
    done(unit.does(invite("lost.link@example.org", WORKS, false)));
    Secret first = link(unit.mails().get(0));
    PendingInvitationService pending = unit.casework().pendingInvitations();
    AccountProfile own = verified("Lost.Link@example.org");

    assertThat(pending.find(AccountProfile.fromClaims(Map.of("email", "lost.link@example.org"))))
        .isEmpty();
    assertThat(pending.find(verified("lost.link@exämple.org"))).isEmpty();
    assertThat(unit.after(Duration.ofDays(9)).casework().pendingInvitations().emailAgain(own))
        .isFalse();
    pending.emailAgain(own);
    pending.emailAgain(own);
    assertThat(unit.mails()).hasSize(1);
    done(unit.acceptInvitation(BEN, own, first));
    assertThat(pending.find(own)).isEmpty();
  }

  @Test
  void has_no_role_until_they_accept_and_then_has_all_their_appointments(TestStore db) {
    Fixture fixture = begun(db);
    Secret link = fixture.invited(NominatedGroupFixture.LAY);
    PersonId waiting = fixture.waiting();
    done(fixture.does(Commands.appoint(waiting, "council", WORKS, TODAY)));
    assertEquals("Ben Field", fixture.view().names().get(waiting.value()));
    assertEquals(Optional.empty(), fixture.caller(waiting));
    assertEquals(1, db.get(tx -> tx.appointments().all(db.here())).size(), "Ann's alone");
    assertTrue(
        fixture.view().vacancies().stream().anyMatch(vacancy -> vacancy.seat().equals("lay")),
        "vacant");

    Fixture later = fixture.after(Duration.ofDays(2));
    assertEquals(InvitationAcceptance.LinkStatus.OPEN, later.linkStatus(link));
    done(later.acceptInvitation(BEN, link));
    Caller ben = later.caller(BEN).orElseThrow();
    assertEquals("Ben Field", ben.name());
    assertEquals(List.of("Lay member"), ben.capacities());
    assertEquals(
        List.of(TODAY.plusDays(2), TODAY.plusDays(2)),
        later.view().roster().held().stream()
            .filter(status -> status.appointment().person().equals(BEN))
            .map(status -> status.appointment().from())
            .toList(),
        "from the day on which they came in");
    assertEquals(
        Optional.of("01632 960 001"), later.view().roster().contactDetails(BEN).telephone());
    assertFalse(later.view().roster().people().contains(waiting));
    assertTrue(later.casework().auditTrail().ofPartnership(later.ann()).orElseThrow().chainHolds());
  }

  @Test
  void is_greeted_by_name_and_told_who_invited_them(TestStore db) {
    Fixture fixture = begun(db);
    done(fixture.does(invite(" Ben Field <ben@example.org>", WORKS, false)));
    RenderedMail mail = fixture.mails().get(0);
    assertEquals("ben@example.org", mail.address());
    assertEquals("Set up your account with " + mail.from(), mail.subject());
    assertThat(mail.name()).isEqualTo("Ben Field");
    assertThat(mail.sender().name()).startsWith("Ann");
    assertEquals(List.of(), fixture.mails(), "once");
  }

  @Nested
  @DisplayName("by a link that")
  class ByALink {
    @Test
    void was_used_cannot_be_reused_and_the_business_unit_sees_who_tried(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      done(fixture.acceptInvitation(BEN, link));
      assertEquals(InvitationAcceptance.LinkStatus.USED, fixture.linkStatus(link));
      refused(fixture.acceptInvitation(EVE, link));
      assertEquals(Optional.empty(), fixture.caller(EVE));
      assertEquals(Map.of(BEN, NOW), fixture.view().tried());
      RefusedCommandView seen =
          fixture.casework().auditTrail().refusals(fixture.ann(), 1).orElseThrow().rows().get(0);
      assertEquals("Accept an invitation", seen.wanted());
    }

    @Test
    void was_replaced_expired_or_withdrawn_is_told_why(TestStore db) {
      Fixture fixture = begun(db);
      Secret first = fixture.invited(WORKS);
      done(fixture.does(new InvitationCommand.ResendInvitation(fixture.waiting(), false)));
      Secret second = link(fixture.mails().get(0));
      assertEquals(InvitationAcceptance.LinkStatus.REPLACED, fixture.linkStatus(first));
      refused(fixture.acceptInvitation(BEN, first));
      assertEquals(
          InvitationAcceptance.LinkStatus.OPEN,
          fixture.after(Duration.ofDays(7)).linkStatus(second));
      Fixture late = fixture.after(Duration.ofDays(8));
      assertEquals(InvitationAcceptance.LinkStatus.ENDED, late.linkStatus(second));
      refused(late.acceptInvitation(BEN, second));
      PersonId waiting = fixture.waiting();
      done(fixture.does(new InvitationCommand.WithdrawInvitation(waiting)));
      assertEquals(InvitationAcceptance.LinkStatus.WITHDRAWN, fixture.linkStatus(second));
      refused(fixture.acceptInvitation(BEN, second));
      refused(fixture.does(new InvitationCommand.ResendInvitation(waiting, false)));
      assertFalse(fixture.view().roster().people().contains(waiting));
      assertEquals(Optional.empty(), fixture.caller(BEN));
    }

    @Test
    void is_handed_over_where_no_mail_is_sent(TestStore db) {
      Fixture fixture = begun(db);
      PeopleView made = done(fixture.does(invite("ben@example.org", WORKS, true)));
      assertEquals(List.of(), fixture.mails());
      assertEquals(Optional.empty(), fixture.view().link(), "it is shown once");
      done(fixture.acceptInvitation(BEN, made.link().orElseThrow().secret()));
      assertTrue(fixture.caller(BEN).isPresent());
    }

    @Test
    void is_for_another_person_is_refused_to_its_creator_and_existing_users(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      assertTrue(refused(fixture.acceptInvitation(ANN, link)).contains("You already have a role"));
      assertEquals(InvitationAcceptance.LinkStatus.OPEN, fixture.linkStatus(link));
    }
  }

  @Nested
  @DisplayName("and signs in with an account that")
  class WithAnAccount {
    private static final String OTHER = "b.field@elsewhere.example";
    private static final String STRANGER = "eve@elsewhere.example";
    private static final String NOT_WAITING = "not waiting for confirmation";

    @Test
    void has_a_different_unverified_or_missing_address_gets_no_access(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      List<AccountProfile> profiles =
          List.of(
              verified(OTHER),
              AccountProfile.fromClaims(
                  Map.of("email", "ben@example.org", "email_verified", false)),
              AccountProfile.fromClaims(Map.of("email", "BEN@example.org")),
              AccountProfile.UNKNOWN);
      for (AccountProfile profile : profiles) {
        PersonId account = new PersonId("account-" + profiles.indexOf(profile));
        assertThat(done(fixture.acceptInvitation(account, profile, link)).status())
            .isEqualTo(InvitationAcceptance.LinkStatus.WAITING);
        assertThat(fixture.caller(account)).isEmpty();
        assertThat(fixture.casework().partnerships().of(account)).isEmpty();
        assertThat(fixture.view().roster().knows(account)).isFalse();
      }
      assertThat(
              fixture
                  .casework()
                  .people()
                  .queries()
                  .read(fixture.ann(), PeopleService::accountsToConfirm)
                  .orElse(0))
          .isEqualTo(4);
    }

    @Test
    void is_confirmed_gets_the_role_even_after_the_link_has_expired(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(NominatedGroupFixture.LAY);
      long request = fixture.requests(BEN, OTHER, link);
      assertThat(fixture.requests(BEN, OTHER, link)).as("asking twice").isEqualTo(request);
      Fixture later = fixture.after(Duration.ofDays(9));
      assertThat(later.linkStatus(BEN, link)).isEqualTo(InvitationAcceptance.LinkStatus.WAITING);
      assertThat(refused(later.acceptInvitation(EVE, verified(STRANGER), link)))
          .contains("has expired");

      done(later.does(new InvitationCommand.ConfirmAccount(request)));

      assertThat(later.caller(BEN).orElseThrow().capacities()).containsExactly("Lay member");
      PeopleHistory history = later.history();
      assertThat(history.chainHolds()).isTrue();
      assertThat(history.entries())
          .filteredOn(entry -> entry.sequence() >= request)
          .extracting(
              entry ->
                  entry.metadata().by().person() + ": " + history.entryFormatter().title(entry))
          .containsExactly(
              BEN + ": Account confirmation requested for Ben Field",
              "ann: Account confirmed for Ben Field",
              "ann: Ben Field accepted their invitation");
      assertThat(later.after(Duration.ofHours(1)).mails())
          .extracting(RenderedMail::address)
          .containsExactly("ben@example.org");
    }

    @Test
    void is_waiting_is_reported_to_the_business_unit_without_personal_text(TestStore db) {
      Fixture fixture = begun(db);
      done(
          fixture.does(
              new PersonCommand.NamePerson(ANN, "Ann Carter", Optional.of("ann@example.org"))));
      Secret link = fixture.invited(WORKS);
      fixture.requests(BEN, OTHER, link);
      fixture.requests(EVE, STRANGER, link);

      List<RenderedMail> mails = fixture.after(Duration.ofHours(1)).mails();

      assertThat(mails).extracting(RenderedMail::address).containsExactly("ann@example.org");
      assertThat(mails.get(0).subject()).endsWith("Confirm or decline an account");
      assertThat(mails.get(0).items().toString()).doesNotContain("Ben", "Field", "@");
    }

    @Test
    void belongs_to_a_stranger_cannot_lock_out_the_invited_person(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      long stranger = fixture.requests(EVE, STRANGER, link);

      done(fixture.acceptInvitation(BEN, link));

      assertThat(fixture.caller(BEN)).isPresent();
      assertThat(fixture.view().roster().pendingAccounts()).isEmpty();
      assertThat(refused(fixture.does(new InvitationCommand.ConfirmAccount(stranger))))
          .contains(NOT_WAITING);
      assertThat(fixture.caller(EVE)).isEmpty();
    }

    @Test
    void is_declined_loses_the_link_and_the_invited_address_gets_a_new_one(TestStore db) {
      Fixture fixture = begun(db);
      Secret forwarded = fixture.invited(WORKS);
      long stranger = fixture.requests(EVE, STRANGER, forwarded);

      done(fixture.does(new InvitationCommand.DeclineAccount(stranger, false)));

      assertThat(fixture.linkStatus(EVE, forwarded))
          .isEqualTo(InvitationAcceptance.LinkStatus.DECLINED);
      refused(fixture.acceptInvitation(EVE, verified(STRANGER), forwarded));
      refused(fixture.acceptInvitation(new PersonId("another"), verified(STRANGER), forwarded));
      assertThat(refused(fixture.does(new InvitationCommand.ConfirmAccount(stranger))))
          .contains(NOT_WAITING);
      RenderedMail mail = fixture.mails().get(0);
      assertThat(mail.address()).isEqualTo("ben@example.org");
      done(fixture.acceptInvitation(BEN, link(mail)));
      assertThat(fixture.caller(BEN)).isPresent();
      assertThat(fixture.caller(EVE)).isEmpty();
    }

    @Test
    void waits_beside_a_stranger_can_be_confirmed_after_the_stranger_is_declined(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      long invitee = fixture.requests(BEN, OTHER, link);
      done(
          fixture.does(
              new InvitationCommand.DeclineAccount(fixture.requests(EVE, STRANGER, link), false)));

      done(fixture.does(new InvitationCommand.ConfirmAccount(invitee)));

      assertThat(fixture.caller(BEN)).isPresent();
      assertThat(fixture.caller(EVE)).isEmpty();
    }

    @Test
    void is_confirmed_at_the_same_time_as_another_shares_the_role_with_nobody(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      List<CompletableFuture<Outcome<PeopleView>>> decisions =
          List.of(fixture.requests(BEN, OTHER, link), fixture.requests(EVE, STRANGER, link))
              .stream()
              .map(
                  request ->
                      CompletableFuture.supplyAsync(
                          () -> fixture.does(new InvitationCommand.ConfirmAccount(request))))
              .toList();

      assertThat(decisions.stream().map(CompletableFuture::join))
          .filteredOn(Outcome.Done.class::isInstance)
          .hasSize(1);
      assertThat(List.of(BEN, EVE))
          .filteredOn(account -> fixture.caller(account).isPresent())
          .hasSize(1);
    }

    @Test
    void is_verified_for_the_address_later_need_not_wait_any_longer(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      done(fixture.acceptInvitation(BEN, AccountProfile.UNKNOWN, link));
      done(fixture.acceptInvitation(BEN, link));
      assertThat(fixture.caller(BEN)).isPresent();
      assertThat(fixture.view().roster().pendingAccounts()).isEmpty();
    }

    @Test
    void waits_on_a_withdrawn_invitation_cannot_be_confirmed(TestStore db) {
      Fixture fixture = begun(db);
      Secret link = fixture.invited(WORKS);
      long request = fixture.requests(BEN, OTHER, link);
      done(fixture.does(new InvitationCommand.WithdrawInvitation(fixture.waiting())));
      assertThat(refused(fixture.does(new InvitationCommand.ConfirmAccount(request))))
          .contains(NOT_WAITING);
      assertThat(refused(fixture.does(new InvitationCommand.DeclineAccount(1, false))))
          .contains(NOT_WAITING);
      assertThat(fixture.linkStatus(BEN, link))
          .isEqualTo(InvitationAcceptance.LinkStatus.WITHDRAWN);
    }

    @Test
    void is_the_confirming_users_own_cannot_be_confirmed(TestStore db) {
      Fixture fixture = begun(db);
      done(
          fixture.does(
              new PersonCommand.NamePerson(ANN, "Ann Carter", Optional.of("ann@example.org"))));
      Secret link = fixture.invited(WORKS);
      long annsSecond = fixture.requests(new PersonId("ann-2"), "ANN@example.org", link);
      InvitationCommand.ConfirmAccount eves =
          new InvitationCommand.ConfirmAccount(fixture.requests(EVE, STRANGER, link));
      TenantUser eve = new TenantUser(db.here(), EVE);
      assertThat(refused(fixture.does(new InvitationCommand.ConfirmAccount(annsSecond))))
          .contains("your own account");
      assertThat(fixture.casework().people().execute(eve, eves, CommandOptions.now()))
          .isInstanceOf(Outcome.NotFound.class);

      appointEve(fixture, new HoldsPost("manager"));

      assertThat(refused(fixture.casework().people().execute(eve, eves, CommandOptions.now())))
          .contains("your own account");
      assertThat(refused(fixture.does(eves))).contains("already has a role");
    }

    @Test
    void is_waiting_is_decided_by_the_business_unit_only(TestStore db) {
      Fixture fixture = begun(db);
      long request = fixture.requests(BEN, OTHER, fixture.invited(WORKS));
      appointEve(fixture, WORKS);
      TenantUser eve = new TenantUser(db.here(), EVE);
      for (PeopleCommand decision :
          List.of(
              new InvitationCommand.ConfirmAccount(request),
              new InvitationCommand.DeclineAccount(request, true))) {
        assertThat(
                refused(fixture.casework().people().execute(eve, decision, CommandOptions.now())))
            .contains("Only the business unit");
      }
      assertThat(
              fixture
                  .casework()
                  .people()
                  .queries()
                  .read(eve, PeopleService::accountsToConfirm)
                  .orElse(0))
          .isZero();
      assertThat(fixture.caller(BEN)).isEmpty();
    }

    @Test
    void has_its_name_and_address_stored_where_erasure_and_retention_reach_them(TestStore db) {
      Fixture fixture = begun(db);
      long request = fixture.requests(EVE, STRANGER, fixture.invited(WORKS));
      PeopleHistory history = fixture.history();
      assertThat(history.stored())
          .extracting(entry -> entry.content().utf8())
          .noneMatch(json -> json.contains("elsewhere") || json.contains("Benjamin"));
      List<ErasureCommand.Erase.Answer> stored =
          PersonRecords.in(history.entries()).entries().get(fixture.waiting()).stream()
              .filter(entry -> entry.sequence() == request)
              .flatMap(entry -> RetentionStatus.personal(entry).stream())
              .map(value -> new ErasureCommand.Erase.Answer(value.place(), value.field()))
              .toList();
      assertThat(stored).hasSize(2);

      ErasureCommand.Erase erase = new ErasureCommand.Erase(stored, "She asked for it.");
      done(
          fixture
              .casework()
              .people()
              .execute(
                  fixture.ann(), erase, CommandOptions.now().withVersionTag(fixture.view().tag())));

      AccountRequest erased = fixture.view().roster().accountRequest(request).orElseThrow();
      assertThat(erased.name()).isEmpty();
      assertThat(erased.address()).isEmpty();
      assertThat(fixture.history().chainHolds()).isTrue();
    }

    private void appointEve(Fixture fixture, Holding role) {
      done(fixture.does(new PersonCommand.NamePerson(EVE, "Eve Frost", Optional.empty())));
      done(fixture.does(Commands.appoint(EVE, "council", role, TODAY)));
    }
  }

  @Nested
  @DisplayName("by an address that")
  class ByAnAddress {
    @Test
    void is_invalid_is_refused(TestStore db) {
      Fixture fixture = begun(db);
      for (String address : List.of("", "ben", "ben@example", "ben@exa mple.org", "ben,@x.org")) {
        assertTrue(refused(fixture.does(invite(address, WORKS, false))).contains("email"), address);
      }
    }

    @Test
    void is_already_in_use_is_refused_with_a_remedy(TestStore db) {
      Fixture fixture = begun(db);
      fixture.invited(WORKS);
      assertTrue(
          refused(fixture.does(invite("BEN@example.org", WORKS, false)))
              .contains("Ben Field was invited at this email address on 14 January 2026."));
      done(
          fixture.does(
              new PersonCommand.NamePerson(ANN, "Ann Carter", Optional.of("ann@example.org"))));
      assertTrue(
          refused(fixture.does(invite("ann@example.org", WORKS, false)))
              .contains("Ann Carter already uses this email address."));
      done(
          fixture.does(
              new PersonCommand.NamePerson(EVE, "Eve Lane", Optional.of("eve@example.org"))));
      assertTrue(
          refused(fixture.does(invite("eve@example.org", WORKS, false)))
              .contains("Eve Lane, who has left, used this email address."));
    }
  }

  @Test
  void has_their_seat_reserved(TestStore db) {
    Fixture fixture = begun(db);
    fixture.invited(NominatedGroupFixture.LAY);
    done(fixture.does(new PersonCommand.NamePerson(EVE, "Eve Lane")));
    AppointmentCommand.Appoint same =
        new AppointmentCommand.Appoint(
            EVE,
            "council",
            NominatedGroupFixture.LAY,
            TODAY,
            Optional.empty(),
            Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(false)));
    assertTrue(refused(fixture.does(same)).contains("is full"));
    done(fixture.does(new InvitationCommand.WithdrawInvitation(fixture.waiting())));
    done(fixture.does(same));
  }

  @Test
  void keeps_their_identity_when_they_return(TestStore db) {
    Fixture fixture = begun(db);
    done(fixture.acceptInvitation(BEN, fixture.invited(WORKS)));
    String held =
        fixture.view().roster().held().stream()
            .filter(appointmentStatus -> appointmentStatus.appointment().person().equals(BEN))
            .findFirst()
            .orElseThrow()
            .id();
    done(fixture.does(Commands.leave(held)));
    assertEquals(Optional.empty(), fixture.caller(BEN));
    Fixture later = fixture.after(Duration.ofDays(9));
    done(later.does(invite("ben.field@example.org", WORKS, false)));
    done(
        later.acceptInvitation(BEN, verified("ben.field@example.org"), link(later.mails().get(0))));
    assertTrue(later.caller(BEN).isPresent());
    assertEquals(Optional.of("ben.field@example.org"), later.view().roster().address(BEN));
  }

  @Test
  void has_contact_details_that_an_erasure_removes(TestStore db) {
    Fixture fixture = begun(db);
    done(fixture.acceptInvitation(BEN, fixture.invited(WORKS)));
    AwayPeriod cover = new AwayPeriod(ANN, TODAY, TODAY.plusDays(5));
    PersonCommand.SetContactDetails sayHowToReach =
        new PersonCommand.SetContactDetails(BEN, Optional.of("07700 900 982"), Optional.of(cover));
    PeopleView view =
        done(
            fixture
                .casework()
                .people()
                .execute(new TenantUser(db.here(), BEN), sayHowToReach, CommandOptions.now()));
    assertEquals(Optional.of(cover), row(db, BEN).away());
    assertTrue(
        refused(
                fixture
                    .casework()
                    .people()
                    .execute(
                        new TenantUser(db.here(), BEN),
                        new PersonCommand.SetContactDetails(
                            ANN, Optional.empty(), Optional.empty()),
                        CommandOptions.now()))
            .contains("Only the business unit can manage people"),
        "of themself alone");
    String bytes =
        fixture.casework().auditTrail().ofPartnership(fixture.ann()).orElseThrow().stored().stream()
            .map(entry -> entry.content().utf8())
            .collect(Collectors.joining());
    for (String personal : List.of("Field", "ben@", "07700", "01632", "2026-01-19")) {
      assertFalse(bytes.contains(personal), personal);
    }
    List<ErasureCommand.Erase.Answer> all =
        fixture
            .casework()
            .auditTrail()
            .ofPartnership(fixture.ann())
            .orElseThrow()
            .entries()
            .stream()
            .filter(entry -> entry.sequence() > 2)
            .flatMap(
                entry ->
                    entry.event().answers().entrySet().stream()
                        .filter(answer -> answer.getValue() instanceof Value.Personal)
                        .map(
                            answer ->
                                new ErasureCommand.Erase.Answer(entry.sequence(), answer.getKey())))
            .toList();
    assertEquals(7, all.size(), "name, address, telephone twice, and three parts of the cover");
    done(
        fixture
            .casework()
            .people()
            .execute(
                fixture.ann(),
                new ErasureCommand.Erase(all, "He asked for it."),
                CommandOptions.now().withVersionTag(view.tag())));
    assertEquals(new PersonRow(BEN, "Name erased"), row(db, BEN));
    assertFalse(db.get(tx -> tx.appointments().people(db.here())).toString().contains("Field"));
  }

  private static PersonRow row(TestStore db, PersonId person) {
    return db.get(tx -> tx.appointments().people(db.here())).stream()
        .filter(personRow -> personRow.person().equals(person))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void can_be_covered_by_a_current_user_for_future_days(TestStore db) {
    Fixture fixture = begun(db);
    done(fixture.acceptInvitation(BEN, fixture.invited(WORKS)));
    Map.of(
            new AwayPeriod(BEN, TODAY, TODAY), "a different person to provide cover",
            new AwayPeriod(Optional.empty(), TODAY, TODAY.minusDays(2)), "after the start date",
            new AwayPeriod(EVE, TODAY, TODAY), "who has a role",
            new AwayPeriod(ANN, TODAY, TODAY.minusDays(1)), "the same as or after the start date",
            new AwayPeriod(ANN, TODAY.minusDays(9), TODAY.minusDays(1)), "today or in the future")
        .forEach(
            (cover, message) ->
                assertTrue(
                    refused(
                            fixture.does(
                                new PersonCommand.SetContactDetails(
                                    BEN, Optional.empty(), Optional.of(cover))))
                        .contains(message),
                    message));
    assertTrue(
        refused(
                fixture.does(
                    new PersonCommand.SetContactDetails(
                        BEN, Optional.of("ring me"), Optional.empty())))
            .contains("telephone number"));
  }
}
