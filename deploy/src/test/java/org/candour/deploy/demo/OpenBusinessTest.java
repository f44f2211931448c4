package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.work.business.GroupRecords;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.application.work.business.OpenItem;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Open business")
class OpenBusinessTest {
  private static final TenantUser MANAGER = user("mk-together", "grace-adeyemi");
  private static final TenantUser CHAIR = user("mk-together", "fiona-garrick");
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final TenantUser SCHOOL = user("dudley", "peter-lowe");

  @AutoClose private static final DemoFixture demo = DemoFixture.copyOf("dudley", "mk-together");
  private static final OpenBusinessService business = demo.casework.openBusiness();

  private static List<GroupWork> groups(TenantUser user) {
    return business.open(user).orElseThrow().groups();
  }

  private static List<OpenItem> items(TenantUser user) {
    return groups(user).stream().flatMap(work -> work.items().stream()).toList();
  }

  private static OpenItem item(TenantUser user, String group, String title) {
    return business.records(user, group).orElseThrow().work().items().stream()
        .filter(item -> item.title().startsWith(title))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void is_listed_once_under_the_group_that_decides_next_or_else_its_owner() {
    OpenItem escalated = item(MANAGER, "mktsp", "Too few health visitors");
    assertThat(escalated.detail()).contains("Assurance risk, score", "From the Assurance Group");
    assertThat(escalated.decidedOn()).isPresent();
    assertThat(item(MANAGER, "assurance", "Police and council").detail())
        .endsWith("The Assurance Group to review and score the risk");
    assertThat(items(MANAGER)).extracting(OpenItem::id).doesNotHaveDuplicates();
  }

  @Test
  void follows_the_frameworks_order_but_starts_with_a_members_own_group() {
    assertThat(groups(MANAGER))
        .extracting(work -> work.group().id())
        .containsSubsequence("lcrp", "assurance", "safeguarding-scrutineer");
    assertThat(groups(CHAIR))
        .extracting(work -> work.group().id())
        .containsSubsequence("assurance", "lcrp");
  }

  @Test
  void shows_only_what_the_reader_may_see() {
    assertThat(items(CHAIR))
        .extracting(OpenItem::title)
        .isNotEmpty()
        .doesNotContain("Funding for multi-agency training");
    assertThat(items(MANAGER))
        .extracting(OpenItem::title)
        .contains("Funding for multi-agency training");
  }

  @Test
  void lists_confirmed_minutes_for_those_who_may_read_them() {
    assertThat(business.records(MANAGER, "lcrp").orElseThrow().minutes()).isEmpty();
    TenantUser signer = user("mk-together", "david-oyelaran");
    MinutesService minutes = demo.casework.minutes();
    String meeting = minutes.waiting(signer).get(0).meeting();
    long sent =
        minutes
            .view(signer, "lcrp", meeting, Optional.empty())
            .orElseThrow()
            .sent()
            .orElseThrow()
            .sequence();

    done(
        minutes.execute(
            signer, "lcrp", meeting, new MinutesCommand.AnswerMinutes(sent, true, ""), NOW));

    assertThat(business.records(MANAGER, "lcrp").orElseThrow().minutes()).isNotEmpty();
    assertThat(business.records(CHAIR, "lcrp").orElseThrow().minutes()).isEmpty();
    assertThat(business.records(DUDLEY, "lcrp")).isEmpty();
  }

  @Test
  void has_a_recurring_task_that_is_due_until_its_work_is_opened() {
    demo.projectDuties(MANAGER.partnership());
    OpenItem task = item(MANAGER, "review-group", "Review Group highlight report");
    assertThat(task.kind()).isEqualTo(OpenItem.Kind.RECURRING_TASK);
    assertThat(task.detail()).endsWith("With the Review Group");

    demo.openMatter(
        MANAGER,
        "review-highlight-report",
        Map.of("title", words("This quarter"), "period-date", date(LocalDate.of(2026, 4, 1))));

    assertThat(items(MANAGER)).extracting(OpenItem::id).doesNotContain(task.id());
    OpenItem report = item(MANAGER, "review-group", "This quarter");
    assertThat(report.detail())
        .containsPattern("0 of \\d+ sections? written. With the Review Group");
    assertThat(report.due()).isEqualTo(task.due());
  }

  @Test
  void offers_an_empty_register_only_for_adding_to() {
    assertThat(business.records(MANAGER, "assurance").orElseThrow().registers())
        .extracting(register -> register.type().id())
        .contains("assurance-risk")
        .doesNotContain("rough-sleeping-report");
    assertThat(startable(MANAGER)).contains("rough-sleeping-report");
  }

  @Test
  void has_one_way_to_start_an_audit_or_a_course() {
    assertThat(startable(DUDLEY))
        .contains("multi-agency-audit", "multi-agency-course")
        .doesNotContain("case-file-audit", "course-follow-up");
    assertThat(startable(SCHOOL)).isEmpty();
  }

  private static List<String> startable(TenantUser user) {
    return business.startable(user).stream()
        .flatMap(group -> group.types().stream())
        .map(ReviewType::id)
        .toList();
  }

  @Test
  @Tag("long")
  void gives_a_missed_task_one_date_everywhere_even_if_its_group_has_no_members() throws Exception {
    String duty = "child-death-highlights";
    try (DemoFixture start = DemoFixture.copyOf("mk-together")) {
      LocalDate first =
          start.casework.duties().of(MANAGER, "child-death").orElseThrow().due(duty).orElseThrow();
      DemoFixture own =
          new DemoFixture(start.installation, DemoFixture.START.plus(Duration.ofDays(532)));
      own.projectDuties(MANAGER.partnership());
      GroupRecords group =
          own.casework.openBusiness().records(MANAGER, "child-death").orElseThrow();

      assertThat(own.casework.duties().of(MANAGER, "child-death").orElseThrow().due(duty))
          .contains(first);
      for (List<OpenItem> list : List.of(group.work().items(), group.duties())) {
        assertThat(list)
            .filteredOn(item -> item.id().equals(duty) && item.isOverdue())
            .extracting(item -> LondonTime.lastDay(item.due().orElseThrow().before()))
            .containsExactly(first);
      }
    }
  }
}
