package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.people.Directory;
import org.candour.web.CasePageFixture;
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
            .build(Optional.empty(), List.of(), Optional.empty(), 1);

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

  private static ProgressEvent returnFrom(String agency) {
    return new ProgressEvent.StepDone(
        "review-1",
        "local-returns",
        Optional.of(agency),
        Optional.of("given"),
        Map.of("what-is-known", new Value.Text("Seen twice.")));
  }
}
