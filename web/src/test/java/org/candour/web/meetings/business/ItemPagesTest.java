package org.candour.web.meetings.business;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.meetings.business.BusinessView;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.meetings.sitting.MeetingPages;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages of an item of ordinary business")
class ItemPagesTest {

  static Stream<CasePageFixture> oneOfEachFramework() {
    Set<String> seen = new HashSet<>();
    return CasePageFixture.all().filter(scenes -> seen.add(scenes.framework.name()));
  }

  @ParameterizedTest
  @MethodSource("oneOfEachFramework")
  void offer_outcomes_and_ask_for_a_result_only_without_a_voting_rule(CasePageFixture scenes) {
    for (String body : scenes.framework.bodies().keySet()) {
      BusinessView view = scenes.business(body);
      BusinessView.Item item = view.item("i1").orElseThrow();
      String page =
          MeetingPages.html(view, "i1", TestPageRenderer.formData("wording", "That we agree."));

      assertThat(page).as(body).contains("Budget &lt;2027&gt;", "Deferred to the next meeting");
      assertThat(page.contains("Exempt: Tenders.")).as(body).isEqualTo(view.meetsInPublic());
      assertThat(page).as(body).contains("That we agree.");
      assertThat(page.contains("What result did the chair declare?"))
          .as(body)
          .isNotEqualTo(item.sitting().hasVotingRule());
    }
  }
}
