package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.words;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.RequestContext;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The pack of a meeting that signs off a report")
class SignOffPackTest {

  private static final TenantUser UNIT =
      new TenantUser(new PartnershipId("mk-together"), new PersonId("grace-adeyemi"));

  private static final TenantUser KENT =
      new TenantUser(new PartnershipId("kent"), new PersonId("diane-whitlock"));
  private static final String DECIDED = "KE-2026-0003";

  @AutoClose private static final DemoFixture demo = DemoFixture.copyOf("mk-together", "kent");

  @Test
  void starts_with_the_report_and_keeps_the_evidence() {
    List<PackedPart> parts = printed(new PackTarget.OfMeeting("review-group", signOff().meeting()));

    assertThat(parts.get(0).title()).isEqualTo("Review report.pdf");
    assertThat(parts)
        .extracting(PackedPart::kind)
        .contains(PackedPart.Kind.REFERRAL, PackedPart.Kind.RETURN);
  }

  @Test
  void leaves_out_a_notice_that_the_rapid_reviews_pack_has() {
    demo.onCase(
        KENT,
        DECIDED,
        doStep(
            "panel-responded",
            Map.of("panel-response", choice("agrees"), "panel-feedback", words("Thank you."))));

    assertThat(titlesFor("decision")).anyMatch(title -> title.contains("Panel's response"));
    assertThat(titlesFor("report-sign-off"))
        .isNotEmpty()
        .noneMatch(title -> title.contains("Panel's response"));
  }

  private static List<String> titlesFor(String step) {
    return demo.read(
        KENT,
        request -> {
          RequestContext.OpenedCase opened = request.open(DECIDED).orElseThrow();
          CaseView view = new CaseViewBuilder(request).ofCase(opened);
          return new PackReview(
                  request,
                  opened,
                  view,
                  view.assessment().reviews().get(0),
                  request.now(),
                  DeclaredMeanings.current(request.data().history()),
                  Optional.of(List.of(step)))
              .parts().stream()
                  .filter(part -> part.use() == PackedPart.Use.PRINTED)
                  .map(PackedPart::title)
                  .toList();
        });
  }

  private static AgendaEvent.ItemListed signOff() {
    return demo.read(UNIT, request -> request.data().bodyJournal("review-group").entries()).stream()
        .map(JournalEntry::event)
        .filter(AgendaEvent.ItemListed.class::isInstance)
        .map(AgendaEvent.ItemListed.class::cast)
        .filter(item -> item.step().equals("final-report"))
        .findFirst()
        .orElseThrow();
  }

  private static List<PackedPart> printed(PackTarget target) {
    return demo.read(
        UNIT,
        request ->
            PackContent.of(request, target, request.now()).orElseThrow().parts().stream()
                .filter(part -> part.use() == PackedPart.Use.PRINTED)
                .toList());
  }
}
