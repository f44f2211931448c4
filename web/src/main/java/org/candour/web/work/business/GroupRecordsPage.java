package org.candour.web.work.business;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.work.business.BusinessGroup;
import org.candour.application.work.business.GroupRecords;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;

/** View model of all the records of one group. */
public record GroupRecordsPage(
    GroupSection group,
    List<Link> related,
    List<Line> registers,
    List<Line> minutes,
    List<Line> duties) {

  /** A link, with a note below it that may be empty. */
  public record Line(String text, String href, String note) {}

  static GroupRecordsPage of(GroupRecords records) {
    String base = OpenBusinessPage.base(records.caller());
    return new GroupRecordsPage(
        GroupSection.of(records.work(), base, records.now(), Integer.MAX_VALUE),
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
            .map(
                duty ->
                    new Line(
                        duty.name(),
                        base + "/duties#duty-" + duty.id(),
                        Sentence.capitalise(
                            duty.frequencies().stream()
                                .map(Frequency::displayText)
                                .collect(Collectors.joining("; ")))))
            .toList());
  }

  private static List<Link> related(GroupRecords records, String base) {
    List<Link> links = new ArrayList<>();
    BusinessGroup group = records.work().group();
    if (group.isBody()) {
      links.add(Link.to("Meeting programme and attendance", base + Urls.of("bodies", group.id())));
    }
    if (records.types().stream().anyMatch(type -> PeriodReportTemplate.of(type).isPresent())) {
      links.add(Link.to("Annual and highlight reports", base + "/reports"));
    }
    boolean scrutiny =
        records.types().stream().anyMatch(type -> ScrutinyRules.of(type).applies())
            || records.caller().framework().scrutinyPosts().contains(group.id());
    if (scrutiny && records.caller().canSeeAccessLog()) {
      links.add(Link.to("Scrutiny", base + "/scrutiny"));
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
