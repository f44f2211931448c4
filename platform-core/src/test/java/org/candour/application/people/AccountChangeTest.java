package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.InvitationAcceptance.LinkStatus;
import org.candour.application.people.auth.SavedFormService;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.people.Roster;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A person who moves to a new account")
class AccountChangeTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BEN = new PersonId("ben");
  private static final PersonId NEW = new PersonId("new-account");
  private static final String ADDRESS = "ben@merged.example";

  private final ReferenceDataCache cache = newCache();
  private Instant now = TestStore.NOW;
  private TestStore db;
  private Casework casework;

  private static ReferenceDataCache newCache() {
    return TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
  }

  /** Ann is the business unit, and Ben works for the council. */
  @BeforeEach
  void appoint(TestStore store) {
    db = store;
    casework = new Casework(db.store(), cache, () -> now);
    appointManager(db.here(), ANN);
    done(as(ANN, new PersonCommand.NamePerson(BEN, "Ben Field", Optional.of("ben@old.example"))));
    done(as(ANN, worksForCouncil(BEN)));
  }

  private void appointManager(PartnershipId partnership, PersonId person) {
    new InitialAppointmentService(db.store(), cache, () -> now)
        .appoint(
            partnership,
            List.of(
                new InitialAppointmentService.First(
                    "Ann Carter",
                    Commands.appoint(person, "council", new HoldsPost("manager"), TODAY))));
  }

  private static PeopleCommand worksForCouncil(PersonId person) {
    return Commands.appoint(person, "council", new WorksFor("council"), TODAY);
  }

  private Outcome<PeopleView> as(PersonId account, PeopleCommand command) {
    return casework
        .people()
        .execute(
            casework.partnerships().signedIn(db.here(), account), command, CommandOptions.now());
  }

  private Secret link(PersonId person, String address) {
    return done(as(ANN, new InvitationCommand.ChangeAccount(person, address, true)))
        .link()
        .orElseThrow()
        .secret();
  }

  private Outcome<InvitationAcceptance.Found> accept(
      PersonId account, String address, Secret link) {
    return casework
        .invitationAcceptance()
        .acceptInvitation(
            new TenantUser(db.here(), account),
            AccountProfile.fromClaims(Map.of("email", address, "email_verified", true)),
            link);
  }

  private void moveBen() {
    done(accept(NEW, ADDRESS, link(BEN, ADDRESS)));
  }

  /** Returns who the account acts as, on a node with this cache. */
  private Optional<PersonId> actsAs(Casework node, PersonId account) {
    return node.partnerships()
        .resolveCaller(node.partnerships().signedIn(db.here(), account))
        .map(Caller::user)
        .map(TenantUser::person);
  }

  private Optional<PersonId> actsAs(PersonId account) {
    return actsAs(casework, account);
  }

  private PeopleHistory history() {
    return casework.auditTrail().ofPartnership(new TenantUser(db.here(), ANN)).orElseThrow();
  }

  private Roster roster() {
    return history().people().roster();
  }

  private RecoveryService recovery() {
    return new RecoveryService(db.store(), newCache(), () -> now);
  }

  private List<RenderedMail> mails() {
    MailOutbox outbox = new MailOutbox(db.store(), cache, () -> now);
    return db.deliver(outbox);
  }

  @Test
  void keeps_their_id_and_roles_while_the_old_account_loses_them() {
    Secret link = link(BEN, ADDRESS);
    assertThat(actsAs(BEN)).contains(BEN);
    assertThat(roster().people()).containsExactlyInAnyOrder(ANN, BEN);
    assertThat(roster().address(BEN)).contains("ben@old.example");

    done(accept(NEW, ADDRESS, link));

    assertThat(actsAs(NEW)).contains(BEN);
    assertThat(actsAs(BEN)).isEmpty();
    assertThat(roster().address(BEN)).contains(ADDRESS);
    assertThat(history().entries().stream().map(history().entryFormatter()::title))
        .containsSubsequence(
            "Link for a new account issued: Ben Field", "Ben Field moved to a new account");
    assertThat(refused(accept(new PersonId("third"), ADDRESS, link))).contains("has been used");
  }

  @Test
  void is_recognised_at_once_by_a_node_that_has_the_old_account_cached() {
    Casework first = new Casework(db.store(), newCache(), () -> now);
    Casework second = new Casework(db.store(), newCache(), () -> now);
    assertThat(actsAs(first, BEN)).contains(BEN);
    assertThat(actsAs(second, BEN)).contains(BEN);
    moveBen();
    assertThat(actsAs(first, BEN)).isEmpty();
    assertThat(actsAs(second, NEW)).contains(BEN);
  }

  @Test
  void moves_in_one_partnership_only() {
    appointManager(db.there(), BEN);
    moveBen();
    assertThat(casework.partnerships().of(NEW))
        .extracting(in -> in.partnership())
        .contains(db.here().value())
        .doesNotContain(db.there().value());
    assertThat(casework.partnerships().of(BEN))
        .extracting(in -> in.partnership())
        .contains(db.there().value())
        .doesNotContain(db.here().value());
  }

  @Test
  void can_move_again_and_back() {
    moveBen();
    done(accept(BEN, "ben@old.example", link(BEN, "ben@old.example")));
    assertThat(actsAs(BEN)).contains(BEN);
    assertThat(actsAs(NEW)).isEmpty();
  }

  @Test
  void gets_the_link_at_the_new_address_and_a_warning_at_the_old_one() {
    mails();
    done(as(ANN, new InvitationCommand.ChangeAccount(BEN, ADDRESS, false)));
    assertThat(mails())
        .extracting(
            mail ->
                mail.address()
                    + " "
                    + mail.joinPath().isPresent()
                    + " "
                    + mail.items().get(0).subject())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).startsWith(ADDRESS + " true Move to your new account"),
            line ->
                assertThat(line)
                    .isEqualTo("ben@old.example false Your access is moving to a new account"));
  }

  @Test
  void waits_for_confirmation_if_the_account_has_another_address() {
    assertThat(done(accept(NEW, "other@example.org", link(BEN, ADDRESS))).status())
        .isEqualTo(LinkStatus.WAITING);
    assertThat(actsAs(NEW)).isEmpty();
    long request = roster().pendingAccounts().get(0).sequence();
    assertThat(refused(as(BEN, new InvitationCommand.ConfirmAccount(request))))
        .contains("Only the business unit");
    assertThat(refused(recovery().confirm(db.here(), request))).contains("Only the business unit");
    done(as(ANN, new InvitationCommand.ConfirmAccount(request)));
    assertThat(actsAs(NEW)).contains(BEN);
  }

  @Test
  void cannot_use_a_link_that_was_superseded_withdrawn_or_has_expired() {
    Secret superseded = link(BEN, ADDRESS);
    Secret withdrawn = link(BEN, ADDRESS);
    done(
        as(
            ANN,
            new InvitationCommand.WithdrawInvitation(
                roster().accountChange(BEN).orElseThrow().person())));
    Secret expired = link(BEN, ADDRESS);
    now = now.plus(Duration.ofDays(9));
    assertThat(refused(accept(NEW, ADDRESS, superseded))).contains("withdrawn");
    assertThat(refused(accept(NEW, ADDRESS, withdrawn))).contains("withdrawn");
    assertThat(refused(accept(NEW, ADDRESS, expired))).contains("expired");
    assertThat(actsAs(BEN)).contains(BEN);
  }

  @Test
  void is_never_merged_with_another_person() {
    assertThat(refused(as(ANN, new InvitationCommand.ChangeAccount(ANN, "ben@old.example", true))))
        .contains("already uses");
    Secret link = link(BEN, ADDRESS);
    PersonId provisional = roster().accountChange(BEN).orElseThrow().person();
    assertThat(refused(accept(ANN, ADDRESS, link))).contains("another person");
    assertThat(refused(accept(BEN, ADDRESS, link))).contains("the link replaces");
    assertThat(refused(as(ANN, worksForCouncil(provisional)))).contains("not a person");
    assertThat(
            refused(
                as(
                    ANN,
                    new PersonCommand.NamePerson(
                        provisional, "Ben", Optional.of("x@example.org")))))
        .contains("not a person");

    done(accept(NEW, ADDRESS, link));
    assertThat(refused(as(ANN, new PersonCommand.NamePerson(NEW, "Twin"))))
        .contains("belongs to a person");
    assertThat(refused(accept(NEW, "ann@new.example", link(ANN, "ann@new.example"))))
        .contains("another person");
    Secret invitation = done(recovery().invite(db.here(), "Cy Dean", "cy@example.org")).secret();
    assertThat(refused(accept(NEW, "cy@example.org", invitation))).contains("already have a role");
    assertThat(refused(accept(BEN, "cy@example.org", invitation))).contains("has been replaced");
  }

  @Test
  void is_moved_only_by_the_business_unit_and_with_valid_details() {
    assertThat(refused(as(BEN, new InvitationCommand.ChangeAccount(BEN, ADDRESS, true))))
        .contains("Only the business unit can move");
    assertThat(refused(as(ANN, new InvitationCommand.ChangeAccount(NEW, ADDRESS, true))))
        .contains("No person");
    assertThat(refused(as(ANN, new InvitationCommand.ChangeAccount(BEN, "", true))))
        .contains("email address");
    assertThat(refused(as(ANN, new InvitationCommand.ChangeAccount(BEN, "not an address", true))))
        .contains("email address");
  }

  @Test
  void has_the_links_details_in_their_own_record_for_retention_and_erasure() {
    accept(NEW, "other@example.org", link(BEN, ADDRESS));
    PersonRecords records = PersonRecords.in(history().entries());
    assertThat(records.entries()).containsOnlyKeys(ANN, BEN);

    assertThat(records.entries().get(BEN))
        .extracting(entry -> entry.event().getClass().getSimpleName())
        .containsExactly("PersonNamed", "Appointed", "PersonNamed", "AccountConfirmationRequested");
  }

  @Test
  void still_has_forms_saved_when_their_session_ends() {
    moveBen();
    Duration hour = Duration.ofHours(1);
    SavedFormService forms =
        new SavedFormService(
            db.store(),
            () -> now,
            new SessionLimits(hour, hour.multipliedBy(10), Duration.ofMinutes(5), hour));
    Secret browser = Secret.generate();
    assertThat(forms.save(db.here(), BEN, browser, "/form", "Form", Map.of())).isFalse();
    assertThat(forms.save(db.here(), NEW, browser, "/form", "Form", Map.of())).isTrue();
    forms.drop(db.here(), NEW, forms.of(NEW, browser).get(0).id());
    assertThat(forms.of(NEW, browser)).isEmpty();
  }

  @Test
  void can_be_a_locked_out_manager_whom_the_operator_recovers() {
    done(as(ANN, new PersonCommand.NamePerson(ANN, "Ann Carter", Optional.of("ann@old.example"))));
    mails();
    assertThat(refused(recovery().move(db.here(), BEN, ADDRESS)))
        .contains("Only a member of the business unit");
    IssuedInvitationLink link = done(recovery().move(db.here(), ANN, "ann@new.example"));
    assertThat(mails())
        .singleElement()
        .satisfies(mail -> assertThat(mail.items().get(0).subject()).contains("recovery link"));

    done(accept(NEW, "unexpected@example.org", link.secret()));
    RecoveryService.Waiting waiting = done(recovery().status(db.here())).waiting().get(0);
    assertThat(waiting.invitedAddress()).isEqualTo("ann@new.example");
    assertThat(waiting.invitedName()).startsWith("Ann");
    done(recovery().confirm(db.here(), waiting.request().sequence()));

    assertThat(actsAs(NEW)).contains(ANN);
    assertThat(actsAs(ANN)).isEmpty();
    assertThat(history().entries())
        .last()
        .satisfies(
            entry -> assertThat(entry.metadata().by().capacity()).contains("recovering access"));
  }

  @Test
  void is_not_impersonated_by_a_successor_whom_the_operator_invites() {
    done(
        accept(
            NEW,
            "cy@example.org",
            done(recovery().invite(db.here(), "Cy Dean", "cy@example.org")).secret()));
    assertThat(done(recovery().status(db.here())).members())
        .extracting(RecoveryService.Member::person)
        .containsExactly(ANN, NEW);
    assertThat(recovery().status(new PartnershipId("nowhere")))
        .isInstanceOf(Outcome.NotFound.class);
  }
}
