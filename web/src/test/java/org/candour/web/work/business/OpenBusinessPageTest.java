package org.candour.web.work.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.work.business.BusinessGroup;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenBusiness;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.application.work.business.OpenItem;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The Business page")
class OpenBusinessPageTest {
  private static final BusinessGroup BOARD = new BusinessGroup("board", "Board", true);
  private static final LocalDate DAY = LocalDate.of(2026, 3, 31);

  private final Caller caller = CasePageFixture.withStep("dudley", "tool-sent").caller();

  private static GroupWork work(BusinessGroup group, List<OpenItem> items) {
    return new GroupWork(group, List.of(), Optional.empty(), Optional.of(DAY), true, true, items);
  }

  private String render(GroupWork... groups) {
    return rendered(
        "business/open.vm",
        OpenBusinessPage.of(
            new OpenBusiness(caller, CasePageFixture.NOW, List.of(groups), true, false)));
  }

  @Test
  void shows_five_rows_for_a_group_and_only_names_one_without_work() {
    List<OpenItem> items = new ArrayList<>();
    items.add(
        new OpenItem(
            OpenItem.Kind.REPORT,
            "R-0",
            "Late <b>",
            "",
            Optional.of(new OpenItem.Due(Instant.EPOCH, false, true, 3)),
            Optional.empty()));
    for (int number = 1; number < 8; number++) {
      items.add(
          new OpenItem(
              OpenItem.Kind.MATTER,
              "R-" + number,
              "Risk " + number,
              "",
              Optional.empty(),
              Optional.of(DAY)));
    }

    assertThat(
            render(
                work(new BusinessGroup("panel", "Idle Panel", true), List.of()),
                work(BOARD, items)))
        .containsSubsequence(
            "Add business",
            "The Board has 7 items to decide on 31 March. One report is overdue.",
            "Book every meeting due by 31 March",
            "/groups/board",
            "Late &lt;b&gt;",
            "3 working days overdue",
            "Risk 4",
            "To decide 31 Mar",
            "3 more",
            "Other groups",
            "Idle Panel")
        .doesNotContain("Risk 5");
    assertThat(render(work(BOARD, List.of()))).contains("There is no open business");
  }

  @Test
  void leads_with_the_everyday_kinds_of_business_and_folds_the_rest() {
    Document page =
        choices(
            "multi-agency-course",
            "partnership-bulletin",
            "partnership-annual-report",
            "multi-agency-audit");

    assertThat(page.select(".govuk-radios > div > input").eachAttr("value"))
        .containsExactly("multi-agency-audit", "partnership-annual-report", "partnership-bulletin");
    assertThat(page.select("details:not([open]) input[name=type]").eachAttr("value"))
        .containsExactly("multi-agency-course");
    assertThat(
            choices("multi-agency-course").select(".govuk-radios > div > input").eachAttr("value"))
        .containsExactly("multi-agency-course");
  }

  private Document choices(String... types) {
    OpenBusinessService.Startable offered =
        new OpenBusinessService.Startable(
            BOARD,
            List.of(types).stream()
                .map(id -> caller.framework().pathway(id).orElseThrow())
                .toList());
    return Jsoup.parse(
        TestPageRenderer.html(
            AddBusinessController.choose(
                caller, List.of(offered), TestPageRenderer.formData("type", ""))));
  }

  @Test
  void adds_only_what_was_offered() {
    List<OpenBusinessService.Startable> offered =
        List.of(
            new OpenBusinessService.Startable(
                BOARD, List.of(caller.framework().pathway("multi-agency-audit").orElseThrow())));

    assertThat(
            AddBusinessController.choose(
                    caller, offered, TestPageRenderer.formData("type", "multi-agency-audit"))
                .getHeaderString("Location"))
        .isEqualTo("/p/dudley/business/multi-agency-audit/open");
    assertThat(
            TestPageRenderer.html(
                AddBusinessController.choose(
                    caller, offered, TestPageRenderer.formData("type", "decision-audit"))))
        .contains("Select what you want to add", "id=\"type\"");
  }
}
