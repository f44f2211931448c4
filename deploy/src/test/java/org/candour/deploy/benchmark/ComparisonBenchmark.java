package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ActionSummary;
import org.junit.jupiter.api.Test;

/** Times the scrutineer's comparison across 20 partnerships, from the database to the charts. */
class ComparisonBenchmark {

  private static final int PARTNERSHIPS = 20;
  private static final int YEARS = 25;
  private static final int REVIEWS_A_YEAR = 20;
  private static final int ACTIONS = 5;
  private static final int WARM_UP = 10;
  private static final int RUNS = 11;
  private static final PersonId SCRUTINEER = new PersonId("scrutineer");

  @Test
  void comparison() throws Exception {
    try (InstallationFixture installation = InstallationFixture.start()) {
      InstantSource clock = InstantSource.system();
      LocalDate today = LondonTime.dayOf(clock.instant());
      Casework casework =
          new Casework(
              installation.store(), new ReferenceDataCache(InstallationFixture.TEXTS), clock);
      PartnershipProvisioner provisioner =
          new PartnershipProvisioner(installation.store(), InstallationFixture.TEXTS, clock);
      for (int number = 0; number < PARTNERSHIPS; number++) {
        PartnershipId partnership = new PartnershipId("area-" + (char) ('a' + number));
        open(partnership, provisioner, casework, today);
        Framework framework =
            casework
                .partnerships()
                .resolveCaller(new TenantUser(partnership, SCRUTINEER))
                .orElseThrow()
                .framework();
        List<PastReview> history = history(framework, today);
        installation
            .store()
            .inTransaction(
                tx -> {
                  tx.repository(HistoryRepository.class).save(partnership, history);
                  return true;
                });
      }
      long[] millis = new long[WARM_UP + RUNS];
      for (int run = 0; run < millis.length; run++) {
        long start = System.nanoTime();
        Comparison comparison =
            casework.comparisons().compare(SCRUTINEER, Comparison.Choice.of("")).orElseThrow();
        assertThat(comparison.charts().subList(0, 4)).allMatch(chart -> chart.toSvg().isPresent());
        millis[run] = (System.nanoTime() - start) / 1_000_000;
        assertThat(comparison.partnerships()).hasSize(PARTNERSHIPS);
      }
      long[] measured = Arrays.stream(millis).skip(WARM_UP).sorted().toArray();
      System.out.printf(
          Locale.UK,
          "Comparison of %d partnerships, each with %d reviews over %d years: median %d ms, slowest %d ms (target 500 ms)%n",
          PARTNERSHIPS,
          YEARS * REVIEWS_A_YEAR,
          YEARS,
          measured[RUNS / 2],
          measured[RUNS - 1]);
    }
  }

  private static void open(
      PartnershipId partnership,
      PartnershipProvisioner provisioner,
      Casework casework,
      LocalDate today) {
    provisioner.openFromTemplate(
        "children",
        new TemplateParameters(
            partnership, partnership.value(), BankHolidays.ENGLAND_AND_WALES, today));
    TenantUser manager = new TenantUser(partnership, new PersonId("manager"));
    provisioner.appoint(
        partnership,
        List.of(
            InitialAppointment.ofPost(manager.person(), "Mo Field", "council", "business-manager")),
        today);
    casework
        .people()
        .execute(
            manager, new PersonCommand.NamePerson(SCRUTINEER, "Sam Ford"), CommandOptions.now());
    casework
        .people()
        .execute(
            manager,
            new AppointmentCommand.Appoint(
                SCRUTINEER,
                "council",
                new HoldsPost("independent-scrutineer"),
                today,
                Optional.empty(),
                Map.of()),
            CommandOptions.now());
  }

  private static List<PastReview> history(Framework framework, LocalDate today) {
    ReviewType type =
        framework.caseTypes().stream()
            .filter(each -> !PastReviewSummariser.outcomes(each).isEmpty())
            .findFirst()
            .orElseThrow();
    List<DecisionOption> outcomes = PastReviewSummariser.outcomes(type);
    List<PastReview> reviews = new ArrayList<>();
    for (int number = 0; number < YEARS * REVIEWS_A_YEAR; number++) {
      LocalDate received = today.minusDays(30 + number * 365L / REVIEWS_A_YEAR);
      Optional<LocalDate> decided = Optional.of(received.plusDays(15 + number % 10));
      PastItem.Progress done =
          new PastItem.Progress(
              "council",
              ActionSummary.Status.REPORTED_DONE,
              decided,
              decided,
              Optional.empty(),
              Optional.empty());
      reviews.add(
          new PastReview(
              "r" + number,
              "R" + number,
              type.id(),
              "",
              outcomes.get(number % outcomes.size()).id(),
              new PastReview.Dates(received, decided, decided, decided, decided, decided),
              List.of(),
              "",
              "",
              today,
              IntStream.range(0, ACTIONS)
                  .mapToObj(
                      action ->
                          new PastItem(
                              "a" + action,
                              PastItem.Kind.ACTION,
                              "",
                              "",
                              "Brief staff.",
                              List.of(),
                              false,
                              done,
                              "",
                              ""))
                  .toList()));
    }
    return reviews;
  }
}
