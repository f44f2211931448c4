package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Values.user;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.meetings.MeetingView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.Journal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
@DisplayName("The demo's reviews of domestic abuse related deaths")
class DemoDeathReviewTest {
  private static final TenantUser MANAGER = user("wrenfield", "carys-holloway");
  private static final TenantUser SPECIALIST = user("wrenfield", "bronwen-tate");
  private static final TenantUser POLICE = user("wrenfield", "petra-lomax");

  @Test
  void are_under_way_when_their_past_spans_christmas_and_easter() {
    Instant start = Instant.parse("2027-06-07T09:00:00Z");
    try (DemoFixture demo = new DemoFixture(InstallationFixture.create(), start)) {
      var writer =
          new DemoPartnershipWriter(
              null, demo.store, InstallationFixture.TEXTS, demo.clock, TestNode.STORAGE);

      assertThat(writer.write(MANAGER.partnership())).isEmpty();

      assertUnderWay(demo.casework);
    }
  }

  static void assertUnderWay(Casework casework) {
    CaseView current = caseOf(casework, "Leanne Corrigan");
    assertFamilyIsProtected(current, LondonTime.dayOf(casework.now()));
    assertPanelIsMeeting(casework, current);
    assertThat(casework.cases().view(POLICE, current.reference()).orElseThrow().history())
        .anyMatch(entry -> entry.event().answers().toString().contains("Please search the last"));

    CaseView older = caseOf(casework, "Marian Ostler");
    assertThat(
            casework
                .overview()
                .view(MANAGER, older.reference())
                .orElseThrow()
                .background()
                .waiting())
        .anyMatch(item -> item.organisation().equals("Home Office"));
    assertThat(List.of(current, older))
        .flatMap(CaseView::tasks)
        .noneMatch(shown -> shown.task().isOverdue(casework.now()));
  }

  private static void assertFamilyIsProtected(CaseView view, LocalDate today) {
    Journal journal = Journal.of(view.history());
    assertThat(Suspicion.of(journal, "relative-1")).isEqualTo(Suspicion.YES);
    assertThat(Suspicion.of(journal, "relative-3")).isEqualTo(Suspicion.NO);
    assertThat(ContactPause.in(journal).orElseThrow().checkOn()).isAfter(today);
    assertThat(ProceedingsUpdate.in(journal))
        .map(ProceedingsUpdate::name)
        .containsExactly("Inquest", "Criminal trial");
  }

  private static void assertPanelIsMeeting(Casework casework, CaseView view) {
    List<CaseView.MeetingLink> panels =
        view.meetings().stream().filter(link -> link.body().equals("review-panel")).toList();
    assertThat(panels)
        .map(link -> link.startsAt().start().isAfter(casework.now()))
        .containsExactlyInAnyOrder(false, true);
    for (CaseView.MeetingLink link : panels) {
      MeetingView meeting =
          casework.meetings().view(MANAGER, link.body(), link.meeting()).orElseThrow();
      assertThat(meeting.expected())
          .anyMatch(invitee -> invitee.person().equals(SPECIALIST.person()));
    }
    assertThat(casework.cases().view(SPECIALIST, view.reference())).isPresent();
  }

  private static CaseView caseOf(Casework casework, String name) {
    List<ListRows.CaseRow> found = casework.lists().find(MANAGER, name, 1).rows();
    assertThat(found).as(name).hasSize(1);
    return casework.cases().view(MANAGER, found.get(0).reference()).orElseThrow();
  }
}
