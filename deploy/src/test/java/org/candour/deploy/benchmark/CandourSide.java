package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.Store;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;

/**
 * Candour's side of the comparison: the service without its server, running a child's rapid review
 * under a bundled framework.
 */
final class CandourSide implements BenchmarkedEngine {
  private static final TenantUser WHO = BenchmarkFixture.user(BenchmarkFixture.MODEL);
  private static final String REVIEW = "review-1";

  /** The step belongs to others, so the business unit reports it as done. */
  private static final CaseCommand OF_OTHERS =
      step(REVIEW, "national-panel-notice", Map.of("panel-reference", new Value.Text("NP-1")));

  private static final List<CaseCommand> COMMANDS =
      List.of(
          step(REVIEW, "referral-form", Map.of()),
          new ProgressCommand.DoStep(
              REVIEW,
              "threshold-agreement",
              Optional.empty(),
              Optional.of("strategy-meeting"),
              Map.of()),
          step(REVIEW, "begin", Map.of()),
          step(ReviewType.OF_CASE, "serious-incident-notification", Map.of()),
          OF_OTHERS,
          step(REVIEW, "strategy-minutes", Map.of("decided", new Value.Text("Done as agreed."))),
          fact("looked-after"),
          fact("normally-resident"),
          fact("improvements"));

  private final AtomicLong minutes = new AtomicLong();
  private final Store store;
  private final InstantSource clock = () -> Instant.now().plusSeconds(60 * minutes.get());
  private volatile Casework casework;

  CandourSide(InstallationFixture installation) {
    DemoFixture.seed(installation, Instant.now().minus(Duration.ofHours(1)));
    this.store = installation.store();
    this.casework = new Casework(store, new ReferenceDataCache(InstallationFixture.TEXTS), clock);
  }

  private static CaseCommand step(String review, String step, Map<String, Value> answers) {
    return new ProgressCommand.DoStep(review, step, Optional.empty(), Optional.empty(), answers);
  }

  private static CaseCommand fact(String fact) {
    return new ReviewCommand.RecordFacts(Map.of(fact, new Value.YesNo(true)));
  }

  @Override
  public String open() {
    return BenchmarkFixture.done(
            casework.cases().refer(WHO, BenchmarkFixture.REFERRAL, CommandOptions.now()))
        .reference();
  }

  @Override
  public List<Runnable> entries(String id) {
    return COMMANDS.stream()
        .<Runnable>map(
            command ->
                () ->
                    BenchmarkFixture.done(
                        casework.cases().execute(WHO, id, command, options(command))))
        .toList();
  }

  private CommandOptions options(CaseCommand command) {
    if (!command.equals(OF_OTHERS)) {
      return CommandOptions.now();
    }
    Optional<EventTime> now = Optional.of(new AtInstant(casework.now()));
    return new CommandOptions(
        EntryBasis.REPORT, now, Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Override
  public void read(String id) {
    CaseView view = casework.cases().view(WHO, id).orElseThrow();
    assertTrue(view.history().size() > ENTRIES);
    // these are computed lazily
    assertTrue(view.assignedTasks().size() > 0);
    assertTrue(
        view.assessment().all().stream()
                .mapToInt(review -> review.offers().size() + review.tests().size())
                .sum()
            > 0);
  }

  @Override
  public void overdue() {
    DueFilter late = DueFilter.overdueAt(Instant.now().plus(Duration.ofDays(365)));
    assertEquals(
        PAGE,
        store
            .inTransaction(
                tx ->
                    tx.dueDates()
                        .next(WHO.partnership(), BenchmarkFixture.team(), late, 0, DueItem.PAGE))
            .size());
  }

  @Override
  public void aMinuteLater() {
    minutes.incrementAndGet();
  }

  @Override
  public void forgetCases() {
    casework = new Casework(store, new ReferenceDataCache(InstallationFixture.TEXTS), clock);
    // loads the policy and people, which a running node already has
    assertTrue(casework.cases().queries().resolveCaller(WHO).isPresent());
  }
}
