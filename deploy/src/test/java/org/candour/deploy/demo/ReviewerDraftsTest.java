package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.deploy.RenderedPages;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.CasePage;
import org.candour.web.cases.overview.ReviewerPageBuilder;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a reviewer sees of her drafts, under a policy with a report and a summary. */
@Tag("database")
class ReviewerDraftsTest {
  private static final PartnershipId DUDLEY = new PartnershipId("dudley");
  private static final TenantUser MANAGER = new TenantUser(DUDLEY, new PersonId("angela-dunn"));
  private static final TenantUser REVIEWER = new TenantUser(DUDLEY, new PersonId("celia-norris"));

  private static final String FACT_CHECK =
      """
      {"by": "angela-dunn", "do": "send-fact-check", "review": "review-1", "document": "review-report",
       "version": 2, "agencies": ["icb"], "closes": "T+7"}
      """;
  private static final String PANEL = "sar-panel";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople(DUDLEY.value());

  private String page(String reference) {
    CaseOverviewService.CaseOverview overview =
        demo.casework.overview().view(REVIEWER, reference).orElseThrow();
    CaseView view = overview.view();
    CasePage common =
        new CaseOverviewBuilder(overview.tasks(), CaseHeader.of(view, ""), overview.background())
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                overview.contacts());
    return RenderedPages.render(
        "cases/reviewer.vm",
        CaseHeader.page(demo.caller(REVIEWER), "Case"),
        ReviewerPageBuilder.of(overview, common).orElseThrow());
  }

  private void sendBack(String reference) {
    String meeting =
        demo.book(
            MANAGER,
            PANEL,
            new AtInstant(demo.clock.instant().plusSeconds(1)),
            new AgendaCommand.ListItem(reference, "review-1", "final-draft"));
    demo.advance(Duration.ofSeconds(2));
    for (String member : List.of("denise-harper", "farah-aziz", "jo-stanton")) {
      demo.atMeeting(
          MANAGER,
          PANEL,
          meeting,
          new AttendanceCommand.Arrive(
              new PersonId(member),
              AttendanceClass.MEMBER,
              MeetingMode.IN_ROOM,
              Optional.of("members")));
    }
    var chair = new AttendanceCommand.TakeChair(new PersonId("denise-harper"));
    String item = demo.atMeeting(MANAGER, PANEL, meeting, chair).status().items().get(0).item();
    Map<String, Value> changes = Map.of("changes-needed", new Value.Text("Shorten the analysis."));
    demo.atMeeting(
        MANAGER,
        PANEL,
        meeting,
        new AgendaCommand.DecideItem(item, "sent-back", changes, List.of(), Optional.empty()));
  }

  @Test
  void the_overview_shows_both_with_the_fact_check_and_says_when_they_are_sent_back()
      throws Exception {
    demo.setEmail(MANAGER, REVIEWER.person(), "Celia Norris", "celia-norris@example.org");
    ArrayNode lines = JsonSerialisation.MAPPER.createArrayNode();
    DemoFixture.scriptWith(DUDLEY, "Summary report Adult K")
        .valueStream()
        .takeWhile(line -> !line.path("as").asText().equals("final"))
        .forEach(lines::add);
    String reference = demo.run(DUDLEY, lines.add(JsonSerialisation.MAPPER.readTree(FACT_CHECK)));
    assertThat(page(reference))
        .contains("Overview report, version 2", "Fact check")
        .doesNotContain("sent back");

    sendBack(reference);

    assertThat(page(reference))
        .containsSubsequence(
            "Overview report, version 2",
            "You have answered 1 of 1 comment",
            "This version was sent back for changes.",
            "Shorten the analysis.",
            "Summary report, version 1",
            "Fact check");
    demo.advance(Duration.ofMinutes(10));
    assertThat(
            demo.mail(DUDLEY).stream()
                .filter(mail -> mail.person().equals(REVIEWER.person()))
                .toList()
                .toString())
        .contains("returned to you for changes")
        .doesNotContain("Shorten the analysis.");
  }
}
