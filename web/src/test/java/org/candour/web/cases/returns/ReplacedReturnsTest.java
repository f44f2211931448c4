package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.common.request.Caller;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.people.Directory;
import org.candour.web.CasePageFixture;
import org.candour.web.DeferringPolicy;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.Test;

class ReplacedReturnsTest {

  private final CasePageFixture fixture =
      CasePageFixture.withStep("kent", "local-returns")
          .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb", "kent-police")));

  @Test
  void a_return_that_came_stays_on_the_tab_and_the_rest_close() {
    CaseView view = fixture.reported(returnFrom("icb")).replacedBy("rapid-review").view();
    ReturnsPage page =
        new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
            .build(
                Optional.empty(),
                List.of(),
                new CaseQuestions(view, List.of(), false, Map.of(), List.of()),
                Optional.empty(),
                1);

    assertThat(page.groups().get(0).section().rows())
        .extracting(ReturnRow::status)
        .containsExactly(AgencyReturn.Status.RECEIVED, AgencyReturn.Status.CLOSED);
    assertThat(view.tasks()).noneMatch(shown -> shown.task().review().equals("review-1"));
    assertThat(view.assessment().reviews().get(0).due()).noneMatch(StepDeadline::isOpen);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fixture.reported(returnFrom("kent-police")));
  }

  @Test
  void its_agencies_are_ticked_in_the_new_request() {
    CaseView view = fixture.replacedBy("rapid-review").view();
    RequestTarget target = RequestTarget.of(view, view.assessment().reviews().get(1), "");
    var directory = new DirectoryView(view.caller(), new Directory(List.of(), List.of()), Map.of());

    assertThat(
            new AgencyOptionsBuilder(view, target, directory, List.of(), FormData.empty()).build())
        .flatExtracting(AgencyOption.Group::agency)
        .filteredOn(AgencyOption::selected)
        .extracting(AgencyOption::value)
        .contains("icb", "kent-police");
  }

  @Test
  void the_tab_keeps_a_return_whose_step_was_reopened_beside_the_next_one() {
    Framework policy = DeferringPolicy.read();
    CasePageFixture deferred =
        CasePageFixture.of(policy, policy.pathway("local").orElseThrow())
            .orElseThrow()
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb")))
            .reported(returnFrom("icb"));
    assertThat(tab(deferred).earlier()).isEmpty();

    deferred.decide("decide", "defer");
    deferred.reported(
        new ProgressEvent.StepDone(
            "review-1",
            "local-returns",
            Optional.of("icb"),
            Optional.of("nothing-held"),
            Map.of()));

    assertThat(tab(deferred).earlier()).hasSize(1);
    assertThat(rendered("returns/returns.vm", tab(deferred)))
        .contains(
            "No information held", "Earlier returns", "Seen twice.", "id=\"earlier-return-1\"");
  }

  @Test
  void the_tab_keeps_a_return_whose_step_a_later_policy_removed() {
    Framework policy = DeferringPolicy.read();
    CasePageFixture moved =
        CasePageFixture.of(policy, policy.pathway("local").orElseThrow())
            .orElseThrow()
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb")))
            .reported(returnFrom("icb"))
            .movedTo(
                CasePageFixture.policy(
                    DeferringPolicy.TEXT.replace("local-returns", "other-returns")));

    assertThat(rendered("returns/returns.vm", tab(moved)))
        .contains("Earlier returns", "Seen twice.");
  }

  @Test
  void the_pages_say_which_returns_were_late_when_a_review_was_replaced() {
    Framework policy =
        CasePageFixture.policy(
            DeferringPolicy.TEXT
                    .replace(
                        "set by case: There is no deadline.",
                        "within: 1 week\n        of: referral")
                    .replace("Health } }", "Health }, police: { name: Police } }")
                    .replace("concept: rapid review", "concept: local review")
                + """
                  other:
                    name: Other review
                    concept: local review
                    rule: NS-01
                    referral: { rule: NS-01 }
                    steps:
                      held: { duty: Held, who: manager, rule: NS-01 }
                """);
    CasePageFixture replaced =
        CasePageFixture.of(policy, policy.pathway("local").orElseThrow())
            .orElseThrow()
            .onReferral(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb", "police")))
            .reported(returnFrom("icb"));
    assertThat(tab(replaced).late()).isEmpty();

    ReturnsPage page = tab(replaced.replacedBy("other"));

    assertThat(page.late())
        .extracting(line -> line.name() + ". " + line.dates() + " " + line.tag().text())
        .containsExactly(
            "Northshire Health: Returns. First due on 9 March 2026. Done on 16 March 2026. Completed 7 days late",
            "Police: Returns. First due on 9 March 2026. Missed");
    assertThat(rendered("returns/returns.vm", page))
        .contains("Late returns", "First due on 9 March 2026.", "Missed. First due 9 Mar");
    assertThat(rendered("cases/steps.vm", new CasePageFactory(replaced.view()).steps()))
        .contains("Earlier deadlines missed", "Police: Returns", "First due on 9 March 2026.");
  }

  private static ReturnsPage tab(CasePageFixture fixture) {
    return new ReturnsPageBuilder(fixture.view(), Map.of(), Map.of(), true)
        .build(
            Optional.empty(),
            List.of(),
            new CaseQuestions(fixture.view(), List.of(), false, Map.of(), List.of()),
            Optional.empty(),
            1);
  }

  private static ProgressEvent returnFrom(String agency) {
    return new ProgressEvent.StepDone(
        "review-1",
        "local-returns",
        Optional.of(agency),
        Optional.of("given"),
        Map.of("what-is-known", new Value.Text("Seen twice.")));
  }

  @Test
  void a_full_reader_is_led_to_the_page_where_only_their_own_agencys_return_is_withdrawn() {
    fixture.reported(returnFrom("icb"));
    String ownPage = "/steps/local-returns/return/icb";

    ReturnsPage own = tabOfMemberFrom("icb");
    ReturnsPage other = tabOfMemberFrom("kent-police");

    assertThat(rendered("returns/returns.vm", own)).contains(ownPage + "\">Withdraw or correct");
    assertThat(own.groups().get(0).section().rows())
        .anyMatch(row -> row.actions().read().endsWith(ownPage));
    assertThat(rendered("returns/returns.vm", other)).doesNotContain(ownPage);
    assertThat(other.groups().get(0).section().rows())
        .noneMatch(row -> row.actions().read().endsWith(ownPage));
  }

  private ReturnsPage tabOfMemberFrom(String agency) {
    CaseView view =
        fixture.view(
            new Caller(
                fixture.caller().user(),
                "B. Reeve",
                List.of(),
                Set.of(agency),
                false,
                false,
                fixture.framework));
    return new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
        .build(
            Optional.empty(),
            List.of(),
            new CaseQuestions(view, List.of(), false, Map.of(), List.of()),
            Optional.empty(),
            1);
  }
}
