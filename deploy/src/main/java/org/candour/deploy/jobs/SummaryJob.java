package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.application.reporting.board.BoardOverviewService;

/**
 * Rebuilds the summaries of cases that have changed, and the board's figures, so that little is
 * left for the next reader.
 */
@SingletonBean
public class SummaryJob extends SweepJob {
  private final PartnershipService partnershipService;
  private final BoardOverviewService boardOverviewService;

  @Inject
  public SummaryJob(
      SweepRunner runner,
      PartnershipService partnershipService,
      BoardOverviewService boardOverviewService) {
    super(runner);
    this.partnershipService = partnershipService;
    this.boardOverviewService = boardOverviewService;
  }

  @Override
  public String name() {
    return "case-summaries";
  }

  @Override
  public Duration initialDelay() {
    return Duration.ofMinutes(2);
  }

  @Override
  protected Duration visitInterval() {
    return Duration.ofHours(1);
  }

  @Override
  protected Instant visit(PartnershipActivity activity, Instant now) {
    partnershipService.backfillSummaries(activity.partnership());
    boardOverviewService.refreshFigures(activity.partnership());
    return activity.nextDay(now);
  }
}
