package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.api.reporting.periodreports.PeriodReportResponse;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportCoverage;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;

/** Sends and reads the annual and highlight reports. */
final class ReportChecks {
  /** The tables that are the same for every reader, by title. */
  private static final Set<String> COMPARED =
      Set.of(
          "Referrals",
          "Decisions",
          "Timeliness of reviews that have a time limit",
          "Actions",
          "Impact of completed actions");

  private final World world;
  private final PeriodReportService reports;
  private final Map<ReportKey, List<List<String>>> sent = new HashMap<>();

  ReportChecks(World world) {
    this.world = world;
    this.reports = world.casework().periodReports();
  }

  /** Returns the reports on a period of this length that count reviews. */
  private List<ReviewType> types(ReportPeriod period) {
    return world.framework().matterTypes().stream()
        .filter(
            type ->
                PeriodReportTemplate.of(type).stream()
                    .filter(template -> template.months() == period.months())
                    .flatMap(template -> template.sections().stream())
                    .anyMatch(
                        section ->
                            !section.shows().isEmpty()
                                && !section
                                    .shows()
                                    .contains(PeriodReportTemplate.Listing.BOARD_PAPER)
                                && world.reviewTypes().stream()
                                    .anyMatch(review -> section.covers(review.id()))))
        .toList();
  }

  /** Writes and sends the first report on the period that has just ended. */
  void send(Reading reading, Optional<TenantUser> scrutineer) {
    for (ReviewType type :
        types(reading.period()).stream().filter(this::listsReviews).limit(1).toList()) {
      TenantUser unit = reading.reader();
      Map<String, Value> answers =
          world.answers().to(type.referral().questions(), "", Facts.none());
      answers.put(MatterType.TITLE, new Value.Text("Report on " + reading.period().label()));
      answers.remove(PeriodReportTemplate.PERIOD_DATE);
      Attempts.submit(
          options -> world.casework().matters().open(unit, type.id(), answers, options));
      ReportKey key = new ReportKey(type.id(), reading.period().id());
      for (PeriodReportView.Section section : reports.view(unit, key).orElseThrow().sections()) {
        if (section.isMissing()) {
          write(key, section, section.canWrite() ? unit : scrutineer.orElseThrow());
        }
      }
      PeriodReportView view =
          Attempts.submit(
              options -> reports.send(unit, key, world.services().attachments(), options));
      expect(reading.in("Sent report"), view);
      sent.put(key, numbers(view));
    }
  }

  private boolean listsReviews(ReviewType type) {
    return PeriodReportTemplate.of(type).orElseThrow().sections().stream()
        .anyMatch(
            section -> section.shows().contains(PeriodReportTemplate.Listing.CONCLUDED_REVIEWS));
  }

  private void write(ReportKey key, PeriodReportView.Section section, TenantUser author) {
    if (!section.canWrite()) {
      PeriodReportCommand request =
          new PeriodReportCommand.RequestSection(
              section.id(), author.person(), world.clock().today().plusDays(7));
      Attempts.submit(options -> reports.execute(world.manager(), key, request, options));
    }
    PeriodReportCommand write =
        new PeriodReportCommand.WriteSection(
            section.id(), "We worked together.", section.revision());
    Attempts.submit(options -> reports.execute(author, key, write, options));
  }

  /**
   * A sent report keeps its figures, and tells the business unit if the record now gives others.
   */
  void read(Reading any) {
    Reading reading =
        any.in(any.period().months() == ReportPeriod.YEAR ? "Annual report" : "Highlight report");
    for (ReviewType type : types(reading.period())) {
      ReportKey key = new ReportKey(type.id(), reading.period().id());
      reports
          .view(reading.reader(), key)
          .filter(PeriodReportView::whole)
          .ifPresent(
              view -> {
                if (sent.containsKey(key)) {
                  readSent(reading, key, view);
                } else {
                  expect(reading, view);
                }
              });
    }
  }

  private void readSent(Reading reading, ReportKey key, PeriodReportView view) {
    reading.require(
        numbers(view).equals(sent.get(key)),
        "it was sent with " + sent.get(key) + ", but now has " + numbers(view));
    PeriodReportView redrafted = reports.withSources(reading.reader(), key).orElseThrow();
    expect(reading, redrafted);
    if (view.caller().inBusinessUnit() && !numbers(redrafted).equals(sent.get(key))) {
      reading.findings().compared("Corrected report");
      reading.require(!view.differences().isEmpty(), "it does not say that the record has changed");
    }
  }

  private static List<List<String>> numbers(PeriodReportView view) {
    return Stream.concat(
            view.brief().stream(),
            view.sections().stream()
                .flatMap(section -> section.tables().stream())
                .filter(table -> COMPARED.contains(table.title())))
        .flatMap(table -> table.rows().stream())
        .toList();
  }

  /** The API's response is read, because it has the page's tables cell for cell. */
  private void expect(Reading reading, PeriodReportView view) {
    for (PeriodReportResponse.SectionResponse section : PeriodReportResponse.of(view).sections()) {
      PeriodReportTemplate.Section template = view.section(section.id()).orElseThrow().template();
      Reading part = reading.of(scope(view, List.of(template)));
      section
          .tables()
          .forEach(table -> new ReportTableChecks(world, part, template, table).check());
    }
    List<PeriodReportTemplate.Section> counting =
        view.template().sections().stream().filter(section -> !section.shows().isEmpty()).toList();

    view.brief()
        .ifPresent(
            brief -> {
              Reading inBrief = reading.of(scope(view, counting));
              inBrief.expectSentences(brief.headline() + brief.note(), publishedByPart(view));
              brief.rows().stream()
                  .map(cells -> String.join(" ", cells))
                  .forEach(inBrief::expectSentences);
            });
    reading.expectSentences(view.definitions());
  }

  private static List<Phrase> publishedByPart(PeriodReportView view) {
    List<Phrase> phrases = new ArrayList<>();
    for (PeriodReportTemplate.Part part : view.template().parts()) {
      Tally.Scope scope =
          scope(
              view,
              view.template().sections().stream()
                  .filter(
                      section ->
                          section.part().equals(Optional.of(part.id()))
                              && !section.shows().isEmpty())
                  .toList());
      part.about()
          .map(
              whom ->
                  Phrase.counting(
                      "# about " + whom,
                      reading -> reading.of(scope).counted(Measure.REVIEWS_PUBLISHED).size()))
          .ifPresent(phrases::add);
    }
    return phrases;
  }

  private static Tally.Scope scope(
      PeriodReportView view, List<PeriodReportTemplate.Section> sections) {
    return sections.stream().anyMatch(section -> section.counts().isEmpty())
        ? Tally.Scope.ALL
        : Tally.Scope.of(
            view.type().id()
                + " "
                + sections.stream().map(PeriodReportTemplate.Section::id).toList(),
            review ->
                sections.stream()
                    .map(
                        ReportCoverage.forReport(view.type(), view.caller().framework().reviews())
                            ::widened)
                    .anyMatch(section -> section.covers(review.type.id())));
  }
}
