package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.people.partnerships.PartnershipService;

/**
 * Rebuilds the summaries of cases that have changed, so that few are left for the next reader of a
 * chart or report.
 */
@SingletonBean
public class SummaryJob extends SweepJob {
  private final PartnershipService partnershipService;

  @Inject
  public SummaryJob(SweepRunner runner, PartnershipService partnershipService) {
    super(runner);
    this.partnershipService = partnershipService;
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
    return activity.nextDay(now);
  }
}
