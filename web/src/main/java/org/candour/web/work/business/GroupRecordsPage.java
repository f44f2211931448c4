package org.candour.web.work.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.work.business.BusinessGroup;
import org.candour.application.work.business.GroupRecords;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;
import org.candour.web.meetings.bodies.BodyPage;

/** View model of a group's page. A role has no {@code meetings}. */
public record GroupRecordsPage(
    GroupSection group,
    List<Link> related,
    List<Line> registers,
    List<Line> minutes,
    List<GroupSection.Row> duties,
    List<BodyPage> meetings) {

  /** A link, with a note below it that may be empty. */
  public record Line(String text, String href, String note) {}

  static GroupRecordsPage of(GroupRecords records, Optional<BodyPage> meetings) {
    String base = OpenBusinessPage.base(records.caller());
    return new GroupRecordsPage(
        GroupSection.of(records.work().onlyMatters(), base, records.now(), Integer.MAX_VALUE),
        related(records, base),
        records.registers().stream()
            .map(
                register ->
                    new Line(
                        register.type().matter().orElseThrow().register(),
                        base + Urls.of("business", register.type().id()) + "?which=all",
                        count(register)))
            .toList(),
        records.minutes().stream()
            .map(
                meeting ->
                    new Line(
                        "Minutes of " + LondonTime.format(meeting.starts().day()),
                        base + Urls.of("meetings", meeting.body(), meeting.meeting(), "minutes"),
                        ""))
            .toList(),
        records.duties().stream()
            .map(duty -> GroupSection.row(duty, records.work().group().id(), base, records.now()))
            .toList(),
        meetings.stream().toList());
  }

  private static List<Link> related(GroupRecords records, String base) {
    List<Link> links = new ArrayList<>();
    BusinessGroup group = records.work().group();

    if (records.types().stream().anyMatch(type -> PeriodReportTemplate.of(type).isPresent())) {
      links.add(Link.to("Annual and highlight reports", base + "/reports"));
    }
    boolean scrutiny =
        records.types().stream().anyMatch(type -> ScrutinyRules.of(type).applies())
            || records.caller().framework().scrutinyPosts().contains(group.id());
    if (scrutiny && records.caller().canSeeAccessLog()) {
      links.add(Link.to("Exceptions", base + "/scrutiny"));
    }
    if (scrutiny && records.caller().scrutinises()) {
      links.add(Link.to("Your audits of decisions", ScrutineerMenu.HOME));
    }
    return links;
  }

  private static String count(MatterService.Summary register) {
    if (register.type().steps().isEmpty()) {
      return register.total() + " recorded";
    }
    long closed = register.total() - register.open();
    return register.open() + " open" + (closed == 0 ? "" : ", " + closed + " closed");
  }
}
