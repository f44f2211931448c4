package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.security.RecordedSecurityLog;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.application.records.privacy.PrivacyNoticeService;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A partnership's privacy notice")
class PrivacyNoticeTest {
  private final TestStore db;
  private final TenantUser manager;
  private final TenantUser member;
  private final ReferenceDataCache cache = TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
  private final Casework casework;
  private final PrivacyNoticeService notices;

  PrivacyNoticeTest(TestStore db) {
    this.db = db;
    manager = db.user("ann");
    member = db.user("ben");
    casework = new Casework(db.store(), cache, () -> TestStore.NOW);
    notices = casework.privacyNotices();
  }

  @BeforeEach
  void appointPeople() {
    db.appointFirst(cache, () -> TestStore.NOW, "Ann", appoint(manager, new HoldsPost("manager")));
    record(new PersonCommand.NamePerson(member.person(), "Ben"));
    record(appoint(member, new WorksFor("council")));
  }

  private static AppointmentCommand.Appoint appoint(TenantUser user, Holding holding) {
    return Commands.appoint(user.person(), "council", holding, LocalDate.of(2026, 1, 14));
  }

  private void record(PeopleCommand command) {
    done(casework.people().execute(manager, command, CommandOptions.now()));
  }

  private Outcome<PrivacyNotice> save(
      TenantUser user, String officer, String link, boolean published) {
    return notices.save(
        user,
        new SavePrivacyNotice(
            "Northshire Council\nCivic Centre", officer, "Public task", "", link, published),
        CommandOptions.now());
  }

  @Test
  void is_incomplete_until_it_has_a_controller_an_officer_and_a_lawful_basis() {
    assertThat(notices.find(member).orElseThrow().isComplete()).isFalse();
    assertThat(done(save(manager, " ", "", false)).isComplete()).isFalse();

    done(save(manager, "dpo@example.org", "", false));

    PrivacyNotice notice = notices.find(member).orElseThrow();
    assertThat(notice.isComplete()).isTrue();
    assertThat(notice.text(PrivacyDetail.CONTROLLER)).isEqualTo("Northshire Council\nCivic Centre");
  }

  @Test
  void is_public_only_by_choice_or_with_the_public_page() {
    done(save(manager, "dpo@example.org", "", false));
    assertThat(notices.findPublic(db.here())).isEmpty();
    assertThat(notices.findPublic(new PartnershipId("nowhere"))).isEmpty();

    done(save(manager, "dpo@example.org", "", true));
    assertThat(notices.findPublic(db.here())).isPresent();
    assertThat(notices.findPublic(db.there())).isEmpty();

    done(save(manager, "dpo@example.org", "", false));
    done(new PublicPageService(db.store(), cache, () -> TestStore.NOW, FILES).turn(manager, true));
    assertThat(notices.findPublic(db.here())).isPresent();
  }

  @Test
  void is_unchanged_by_a_member_an_unsafe_link_or_too_much_text() {
    assertThat(
            List.of(
                save(member, "dpo@example.org", "", true),
                save(manager, "dpo@example.org", "javascript:alert(1)", true),
                save(manager, "x".repeat(PrivacyDetail.MAX_LENGTH + 1), "", true)))
        .allMatch(Outcome.Refused.class::isInstance);
    assertThat(notices.find(manager).orElseThrow().details()).isEmpty();
  }

  @Test
  void is_in_the_audit_trail_from_which_an_officers_name_can_be_erased() {
    done(save(manager, "Olive Marsh", "", true));
    List<JournalEntry> journal =
        casework.auditTrail().ofPartnership(manager).orElseThrow().entries();
    long saved = journal.get(journal.size() - 1).sequence();

    try (RecordedSecurityLog log = RecordedSecurityLog.start()) {
      record(Commands.erase(saved, PrivacyDetail.OFFICER.key(), "She has left."));
      assertThat(log.lines()).singleElement().asString().startsWith("{event=data-erased, ");
    }

    PrivacyNotice notice = notices.findPublic(db.here()).orElseThrow();
    assertThat(notice.text(PrivacyDetail.OFFICER)).isEmpty();
    assertThat(notice.isComplete()).isFalse();
  }
}
