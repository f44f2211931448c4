package org.candour.deploy.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.candour.domain.time.LondonTime;

/**
 * Decides when a service's sweeps may run, by holding their leases as another node would, and
 * observes its jobs through the database and the metrics.
 */
record JobWatcher(HostedService service) {
  private static final String REMINDERS_LEASE = "sweep reminders";

  private static final String SIGNING = "tree-head-signing";
  private static final String HOLDER = "'benchmark'";
  private static final String REMINDER = "kind in ('soon', 'late', 'undone')";
  private static final String COPIES = "partnership like 'area-%'";
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

  /** Makes the day's reminders due again in a stopped service, and holds them back. */
  static void resetReminders(Path home) throws Exception {
    HostedService.whileStopped(
        home,
        "delete from outbox where " + REMINDER,
        "delete from lease",
        "insert into lease values ('%s', %s, '2999-01-01')".formatted(REMINDERS_LEASE, HOLDER),
        "delete from job_visit where job = 'reminders'");
  }

  /** Waits for the signing run that follows a start, which reads every journal. */
  void awaitFirstSigning(Instant started) throws Exception {
    service.awaitFirstHeads();
    await(
        "the first signing run ends",
        Duration.ofMinutes(10),
        () ->
            ScrapedMetrics.of(service.running().service())
                    .value("candour_job_last_success_timestamp_seconds", SIGNING)
                >= started.getEpochSecond());
  }

  /** Interrupts any sweep that remains from the start, until {@link #startReminders}. */
  void pauseSweeps() {
    service.query(
        "update lease set holder = %s, held_until = '2999-01-01' where name like 'sweep %%'"
            .formatted(HOLDER));
  }

  /** Gives up the leases, and returns the service's time once it has begun the reminders. */
  Instant startReminders() throws Exception {
    service.query("delete from lease where holder = " + HOLDER);
    await(
        "reminders begin",
        LONGEST_WAIT,
        () -> count("lease where name = '" + REMINDERS_LEASE + "'") > 0);
    return service.now();
  }

  /** Returns how many of the added partnerships the reminder job has visited. */
  int partnershipsVisited() {
    return count("job_visit where job = 'reminders' and " + COPIES);
  }

  /** Returns how many of the added partnerships have had a reminder queued. */
  int partnershipsReminded() {
    return count(
        "(select distinct partnership from outbox where %s and %s) reminded"
            .formatted(REMINDER, COPIES));
  }

  /** Returns the time from the first visit of the reminder job to its last. */
  String sweepSeconds() {
    return service.query(
        "select timestampdiff(second, min(visited_at), max(visited_at)) from job_visit"
            + " where job = 'reminders'");
  }

  Duration signingInterval() throws IOException, InterruptedException {
    ScrapedMetrics metrics = ScrapedMetrics.of(service.running().service());
    return Duration.ofSeconds((long) metrics.value("candour_job_interval_seconds", SIGNING));
  }

  int headsSignedSince(Instant since) {
    return count("signed_head where made_at >= " + literal(since));
  }

  /** Returns the longest wait of each job since the start, in seconds. */
  Map<String, Double> longestWaits() throws IOException, InterruptedException {
    return ScrapedMetrics.of(service.running().service())
        .byLabel("candour_job_longest_wait_seconds");
  }

  /** Whether a worker has begun the busy partnership's pack, which may not show progress yet. */
  boolean isBuildingPack() {
    String lease = "packs " + SmallHeapService.PARTNERSHIP;
    return count("lease where name = '" + lease + "' and held_until > utc_timestamp(6)") > 0;
  }

  /** Books a meeting, and returns how long it takes until an invitation to it has been sent. */
  Duration timeAnEmail() throws Exception {
    Instant booked = service.now();
    LocalDate day = LondonTime.dayOf(booked).plusWeeks(1);
    String meeting =
        HostedService.api(service.running().door(), SmallHeapService.MANAGER)
            .post(
                "/partnerships/" + SmallHeapService.PARTNERSHIP + "/bodies/lcrp/meetings",
                "{'startsAt': '" + day + "', 'mode': 'in-room'}")
            .expectStatus(201)
            .header("Location")
            .replaceAll(".*/", "");
    String invitations =
        "partnership = '%s' and kind = 'meeting' and about = 'lcrp/%s'"
            .formatted(SmallHeapService.PARTNERSHIP, meeting);
    // an invitation is normally held for two minutes, in case the meeting is corrected
    service.query("update outbox set next_at = put_at where " + invitations);
    String sent = "outbox where state = 'sent' and " + invitations;
    await("an email is sent", LONGEST_WAIT, () -> count(sent) > 0);
    return Duration.between(booked, service.now());
  }

  private int count(String rows) {
    return Integer.parseInt(service.query("select count(*) from " + rows));
  }

  private static String literal(Instant instant) {
    return "'" + LocalDateTime.ofInstant(instant, ZoneOffset.UTC) + "'";
  }

  /** Polls seldom, because each query starts a process on the measured cores. */
  private static void await(String what, Duration limit, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(limit)
        .pollInterval(Duration.ofSeconds(1))
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .until(condition);
  }
}
