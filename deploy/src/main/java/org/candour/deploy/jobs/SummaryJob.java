package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.VisitSchedule;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Rebuilds the summaries of cases that have changed, so that few are left for the next reader of a
 * chart or report. Nodes may overlap, because a rebuild is idempotent.
 */
@SingletonBean
public class SummaryJob implements Job {
  private static final Logger LOG = Logger.getLogger(SummaryJob.class.getName());

  private final VisitSchedule schedule = new VisitSchedule();
  private final PartnershipService partnershipService;
  private final InstantSource clock;

  @Inject
  public SummaryJob(PartnershipService partnershipService, InstantSource clock) {
    this.partnershipService = partnershipService;
    this.clock = clock;
  }

  @Override
  public String name() {
    return "case-summaries";
  }

  @Override
  public Duration interval() {
    return Duration.ofHours(1);
  }

  @Override
  public Duration initialDelay() {
    return Duration.ofMinutes(2);
  }

  @Override
  public void run() {
    Instant now = Clocks.now(clock);
    schedule.visitDue(partnershipService.activity(), now, activity -> rebuild(activity, now));
  }

  private Instant rebuild(PartnershipActivity activity, Instant now) {
    PartnershipId partnership = activity.partnership();
    try {
      partnershipService.backfillSummaries(partnership);
      return activity.nextDay(now);
    } catch (RuntimeException e) {
      LOG.log(
          Level.WARNING, e, () -> "Rebuilding the case summaries of " + partnership + " failed");
      return VisitSchedule.NEXT_ROUND;
    }
  }
}
