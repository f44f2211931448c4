package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** Starts last year's annual reports in the demo. They draw on its history, so they follow it. */
@SingletonBean
public class DemoReports {

  private static final int DAYS_TO_WRITE = 21;

  private final MatterService matters;
  private final PeriodReportService reports;
  private final InstantSource clock;
  private final AttachmentService attachments;

  @Inject
  public DemoReports(
      MatterService matters,
      PeriodReportService reports,
      InstantSource clock,
      AttachmentService attachments) {
    this.matters = matters;
    this.reports = reports;
    this.clock = clock;
    this.attachments = attachments;
  }

  /** Throws if anything is refused. */
  void seed(PartnershipId partnership) {
    JsonNode data = DemoDataFiles.read("reports");
    DemoDataFiles.itemsOf(partnership, data.path("reports"))
        .forEach(report -> seed(report, data.path("texts")));
  }

  private void seed(JsonNode report, JsonNode texts) {
    TenantUser unit =
        new TenantUser(
            new PartnershipId(report.path("partnership").asText()),
            new PersonId(report.path("by").asText()));
    LocalDate due = LondonTime.dayOf(clock.instant()).plusDays(DAYS_TO_WRITE);
    Outcome<CaseView> opened =
        matters.open(
            unit,
            report.path("matter").asText(),
            Map.of(
                MatterType.TITLE,
                new Value.Text("Last year’s report"),
                "report-due",
                new Value.Moment(new OnDate(due.plusWeeks(1)))),
            CommandOptions.now());
    DemoScriptRunner.requireSuccess(opened);

    ReportKey key =
        reports.keyOf(unit, ((Outcome.Done<CaseView>) opened).result().reference()).orElseThrow();
    List<PeriodReportCommand> commands = new ArrayList<>();
    report
        .path("writes")
        .forEach(
            section ->
                commands.add(
                    new PeriodReportCommand.WriteSection(
                        section.asText(), texts.path(section.asText()).asText(), 0)));
    report
        .path("requests")
        .properties()
        .forEach(
            request ->
                commands.add(
                    new PeriodReportCommand.RequestSection(
                        request.getKey(), new PersonId(request.getValue().asText()), due)));
    commands.forEach(
        command ->
            DemoScriptRunner.requireSuccess(
                reports.execute(unit, key, command, CommandOptions.now())));
    for (Map.Entry<String, JsonNode> section : report.path("written by").properties()) {
      TenantUser author =
          new TenantUser(unit.partnership(), new PersonId(section.getValue().asText()));
      DemoScriptRunner.requireSuccess(
          reports.execute(
              author,
              key,
              new PeriodReportCommand.WriteSection(
                  section.getKey(), texts.path(section.getKey()).asText(), 0),
              CommandOptions.now()));
    }
    if (report.path("sent").asBoolean()) {
      DemoScriptRunner.requireSuccess(reports.send(unit, key, attachments, CommandOptions.now()));
    }
  }
}
