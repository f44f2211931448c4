package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.security.RecordedSecurityLog;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.application.people.auth.SignInCutoffs;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.persistence.NestedTransactionStore;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Ending a person's sessions")
class EndSessionsTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);
  private static final Instant SIGNED_IN = TestStore.NOW;
  private static final SessionLimits LIMITS =
      new SessionLimits(
          Duration.ofMinutes(30), Duration.ofHours(10), Duration.ofMinutes(5), Duration.ofHours(6));

  private final TestStore db;
  private final PersonId ann;
  private final PersonId ben;
  private final PersonId eve;
  private final ReferenceDataCache cache = TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
  private Instant now = SIGNED_IN;

  /** Accounts span partnerships, so each test has its own. */
  EndSessionsTest(TestStore db) {
    this.db = db;
    ann = new PersonId("ann-" + db.here());
    ben = new PersonId("ben-" + db.here());
    eve = new PersonId("eve-" + db.here());
  }

  /** Ann is the business unit here, and Eve there. Ben works in both. */
  @BeforeEach
  void appointPeople() {
    Map.of(db.here(), ann, db.there(), eve)
        .forEach(
            (partnership, manager) -> {
              new InitialAppointmentService(db.store(), cache, () -> now)
                  .appoint(
                      partnership,
                      List.of(
                          new InitialAppointmentService.First(
                              "Manager", appoint(manager, new HoldsPost("manager")))));
              done(execute(partnership, manager, new PersonCommand.NamePerson(ben, "Ben Field")));
              done(execute(partnership, manager, appoint(ben, new WorksFor("council"))));
            });
  }

  private static AppointmentCommand.Appoint appoint(PersonId person, Holding holding) {
    return Commands.appoint(person, "council", holding, TODAY);
  }

  private Outcome<PeopleView> execute(
      PartnershipId partnership, PersonId user, PeopleCommand command) {
    return new Casework(db.store(), cache, () -> now)
        .people()
        .execute(new TenantUser(partnership, user), command, CommandOptions.now());
  }

  private Outcome<PeopleView> end(PersonId user, PersonId person) {
    now = now.plusSeconds(1);
    return execute(db.here(), user, new PersonCommand.EndSessions(person));
  }

  private SessionService sessions() {
    return new SessionService(db.store(), () -> now, LIMITS);
  }

  private boolean isSignedIn(Secret session) {
    return sessions().peek(session).orElseThrow().signedIn();
  }

  private SignInCutoffs otherNode() {
    return new SignInCutoffs(
        db.store(), TestStore.newCache(NominatedGroupFixture.FRAMEWORK), () -> now);
  }

  @Test
  void signs_out_each_of_their_browsers_and_no_other() {
    Secret laptop = sessions().begin(ben, Optional.empty());
    Secret phone = sessions().begin(ben, Optional.empty());
    Secret managers = sessions().begin(ann, Optional.empty());

    done(end(ann, ben));

    assertThat(List.of(laptop, phone, managers))
        .map(this::isSignedIn)
        .containsExactly(false, false, true);
  }

  @Test
  void refuses_an_earlier_sign_in_at_the_provider() {
    done(end(ann, ben));

    assertThat(otherNode().refusesSignIn(ben, SIGNED_IN)).isTrue();
    assertThat(otherNode().refusesSignIn(ben, now)).isFalse();
    assertThat(otherNode().refusesSignIn(ann, SIGNED_IN)).isFalse();
  }

  @Test
  void refuses_earlier_tokens_on_every_node_except_for_another_partnership() {
    SignInCutoffs node = otherNode();
    assertThat(node.refusesToken(ben, SIGNED_IN, Optional.of(db.here()))).isFalse();

    done(end(ann, ben));
    now = now.plus(SignInCutoffs.MAX_DELAY);

    assertThat(node.refusesToken(ben, SIGNED_IN, Optional.of(db.here()))).isTrue();
    assertThat(node.refusesToken(ben, SIGNED_IN, Optional.empty())).isTrue();
    assertThat(node.refusesToken(ben, SIGNED_IN, Optional.of(SandboxId.of(db.here(), 1)))).isTrue();
    assertThat(node.refusesToken(ben, SIGNED_IN, Optional.of(db.there()))).isFalse();
    assertThat(node.refusesToken(ben, now, Optional.of(db.here()))).isFalse();
  }

  @Test
  void is_only_for_the_business_unit_and_only_of_another_person_with_a_role_there() {
    Secret managers = sessions().begin(ann, Optional.empty());
    Secret neighbours = sessions().begin(eve, Optional.empty());
    done(execute(db.here(), ann, new PersonCommand.NamePerson(eve, "Eve")));

    assertThat(List.of(end(ben, ann), end(ann, ann), end(ann, eve)))
        .allMatch(Outcome.Refused.class::isInstance);
    assertThat(end(eve, ben)).isInstanceOf(Outcome.NotFound.class);
    assertThat(List.of(managers, neighbours)).allMatch(this::isSignedIn);
  }

  @Test
  void is_in_the_security_log_with_sign_in_sign_out_and_changes_of_role() {
    try (RecordedSecurityLog log = RecordedSecurityLog.start()) {
      sessions().end(sessions().begin(ben, Optional.empty()));
      done(execute(db.here(), ann, appoint(ben, new HoldsPost("manager"))));
      done(end(ann, ben));

      String ids = "subject=%s, partnership=%s, person=%s".formatted(ben, db.here(), ann);
      assertThat(log.lines())
          .map(line -> line.replaceFirst(", entry=\\w+/\\d+", ""))
          .containsExactly(
              "{event=sign-in, person=" + ben + "}",
              "{event=sign-out, person=" + ben + "}",
              "{event=role-changed, " + ids + ", reason=appointed}",
              "{event=sessions-ended, " + ids + ", reason=sessions-ended}");
    }
  }

  @Test
  void is_not_logged_if_its_transaction_rolls_back() {
    try (RecordedSecurityLog log = RecordedSecurityLog.start()) {
      assertThatIllegalStateException()
          .isThrownBy(
              () ->
                  NestedTransactionStore.use(
                      db.store(),
                      nested -> {
                        done(
                            new Casework(nested, cache, () -> now)
                                .people()
                                .execute(
                                    new TenantUser(db.here(), ann),
                                    new PersonCommand.EndSessions(ben),
                                    CommandOptions.now()));
                        throw new IllegalStateException();
                      }));

      assertThat(log.lines()).isEmpty();
    }
  }
}
